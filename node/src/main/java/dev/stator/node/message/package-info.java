/**
 * The messages between nodes and the requests of clients, as closed sets of immutable values; {@code wire} encodes
 * them. A duration is the time left when the message is sent, since the clocks of two nodes are never compared.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.message;
