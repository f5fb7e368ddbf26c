package dev.stator.operator.plan.model;

/**
 * The reasons of events, except those that repeat the {@link Reason} of a condition.
 * docs/reference/CONDITIONS.md is generated from the comments below.
 */
public enum EventReason {
    // Normal events

    /** The operator has created a StatefulSet. */
    Created,
    /** The replicas of a lost disk are on other disks now. */
    DiskReplaced,
    /** The operator has asked for a larger volume. */
    GrowingVolume,
    /** A store that was removed from {@code spec.links} is given up permanently. */
    LinkGivenUp,
    /** A link has caught up. */
    LinkInStep,
    /** A link is paused. */
    LinkPaused,
    /** A node joins the ring, and gets its share of the data. */
    NodeJoins,
    /** A node hands its data over. */
    NodeLeaves,
    /** A node has left the ring. Its volume is kept. */
    NodeLeft,
    /** A node that was leaving stays. */
    NodeStays,
    /** The operator takes over objects that had no owner, as after a restore by a backup tool. */
    ObjectsAdopted,
    /** All nodes of a pool have left. Their volumes are kept. */
    PoolLeft,
    /** The condition Ready has become True. */
    Ready,
    /** Pods are replaced by ones of the newest template. */
    ReplacingPod,
    /** The restore is complete. */
    RestoreSucceeded,
    /** {@code spec.paused} is no longer set. */
    Resumed,
    /** The store has its first ring, or a ring that was recovered from the nodes. */
    RingPublished,
    /** A node leaves its quarantine, as the annotation {@code stator.dev/accept-rollback} asks. */
    RollbackAccepted,
    /** The store takes over the retained volumes of an earlier one. */
    VolumesAdopted,
    /** The weight of a node has changed. */
    WeightChanged,

    // Warnings

    /** A backup is complete, but may lack writes, or an older backup was spared. The message says which. */
    BackupWarning,
    /** A node has started with an empty disk, and its replicas are rebuilt. See docs/OPERATIONS.md, "A lost disk". */
    DiskLost,
    /** A linked store or its Secret does not fit. See docs/operate/REGIONS.md, "Read the state of a link". */
    LinkRefused,
    /** A store was removed from {@code spec.links}. You can put it back for a day. */
    LinkRemoved,
    /** The store has a new address or CA. Copy its Secret to the linked stores again. */
    LinkSecretChanged,
    /** No node of a linked store answers. See docs/OPERATIONS.md, "A link that is behind". */
    LinkUnreachable,
    /**
     * Two operators watch this namespace, and the one that the event names manages the store. Uninstall one, or give
     * them different {@code watchNamespaces}.
     */
    OtherOperator,
    /**
     * The annotation {@code stator.dev/approve-plan} names another plan than {@code status.plan}. Approve the current
     * one.
     */
    PlanNotApproved,
    /** The operator has deleted the PersistentVolumeClaim of a dead host. See docs/operate/DRAINS.md, "A dead host". */
    ReplacingLostDisk,
    /** {@code spec.restoreFrom} was removed during the restore, so the store may lack keys. */
    RestoreGivenUp,
    /**
     * Nothing is restored, since the store or its volumes existed before. See
     * docs/operate/RESTORE.md, "Restore into a new store".
     */
    RestoreSkipped,
    /** The annotation {@code stator.dev/accept-rollback} has no effect on a node. The message says why. */
    RollbackNotAccepted,
    /** The operator could not pass that annotation on to the node, and tries again. */
    RollbackNotTold,
    /**
     * A StatefulSet was scaled by hand, and is set back. Change {@code replicas} in the store's {@code spec} instead.
     */
    ScalingUndone,
    /**
     * A sidecar has outlived a backup or a restore, so the operator has completed the Job and deleted its pods with
     * their logs. See docs/operate/BACKUP.md, "Quotas, policies and sidecars".
     */
    SidecarStopped,
    /** The annotation {@code stator.dev/force-remove} names an unknown disk ID. */
    StoreNotRemoved
}
