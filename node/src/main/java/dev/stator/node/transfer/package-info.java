/**
 * A node's part in a move (PROTOCOL §3): the joining owner copies a partition page by page while clients read and
 * write, and the old owner drops it afterwards. Read {@link dev.stator.node.transfer.Transfers} first. This package
 * does not decide moves; {@link dev.stator.ring.change} does. Most of its tests are in {@code kernel}, since a
 * move needs whole nodes.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.transfer;
