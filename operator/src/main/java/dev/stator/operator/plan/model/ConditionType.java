package dev.stator.operator.plan.model;

import io.fabric8.kubernetes.api.model.Condition;

/** The conditions of a store. docs/reference/CONDITIONS.md is generated from the comments below. */
public enum ConditionType {
    /**
     * True if all nodes serve the current {@code spec}. Otherwise a change is in progress, or the message names what is
     * at fault.
     */
    Ready,
    /** True while a change is in progress. The message says what it waits for. */
    Progressing,
    /** True if a node, a disk, a volume or the {@code spec} needs attention. */
    Degraded,
    /** False if some keys cannot be read or written. */
    QuorumAvailable,
    /** False while partitions move. */
    RingStable,
    /** True if all replicas are in sync. It returns to True by itself once all nodes are back. */
    FullyReplicated,
    /** False while nodes hold hints. */
    HandoffDrained,
    /** False if a weight is too high to take effect, since a node or host would need two replicas of a key. */
    CapacityWeightsEffective,
    /** False if R+W is at most N, so that a read may miss a recent write. */
    QuorumOverlap,
    /** False if the store has fewer than 10 partitions for a node, so that the shares are uneven. */
    PartitionsSufficient,
    /** False if the certificate of port 8443 is missing or invalid, or if a certificate has expired. */
    TLSServing,
    /** True if {@code spec.paused} is set. The operator then changes only certificates. */
    Paused,
    /** False while a drain would wait for the store. See docs/operate/DRAINS.md. */
    EvictionAllowed,
    /** False if replicas share a zone, although another zone has a host. See docs/operate/DRAINS.md, "Zones". */
    SpreadOverZones,
    /** False if the store is larger than Stator is designed for. See docs/operate/LARGE-STORES.md. */
    SizeSupported,
    /** True if all linked stores have the writes of this one. Only a store with links has it. */
    LinksInStep,
    /** True if the last backup has succeeded and none is overdue. Only a store with {@code spec.backup} has it. */
    BackedUp;

    public boolean isOf(Condition condition) {
        return name().equals(condition.getType());
    }
}
