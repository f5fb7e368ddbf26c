/**
 * The HTTPS port for clients. {@link dev.stator.node.http.HttpServer} accepts connections, and its router passes each
 * request to a resource. The resources translate requests for the kernel's gateway, and outcomes to answers. They know
 * nothing about replicas or storage.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.http;
