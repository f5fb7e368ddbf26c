package dev.stator.node.kernel;

import dev.stator.node.message.DiskState;

/**
 * The disk state at a given use (PROTOCOL §5): FILLING from 85 %, SCARCE from 92 %, FULL from 95 %. A state ends a
 * little below where it began, so that a disk at a threshold does not change state all the time. Pure.
 */
public final class DiskThresholds {
    public static final double FILLING_SHARE = 0.85;
    public static final double SCARCE_SHARE = 0.92;
    public static final double FULL_SHARE = 0.95;
    private static final double RETURN_SHARE = 0.005;

    private DiskThresholds() {}

    static DiskState next(DiskState before, double usedShare) {
        DiskState rising = at(usedShare);
        if (before == DiskState.IN_DOUBT || rising.compareTo(before) >= 0) {
            return before == DiskState.IN_DOUBT ? before : rising;
        }
        DiskState falling = at(usedShare + RETURN_SHARE);
        return falling.compareTo(before) < 0 ? falling : before;
    }

    private static DiskState at(double usedShare) {
        if (usedShare >= FULL_SHARE) {
            return DiskState.FULL;
        } else if (usedShare >= SCARCE_SHARE) {
            return DiskState.SCARCE;
        }
        return usedShare >= FILLING_SHARE ? DiskState.FILLING : DiskState.OK;
    }
}
