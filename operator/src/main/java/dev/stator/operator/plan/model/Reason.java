package dev.stator.operator.plan.model;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.Set;

/**
 * The reasons of conditions, which are also the phases of {@code status.operation}. Their names are released.
 * docs/reference/CONDITIONS.md is generated from the comments below.
 */
public enum Reason {
    // Reasons that need you

    /**
     * The store has {@code rebalance.mode: Manual}, and waits until you approve its plan. See docs/operate/SCALING.md.
     */
    ApprovalNeeded,
    /** The last backup has failed. See docs/OPERATIONS.md, "A backup that fails or is overdue". */
    BackupFailed,
    /** No backup has succeeded by its due time. See docs/OPERATIONS.md, "A backup that fails or is overdue". */
    BackupOverdue,
    /** A node's share differs from its weight. Lower that weight, or add nodes, hosts or zones. */
    Capped,
    /** {@code tls.type} is CertManager, but cert-manager is not installed. */
    CertManagerMissing,
    /** A certificate has expired. See docs/OPERATIONS.md, "A certificate that expires". */
    CertificateExpired,
    /** A certificate was not renewed in time. See docs/OPERATIONS.md, "A certificate that expires". */
    CertificateExpiresSoon,
    /** cert-manager has not issued the certificate. The message quotes why. */
    CertificateNotIssued,
    /** Kubernetes refuses the Certificate for cert-manager. The message quotes the error. */
    CertificateNotOrdered,
    /** The certificate in your Secret is valid only from a later time. */
    CertificateNotValidYet,
    /** Your Secret lacks an entry, or the entry is no valid PEM. */
    CertificateUnreadable,
    /** All disks of a partition are lost. See docs/OPERATIONS.md, "A lost disk". */
    DataLost,
    /** A node runs on the disk of another node of this store. Give each node its own disk back. */
    DiskExchanged,
    /** A node that should receive replicas has too little free space. Enlarge its volume, or add nodes. */
    DiskFilling,
    /**
     * A node reports the cluster ID of another store, so the ring stays as it is. Check which volume its pod has
     * mounted.
     */
    ForeignNode,
    /** A PodDisruptionBudget or a webhook refuses the eviction of a pod that must restart. */
    KeptByDisruptionBudget,
    /** {@code spec.tls.additionalNames} has an invalid IP address. */
    NameInvalid,
    /**
     * The certificate in your Secret lacks a name of the store. See
     * docs/operate/SECURITY.md, "Use your own certificate".
     */
    NameMissing,
    /**
     * An object with one of the store's names belongs to another owner. Delete that object, or give the store another
     * name.
     */
    NameTaken,
    /** R+W is at most N. If you did not intend that, move to a new store. See docs/operate/SCALING.md. */
    NoOverlap,
    /** Ready nodes cannot reach each other. See docs/OPERATIONS.md, "A node that is cut off". */
    NodesCutOff,
    /** Ready nodes do not answer the operator, so drains and restarts wait. Allow its connections to port 9090. */
    NodesSilent,
    /** The CRD is older than the operator, so Kubernetes drops new fields. Apply the CRD of this version. */
    OldDefinition,
    /**
     * The store has a public load balancer without {@code loadBalancerSourceRanges}, so anybody can read and write it.
     * Set that field in {@code spec.service}, or use an internal load balancer.
     */
    OpenToTheInternet,
    /** Retained volumes keep their storage class. See docs/operate/DRAINS.md, "Move to a new pool". */
    OtherStorageClass,
    /** Some partitions have two replicas on one host. Add hosts, and spread the pods over them. */
    OwnersShareHost,
    /** A {@code patch} would break the nodes or the backup pods, so it is not applied. Correct it. */
    PatchRefused,
    /** The retained volumes belong to a pool that the {@code spec} lacks. Add the pool that the message names. */
    PoolMissing,
    /** A linked store or its Secret does not fit. See docs/operate/REGIONS.md, "Read the state of a link". */
    Refused,
    /** A quota, a policy or a missing permission blocks the operator. The message quotes the error. */
    RefusedByKubernetes,
    /** A node runs on a disk that was removed from the ring. Delete its PersistentVolumeClaim and its pod. */
    RemovedStoreReturned,
    /** The {@code resources} of a pool would break its nodes. The operator changes no object until you correct them. */
    ResourcesRefused,
    /** The restore has failed. Correct the cause that the message names. See docs/operate/RESTORE.md. */
    RestoreFailed,
    /**
     * Retained volumes have other settings, or belong to two stores. Restore the settings, or delete the volumes that
     * you do not want.
     */
    RetainedVolumesMismatch,
    /** Two nodes have different rings of one epoch. See docs/OPERATIONS.md, "A disk that was copied". */
    RingConflict,
    /**
     * A node has a newer ring than the ConfigMap {@code cart-ring}, so a change waits until the operator has taken over
     * that ring. If this lasts, check that the operator reaches the nodes on port 7000.
     */
    RingIsOld,
    /** The ConfigMap {@code cart-ring} is damaged. Delete it, and the operator recovers the ring from the nodes. */
    RingUnreadable,
    /** {@code spec.backup} has an invalid {@code schedule} or {@code timeZone}. */
    ScheduleInvalid,
    /** A Secret that the {@code spec} names does not exist. */
    SecretMissing,
    /** A node is quarantined. See docs/OPERATIONS.md, "A quarantined node". */
    StoreInDoubt,
    /** Two nodes have the same disk ID. See docs/OPERATIONS.md, "A disk that was copied". */
    StoreTwice,
    /** The store has too few partitions for its nodes. Only a new store can have more. See docs/operate/SCALING.md. */
    TooFew,
    /** Some partitions have too few ready owners. See docs/OPERATIONS.md, "Too few replicas are reachable". */
    TooFewOwners,
    /** The store has fewer than N nodes, or would have after the change. Add nodes, or keep more. */
    TooFewStores,
    /** The store has more nodes or partitions than Stator is designed for. See docs/operate/LARGE-STORES.md. */
    TooLarge,
    /** No node of a linked store answers. See docs/OPERATIONS.md, "A link that is behind". */
    Unreachable,
    /**
     * Some nodes run a release that cannot move data, or cannot link stores. The change begins when they are upgraded.
     */
    UpgradeFirst,
    /** The upgrade waits for another store, which has not become healthy after its own. Repair or pause that store. */
    UpgradeHeld,
    /**
     * The PersistentVolumeClaim of a running node is being deleted. See
     * docs/OPERATIONS.md, "A volume that is being deleted".
     */
    VolumeLeaving,
    /**
     * The storage class or its provider does not enlarge the volumes. See
     * docs/operate/SCALING.md, "Enlarge the volumes".
     */
    VolumesCannotGrow,
    /** {@code tls.key} in your Secret is not the key of {@code tls.crt}. */
    WrongKey,
    /** Replicas share a zone, and another zone has a host now. Replace the disk that the message names. */
    ZoneUnused,

