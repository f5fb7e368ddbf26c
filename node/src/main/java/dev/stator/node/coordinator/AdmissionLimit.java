package dev.stator.node.coordinator;

/**
 * How many clients' operations one shard may have under way: as many as end in good time. Further ones are refused at
 * once, before anything is done, and not after their deadline (PROTOCOL §5).
 *
 * <ol>
 *   <li>Of each interval, the <i>quickest</i> get and the quickest write count, as in CoDel. A standing queue delays
 *       all operations; a slow peer, a large value or a burst delays only some.
 *   <li>If even the quickest took longer than {@link #TARGET_NANOS}, the limit becomes the number that was under way,
 *       reduced in proportion, but by half at most.
 *   <li>If not, and the limit was reached, it grows by an eighth.
 *   <li>It never falls below {@link #LEAST}: few requests are slow for other reasons than their number.
 * </ol>
 *
 * Pure.
 */
final class AdmissionLimit {
    enum Kind {
        GET,
        WRITE
    }

    static final long TARGET_NANOS = 150_000_000;
    static final long INTERVAL_NANOS = 100_000_000;
    static final int LEAST = 128;

    /** Fewer operations of a kind in one interval prove nothing. */
    private static final int SAMPLES_MIN = 8;

    private static final class Sample {
        private int count;
        private long quickest = Long.MAX_VALUE;

        private void add(long nanos) {
            count++;
            quickest = Math.min(quickest, nanos);
        }

        /** The quickest time of the interval, or 0 after too few operations. Begins a new interval. */
        private long take() {
            long delay = count < SAMPLES_MIN ? 0 : quickest;
            count = 0;
            quickest = Long.MAX_VALUE;
            return delay;
        }
    }

    private final int least;
    private final int most;
    private final Sample gets = new Sample();
    private final Sample writes = new Sample();
    private int limit;
    private int underWay;
    private int peak;
    private long reviewedNanos;
    private boolean isStrained;

    /** @param nowNanos by the monotonic clock, as everywhere here */
    AdmissionLimit(int most, long nowNanos) {
        this.most = most;
        this.least = Math.min(LEAST, most);
        this.limit = most;
        this.reviewedNanos = nowNanos;
    }

    boolean admits(long nowNanos) {
        reviewIfDue(nowNanos);
        return underWay < limit;
    }

    void begun() {
        underWay++;
        peak = Math.max(peak, underWay);
    }

    /** An operation was refused. Its time says nothing. */
    void refused() {
        underWay--;
    }

    void ended(Kind kind, long beganNanos, long nowNanos) {
        underWay--;
        (kind == Kind.GET ? gets : writes).add(nowNanos - beganNanos);
        reviewIfDue(nowNanos);
    }

    int underWay() {
        return underWay;
    }

    int limit() {
        return limit;
    }

    /** Were all recent operations slow? Then nothing is sent twice, or to other nodes, only because it takes long. */
    boolean isStrained() {
        return isStrained;
    }

    private void reviewIfDue(long nowNanos) {
        if (nowNanos - reviewedNanos < INTERVAL_NANOS) {
            return;
        }
        long delay = Math.max(gets.take(), writes.take());
        isStrained = delay > TARGET_NANOS;
        if (isStrained) {
            double share = Math.max(0.5, (double) TARGET_NANOS / delay);
            limit = Math.max(least, (int) (Math.min(limit, peak) * share));
        } else if (peak >= limit) {
            limit = Math.min(most, limit + Math.max(1, limit / 8));
        }
        reviewedNanos = nowNanos;
        peak = underWay;
    }
}
