package dev.stator.node.message;

/** What a store refuses while one of its nodes, or of a linked store, runs a release without it (PROTOCOL rule 40). */
public enum Feature {
    /** A node coordinates patches, and shows fields as one object. */
    PATCHES,
    /** A node coordinates renewals, keeps the later expiry of a version, and asks before it destroys one. */
    RENEWALS
}
