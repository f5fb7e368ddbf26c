/**
 * The HTTP ports: the API for clients over TLS ({@link dev.stator.node.http.HttpServer}), and the admin port with
 * health, metrics, status and a console ({@link dev.stator.node.http.AdminServer}).
 *
 * <p>This package translates requests for the kernel's gateway, and outcomes to answers. It knows nothing about
 * replicas or storage.
 */
@NullMarked
package dev.stator.node.http;

import org.jspecify.annotations.NullMarked;
