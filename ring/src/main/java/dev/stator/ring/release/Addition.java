package dev.stator.ring.release;

/**
 * What a release has added that the code cannot take for granted, with the first release that has it. Each class with a
 * branch for its absence names it in {@link ForReleasesWithout}. So when no upgrade from the earlier releases is
 * supported any more, the uses of a constant are the places to simplify.
 */
public enum Addition {
    // Nodes, operators and commands of earlier releases lack these.

    /** Nodes list keys, move replicas, and report their progress. Since 4f0c7bd. */
    LISTS_AND_MOVES,
    /** The CRD and the nodes know the settings of moves. Since 4f0c7bd. */
    LATER_SETTINGS,
    /** Stores can be linked. Since 139007c. */
    LINKS,
    /** A request may name its key in the query. Since 139007c. */
    KEYS_IN_QUERIES,
    /** Nodes run batches, and tell their time. Since 1600f8c. */
    BATCHES,
    /** A list can be divided into segments, and can ask all replicas. Since 1600f8c. */
    LIST_SEGMENTS,
    /** A coordinator asks whether the client of a forwarded write still waits. Since 1600f8c. */
    CONFIRMED_FORWARDS,
    /** Anti-entropy divides a leaf into parts. Since 1600f8c. */
    MERKLE_PARTS,
    /** A link sends chunks, paces a backlog, and is InStep once W disks have the writes. Since 1600f8c. */
    LINK_QUORUMS,
    /** The operator's Deployment names the image of the command. Since 1600f8c. */
    BACKUP_IMAGE,
    /** Fallbacks show their hints to a coordinator. Since c6b4fc2. */
    READS_OF_HINTS,
    /** A node takes many states in one request, and a move compares digests. Since c6b4fc2. */
    WRITE_RUNS,
    /** A list has the sums of its keys, on which incremental backups rest. Since c6b4fc2. */
    LIST_SUMS,
    /** Running nodes load the settings of moves. Since c6b4fc2. */
    RELOADED_SETTINGS,
    /** Nodes coordinate patches, and show fields as one object. Since c6b4fc2. */
    PATCHES,
    /** Nodes coordinate renewals, and keep the later expiry of a version. Since b46ec85. */
    RENEWALS,
    /** A long context names older versions by a hash. Since b46ec85. */
    SHORT_CONTEXTS,
    /** An owner purges an expired value after an hour. Since 661c68f. */
    EARLY_PURGES,
    /** An import writes the expiry of its file, and not a TTL. Since 661c68f. */
    EXACT_EXPIRIES,
    /** {@code /v1/ring} takes {@code If-None-Match}. Since 661c68f. */
    RING_TAGS,
    /** {@code /status} has a brief form, the commit, and says whether hints are needed. Since 661c68f. */
    BRIEF_STATUS,
    /** A node tells a linked store which of its links lag. Since 661c68f. */
    LAGGING_LINKS,
    /** A node warms up, and tells its peers for how long it has served. Since 0.1.0. */
    WARM_UP,

    // Objects that earlier operators have left in a cluster lack these.

    /** No StatefulSet and no resource owns a claim. Since 139007c. */
    KEPT_VOLUMES,
    /** Pods have requests by default. Since 139007c. */
    DEFAULT_REQUESTS,
    /** A pod has the files that show whether it was restored from a backup of the cluster. Since 1600f8c. */
    LINK_ACCOUNTS,
    /** The operator's role covers Leases in all namespaces, namespaces, volumes and lists of hosts. Since 661c68f. */
    LATER_RIGHTS,
    /** A label says whether a pod is in the Service. Since 661c68f. */
    IN_SERVICE_LABELS,
    /** Pods and claims record all that the resource has asked for. Since 0.1.0. */
    ASKED_SETTINGS,

    // Files of earlier releases lack these, and must open in every later version.

    /** A disk has indexes. The index of metadata came one release later. Since 1600f8c. */
    INDEXES,
    /** The directory of a local store records where it was made. Since 1600f8c. */
    RECORDED_PATH,
    /** The store's clock dates a backup. Since b46ec85. */
    STORE_TIME,
    /** Large values lie in blob files at any size of the data. Since 661c68f. */
    BLOBS_AT_ANY_SIZE,

    // The means by which releases tell each other what they lack.

    /** A node tells its level, and gets only the requests that it can read (PROTOCOL rule 31). Since 4f0c7bd. */
    PROTOCOL_LEVELS
}
