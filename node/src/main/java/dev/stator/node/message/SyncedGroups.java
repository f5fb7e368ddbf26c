package dev.stator.node.message;

/**
 * How many groups of writes a node has synced, as told by itself and as peers remember it (PROTOCOL rule 20). If a
 * generation begins with fewer groups than were told before it, the disk went back in time. Merging is commutative,
 * associative and idempotent.
 *
 * @param generation the latest known generation
 * @param atStart how many groups there were when that generation began
 * @param synced the highest count told in that generation, always after the fsync that covers it
 * @param before the highest count ever told in earlier generations
 */
public record SyncedGroups(Generation generation, long atStart, long synced, long before) {
    public static final SyncedGroups NONE = new SyncedGroups(Generation.UNKNOWN, 0, 0, 0);

    public SyncedGroups {
        if (atStart < 0 || synced < atStart || before < 0) {
            throw new IllegalArgumentException("groups atStart=" + atStart + " synced=" + synced + " before=" + before);
        }
    }

    /** What a node says of itself when its generation begins. */
    public static SyncedGroups begun(Generation generation, long atStart) {
        return new SyncedGroups(generation, atStart, atStart, 0);
    }

    public SyncedGroups synced(long now) {
        return now <= synced ? this : new SyncedGroups(generation, atStart, now, before);
    }

    public SyncedGroups merge(SyncedGroups other) {
        int order = generation.compareTo(other.generation);
        SyncedGroups merged;
        if (order == 0) {
            merged = new SyncedGroups(
                    generation,
                    Math.min(atStart, other.atStart),
                    Math.max(synced, other.synced),
                    Math.max(before, other.before));
        } else {
            SyncedGroups later = order > 0 ? this : other;
            SyncedGroups earlier = order > 0 ? other : this;
            long most = Math.max(later.before, Math.max(earlier.before, earlier.synced));
            merged = new SyncedGroups(later.generation, later.atStart, later.synced, most);
        }
        return merged.equals(this) ? this : merged;
    }

    /**
     * Do peers remember more groups than there were when this generation began? What this generation has synced itself
     * proves nothing.
     */
    public boolean lacks(SyncedGroups heard) {
        return mostBeside(heard) > atStart;
    }

    /** The highest count that was heard of other generations than this one. */
    public long mostBeside(SyncedGroups heard) {
        return heard.generation.equals(generation) ? heard.before : Math.max(heard.before, heard.synced);
    }
}
