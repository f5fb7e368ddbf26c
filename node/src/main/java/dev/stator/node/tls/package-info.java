/**
 * The TLS contexts for clients' and nodes' connections, built from PEM files. The node reloads changed files, so that a
 * rotation of certificates needs no restart.
 *
 * <p>This package knows files and Netty's TLS, and nothing about protocols, stores or rings.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.tls;
