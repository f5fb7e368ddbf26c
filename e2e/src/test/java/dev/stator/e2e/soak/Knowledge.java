package dev.stator.e2e.soak;

import java.time.Instant;
import java.util.Set;

/**
 * What a write has certainly seen of its key, as far as its client can tell. A write replaces only what it has seen.
 *
 * @param contextValues the values of the get whose context the write carries; empty without a context
 * @param recoveredMillis when the stores had last recovered before the write, and before that get
 */
record Knowledge(Witnesses witnesses, Set<Long> contextValues, long recoveredMillis) {
    static final Knowledge NOTHING = new Knowledge(Witnesses.NONE, Set.of(), 0);

    /** The owners whose versions a write has seen. */
    enum Witnesses {
        /** The write has a context, or W owners have acknowledged it. It has seen all that W owners held. */
        QUORUM,
        /** Hints have acknowledged the write together with an owner. It has seen what each owner held. */
        ONE_OWNER,
        /** No owner is known to have answered. */
        NONE
    }

    Knowledge {
        contextValues = Set.copyOf(contextValues);
    }

    /**
     * Returns whether the write has seen the version of an earlier one.
     *
     * @param wasAtOwners whether W owners of this write's store held the earlier one when this write was sent
     * @param mayHaveOtherAttempts whether the earlier write may have made a second version, which must be seen too
     */
    boolean covers(Write earlier, boolean wasAtOwners, boolean mayHaveOtherAttempts) {
        if (earlier.isSettledBy(recoveredMillis)) {
            return witnesses != Witnesses.NONE;
        }
        return !mayHaveOtherAttempts
                && (contextValues.contains(earlier.value()) || (wasAtOwners && witnesses == Witnesses.QUORUM));
    }

    @Override
    public String toString() {
        return "witnesses " + witnesses + (contextValues.isEmpty() ? "" : ", context of " + contextValues)
                + ", last recovery " + Instant.ofEpochMilli(recoveredMillis);
    }
}
