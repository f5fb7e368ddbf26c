package dev.stator.node.version;

/**
 * A node's private note beside a record, on how far the record is from being dropped (PROTOCOL rules 14 and 16, §5). It
 * holds for the state beside it, and goes when that state changes. Never replicated.
 */
public sealed interface Mark {
    record None() implements Mark {
        public static final None MARK = new None();
    }

    /**
     * A hint. It stays one after every merge, since its oldest part is still inside.
     *
     * @param born the sweep number that the node had adopted when it took in the oldest part
     * @param weakSince when the hint became BEST_EFFORT, in units of {@code handoff.AwakeTime}; 0 while it is COUNTED
     */
    record Hint(long born, long weakSince) implements Mark {
        public boolean isCounted() {
            return weakSince == 0;
        }
    }

    /**
     * Tombstones older than their horizon. They are no longer part of the Merkle tree.
     *
     * @param placementVersion under which all owners agreed on them; 0 before that
     * @param sweep the largest sweep number among the owners when they agreed
     */
    record OldTombstones(int placementVersion, long sweep) implements Mark {
        public static final OldTombstones NOT_AGREED = new OldTombstones(0, 0);

        public boolean isAgreed() {
            return placementVersion > 0;
        }
    }

    /**
     * A record that knows dots of too many actors.
     *
     * @param since when it was first found in this state, in milliseconds since 1970 by this node's clock
     * @param agreement of the owners that some actors may be forgotten
     */
    record ManyActors(long since, OldTombstones agreement) implements Mark {}

    /** The sweep number at which a hint was taken in; 0 where it is unknown. */
    default long born() {
        return this instanceof Hint hint ? hint.born() : 0;
    }

    /** The mark that stays when the state beside it changes. */
    default Mark ofChanged() {
        return this instanceof Hint hint ? new Hint(hint.born(), 0) : None.MARK;
    }
}
