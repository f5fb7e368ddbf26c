/**
 * Quarantine after a disk rollback or damage (PROTOCOL rule 20). {@link dev.stator.node.rollback.RollbackGuard} decides
 * whether the node may serve. {@code GatedNetwork} and {@code PeerGate} hold its messages about data back until its
 * peers have compared what they remember of it.
 */
@org.jspecify.annotations.NullMarked
package dev.stator.node.rollback;
