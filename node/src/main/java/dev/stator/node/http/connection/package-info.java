/**
 * Reads requests from HTTP/1.1 and HTTP/2 connections, writes the answers, and notices clients that are slow or gone.
 * Knows nothing about what a request means.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.http.connection;
