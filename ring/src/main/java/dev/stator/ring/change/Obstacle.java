package dev.stator.ring.change;

/** The reason why a part of a change waits, and a sentence for users that says what to do. */
public record Obstacle(Reason reason, String message) {

    /** The kinds of obstacles, the most urgent first. */
    public enum Reason {
        /** A node has settled a newer ring than the recorded one. */
        RING_IS_OLD(true),
        /** Two nodes report one disk ID. */
        STORE_TWICE(true),
        /** The disks of all owners of a partition are gone. */
        DATA_LOST(true),
        /** A node runs on a disk that was removed from the store for good. */
        REMOVED_STORE_RETURNED(true),
        /** A node runs on the disk of another member. */
        DISK_EXCHANGED(true),
        /** There are fewer nodes than each partition has owners. */
        TOO_FEW_STORES(true),
        /** A node that must give or take replicas is quarantined. */
        STORE_IN_DOUBT(true),
        /** The disk of a node that must take replicas is filling up. */
        DISK_FILLING(true),
        /** A node that must give or take replicas does not answer. */
        STORE_SILENT(false),
        /** A new node has not reported its disk ID yet. */
        STORES_NOT_REPORTED(false),
        /** A leaving node still has to deliver hints or to seal itself. */
        STORE_LEAVING(false),
        /** A node that takes part in a move has not settled the newest ring. */
        STORE_BEHIND(false),
        /** Replicas are being copied. */
        MOVING(false);

        private final boolean isWarning;

        Reason(boolean isWarning) {
            this.isWarning = isWarning;
        }

        /** Returns whether the obstacle may need a person. All others pass by themselves. */
        public boolean isWarning() {
            return isWarning;
        }
    }
}
