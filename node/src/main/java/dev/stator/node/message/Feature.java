package dev.stator.node.message;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;

/** What a store does only while the nodes that take part run a release with it (PROTOCOL rules 40 and 46). */
@ForReleasesWithout(Addition.PROTOCOL_LEVELS)
public enum Feature {
    /** A node coordinates patches, and shows fields as one object. */
    PATCHES,
    /** A node coordinates renewals, keeps the later expiry of a version, and asks before it destroys one. */
    RENEWALS,
    /** An owner finds an expired value old after an hour. */
    EARLY_PURGES
}
