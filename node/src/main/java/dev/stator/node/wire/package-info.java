/**
 * The internode port: frames over mutual TLS, the codec of messages, the handshake that proves the identity of both
 * nodes, one outbound connection per peer and shard, and the ring API.
 *
 * <p>This package knows Netty, and of the node only its messages and the interfaces that receive them. It decides
 * nothing about keys, quorums or rings: it drops messages that it cannot deliver in time, and the protocol packages
 * retry.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.wire;
