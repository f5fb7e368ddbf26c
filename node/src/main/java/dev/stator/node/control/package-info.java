/**
 * Follows what the operator, an administrator and the cluster tell a running node: links, rebalance settings, an
 * accepted rollback, and new rings.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.control;
