package dev.stator.cli.data;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;

/** Thrown where a store does not list its keys: it cannot be reached, or refuses. */
@ForReleasesWithout(Addition.LIST_SEGMENTS)
public final class ListingFailed extends Exception {
    private final boolean isOfOlderRelease;

    ListingFailed(String reason) {
        this(reason, false);
    }

    ListingFailed(String reason, boolean isOfOlderRelease) {
        super("cannot list the store's keys: " + reason);
        this.isOfOlderRelease = isOfOlderRelease;
    }

    /** Returns whether the node does not know a parameter of the list. */
    public boolean isOfOlderRelease() {
        return isOfOlderRelease;
    }
}
