/** The admin port: health, metrics, status and the console, read-only and without TLS. */
@NullMarked
package dev.stator.node.http.admin;

import org.jspecify.annotations.NullMarked;
