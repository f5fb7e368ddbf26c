/** Requests, answers and errors of both HTTP ports, and their limits. Knows nothing about connections. */
@NullMarked
package dev.stator.node.http.message;

import org.jspecify.annotations.NullMarked;
