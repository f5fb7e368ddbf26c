package dev.stator.client;

/**
 * Limits the bytes that a {@link Batcher} has under way to one node, so that its own requests do not make each other
 * time out. Pure: callers pass in the time.
 *
 * <ol>
 *   <li>The limit begins small, since the speed of the node is unknown.
 *   <li>A quick request raises it by its bytes, so a full window of them doubles it. It grows to at most twice the
 *       bytes that were under way when that request began, since the request says nothing of more.
 *   <li>A slow request lowers it by half of its bytes, so a full window of them halves it.
 *   <li>A request that ends with an error of the store counts as quick. A store without a quorum would otherwise fail
 *       a list of large values one timeout after another.
 * </ol>
 *
 * A request is quick if it takes less than half of the time of one attempt, and would thus be in time in a doubled
 * window.
 */
final class SendWindow {
    static final long BYTES_MIN = 128 << 10;

    /** @param underWayBytes those of all requests when this one began, with its own */
    record Request(int bytes, long underWayBytes, long begun) {}

    private final long quickNanos;
    private long limitBytes = BYTES_MIN;
    private long usedBytes;

    /** @param timeoutNanos the time for a request with all its attempts */
    SendWindow(long timeoutNanos) {
        this.quickNanos = Attempts.firstWait(timeoutNanos) / 2;
    }

    long limitBytes() {
        return limitBytes;
    }

    /** Returns whether a request of any size may begin. */
    boolean hasRoom() {
        return usedBytes < limitBytes;
    }

    Request begin(int bytes, long now) {
        usedBytes += bytes;
        return new Request(bytes, usedBytes, now);
    }

    void end(Request request, Verdict verdict, long now) {
        usedBytes -= request.bytes();
        boolean isError = verdict instanceof Verdict.GiveUp end && end.status() != 0;
        if (isError || now - request.begun() < quickNanos) {
            limitBytes = Math.max(limitBytes, Math.min(limitBytes + request.bytes(), 2 * request.underWayBytes()));
        } else {
            limitBytes = Math.max(BYTES_MIN, limitBytes - request.bytes() / 2);
        }
    }
}
