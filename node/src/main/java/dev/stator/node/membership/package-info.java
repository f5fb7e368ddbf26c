/**
 * Failure detection by SWIM gossip (PROTOCOL §4). Read {@link dev.stator.node.membership.Membership} first. The result
 * steers routing, and never changes the owners of a key. This package knows no keys, and of connections only whether
 * they work.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.membership;
