/**
 * Coordinates users' requests: {@link dev.stator.node.coordinator.Coordinator} drives pure decisions ({@link
 * dev.stator.node.coordinator.GetDecision}, {@link dev.stator.node.coordinator.PutDecision}, {@link
 * dev.stator.node.coordinator.ReadBeforeWriteDecision}, {@link dev.stator.node.coordinator.WriteDecision}, {@link
 * dev.stator.node.coordinator.ForwardDecision}) through ports (PROTOCOL §1, §2).
 *
 * <p>This package knows no HTTP, and not how messages travel or how other nodes serve them.
 */
@NullMarked
package dev.stator.node.coordinator;

import org.jspecify.annotations.NullMarked;
