package dev.stator.ring.change;

import java.util.Locale;
import java.util.OptionalLong;

/**
 * How fast replicas are copied to a node, or to all nodes of a store.
 *
 * @param bytesPerSecond of values
 * @param replicasPerSecond counts a replica that is partly copied by that part
 */
public record TransferRate(long bytesPerSecond, double replicasPerSecond) {
    public static final TransferRate NONE = new TransferRate(0, 0);

    public TransferRate plus(TransferRate other) {
        return new TransferRate(bytesPerSecond + other.bytesPerSecond, replicasPerSecond + other.replicasPerSecond);
    }

    /** Returns about how long that many replicas take; empty while nothing is copied. */
    public OptionalLong secondsFor(int replicas) {
        return replicasPerSecond > 0 && replicas > 0
                ? OptionalLong.of((long) Math.ceil(replicas / replicasPerSecond))
                : OptionalLong.empty();
    }

    /** Returns words such as " at 41.5 MB/s, about 3 min left", or none while nothing is copied. */
    public String describe(int replicasLeft) {
        OptionalLong seconds = secondsFor(replicasLeft);
        return seconds.isEmpty()
                ? ""
                : String.format(
                        Locale.ROOT, " at %.1f MB/s, about %s left", bytesPerSecond / 1e6, words(seconds.getAsLong()));
    }

    private static String words(long seconds) {
        if (seconds < 90) {
            return seconds + " s";
        }
        return seconds < 5_400 ? Math.round(seconds / 60.0) + " min" : Math.round(seconds / 3_600.0) + " h";
    }
}
