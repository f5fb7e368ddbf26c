package dev.stator.node.http.message;

import dev.stator.node.port.Telemetry;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes of request bodies, or of answers, that a node holds at once. Small bodies do not count. Any thread.
 */
public final class BodyBudget {
    private static final long COUNTED_FROM = 16 * 1024;

    private final long bytesMax;
    private final Telemetry telemetry;
    private final AtomicLong taken = new AtomicLong();

    public BodyBudget(long bytesMax, Telemetry telemetry) {
        this.bytesMax = bytesMax;
        this.telemetry = telemetry;
    }

    /** Takes {@code bytes}; false, and nothing is taken, if the limit is reached and the request must be refused. */
    boolean take(long bytes) {
        if (bytes < COUNTED_FROM) {
            return true;
        }
        if (taken.addAndGet(bytes) <= bytesMax) {
            return true;
        }
        taken.addAndGet(-bytes);
        telemetry.count(Telemetry.Counter.SHED);
        return false;
    }

    /** Whether an answer of this size fits, or is the only one; otherwise the request must be refused. */
    public boolean hasRoomFor(long bytes) {
        long now = taken.get();
        if (bytes < COUNTED_FROM || now == 0 || now + bytes <= bytesMax) {
            return true;
        }
        telemetry.count(Telemetry.Counter.SHED);
        return false;
    }

    /** Grows a share from {@code bytes} to {@code moreBytes}; false, and the share stays, if there is no room. */
    public boolean resize(long bytes, long moreBytes) {
        give(bytes);
        boolean hasRoom = hasRoomFor(moreBytes);
        takeAnyway(hasRoom ? moreBytes : bytes);
        return hasRoom;
    }

    public void takeAnyway(long bytes) {
        taken.addAndGet(bytes < COUNTED_FROM ? 0 : bytes);
    }

    public static boolean counts(long bytes) {
        return bytes >= COUNTED_FROM;
    }

    public void give(long bytes) {
        if (bytes >= COUNTED_FROM) {
            taken.addAndGet(-bytes);
        }
    }
}
