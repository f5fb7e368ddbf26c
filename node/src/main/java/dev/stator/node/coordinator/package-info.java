/**
 * Runs clients' gets and puts against a quorum of replicas (PROTOCOL §1, §2). Read {@link
 * dev.stator.node.coordinator.Coordinator} first: it starts an operation for each request, and the operations follow
 * pure decisions. This package knows no HTTP, and not how messages travel.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.coordinator;
