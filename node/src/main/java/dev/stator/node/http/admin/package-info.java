/** The admin port: health, metrics, status and the console, read-only and without TLS. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.http.admin;
