package dev.stator.node.port;

/** The two tables of records. A node never answers a read of a record with a hint. */
public enum Table {
    /** Records of keys that this node owns, or will own after a ring change. */
    RECORDS,
    /** Records that this node holds for owners out of reach (PROTOCOL §5). */
    HINTS
}