    // Reasons that usually pass

    /** A restart waits for the PodDisruptionBudget. */
    BudgetClosed,
    /** A link has keys or comparisons pending. */
    CatchingUp,
    /** Anti-entropy has not yet compared all replicas. */
    ComparisonsDue,
    /** Nodes hold hints. Their delivery needs the owners, with free disk space. */
    HintsKept,
    /** Partitions are being copied. */
    Moving,
    /** The load balancer for links has no address yet. */
    NoAddress,
    /** No backup has finished yet. */
    NoBackupYet,
    /** A new store has no certificate yet. */
    NoCertificate,
    /** No node reports the state of the links. */
    NodesNotHeard,
    /** A pod is missing or not ready, and the message says why. See docs/OPERATIONS.md, "A node that is down". */
    NodesNotReady,
    /**
     * The operator may not or cannot change the store, and so does not check this condition. The condition Ready says
     * why.
     */
    NotLooked,
    /** A node has not reported what this condition depends on. */
    NotReported,
    /** The upgrade waits until that of another store has ended. */
    OtherStoreFirst,
    /** A restart waits until a pod has exited. */
    PodLeaving,
    /** A restart waits until a StatefulSet has created its pods. */
    PodMissing,
    /** Evictions and restarts wait until the named pod is ready. */
    PodNotReady,
    /** Objects of a deleted store of this name still exist. */
    PredecessorLeaving,
    /** Data moves, since weights, hosts or zones have changed. */
    Rebalancing,
    /** The replicas of a lost disk are being copied. The message shows the progress. */
    ReplacingDisk,
    /** A backup is being restored. */
    Restoring,
    /** A restart waits until no partition moves. */
    RingMoving,
    /** Some nodes do not have the newest ring yet. */
    RingNotHeard,
    /** A new store has no ring yet. */
    RingNotPublished,
    /** The operator is about to read a newer ring from the nodes. */
    RingNotRead,
    /** The annotation {@code stator.dev/accept-rollback} waits for an answer of the node. */
    RollbackNotDecided,
    /** Pods are being replaced by ones of the newest template. */
    RollingUpdate,
    /** Data moves, since nodes join or leave. The message shows the progress. */
    Scaling,
    /** A stopped store starts again. */
    Starting,
    /** {@code spec.stopped} is set, and pods are still running. */
    Stopping,
    /** A move waits until a node has applied the newest ring. */
    StoreBehind,
    /**
     * A node that leaves owns no more partitions, but is unreachable, has not confirmed that it refuses writes, or
     * still has hints to deliver. The message says which.
     */
    StoreLeaving,
    /** A move waits for a node that does not answer. */
    StoreSilent,
    /** A pod has not reported its disk ID yet. The message says why. */
    StoresNotReported,
    /** A restart waits until a StatefulSet has the new template. */
    TemplateNotInForce,
    /** The storage provider is enlarging volumes. */
    VolumesGrow,
    /** Another change is in progress. */
    Working,

