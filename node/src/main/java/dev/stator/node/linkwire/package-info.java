/**
 * The port for linked stores, and the connections to them (PROTOCOL §6): requests and replies over mutual TLS, in the
 * frames of {@link dev.stator.node.wire}.
 *
 * <p>This package decides nothing about what is sent or kept: {@link dev.stator.node.link} does, and retries.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.linkwire;
