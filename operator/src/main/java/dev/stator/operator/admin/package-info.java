/**
 * Talks to nodes: {@link dev.stator.operator.admin.NodeAdmin} reads a node's status on the admin port, and {@link
 * dev.stator.operator.admin.RingPublisher} reads and publishes rings over mutual TLS. The operator uses this package
 * for pods, the command for processes. Calls block, with time limits. A failed call returns an empty answer, or throws
 * an {@link dev.stator.operator.admin.AdminException}.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.operator.admin;