    // Reasons of a store at rest

    /** The store matches its {@code spec}. */
    AtRest,
    /** The last backup is complete. */
    BackupSucceeded,
    /** Each node's share matches its weight. */
    ByWeight,
    /** The certificates are valid. */
    CertificateValid,
    /** Anti-entropy has compared all replicas, and no node holds hints. */
    CopiesEqual,
    /** Each node has enough partitions. */
    Enough,
    /** Every partition can be read and written. */
    EnoughOwners,
    /** All linked stores have the writes of this one. */
    InStep,
    /** No node holds hints. */
    NoHints,
    /** {@code spec.links} names no other store. */
    NoLinks,
    /** The operator manages the store. */
    NotPaused,
    /** No node is missing. */
    NothingWrong,
    /** R+W is more than N. */
    Overlap,
    /** {@code spec.paused} is set. For LinksInStep, a link is paused. */
    Paused,
    /** No partition has two replicas in one zone. */
    ReplicasApart,
    /** All nodes serve. */
    Serving,
    /** No partition moves. */
    Stable,
    /** {@code spec.stopped} is set, and the store has no pods. */
    Stopped,
    /** Any one pod may be evicted. */
    StoreWhole,
    /** The store is within the size that Stator is designed for. */
    Supported,
    /** Replicas share a zone, since no other zone has a host for them. */
    TooFewZones;

    /** Compares by name, since a condition that another release has written may have any reason. */
    public boolean isOf(Condition condition) {
        return name().equals(condition.getReason());
    }

    public static boolean isAnyOf(Set<Reason> reasons, Condition condition) {
        return reasons.stream().anyMatch(reason -> reason.isOf(condition));
    }
}
