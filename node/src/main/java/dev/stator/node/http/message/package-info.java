/** Requests, answers and errors of both HTTP ports, and their limits. Knows nothing about connections. */
@org.jspecify.annotations.NullMarked
package dev.stator.node.http.message;
