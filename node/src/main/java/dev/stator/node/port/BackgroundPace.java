package dev.stator.node.port;

import java.util.OptionalLong;

/**
 * Paces the background work of one shard by the {@link BackgroundBudget} of its node: repairs, links, lists and the
 * background pass. The work runs in small steps, so that requests are served between two.
 *
 * <p>A move has a share of the time instead, since an overloaded store needs its new node, and a missing replica
 * matters more than latency. While clients wait too long, a move pauses after each step for as long as the step took.
 * While they are very slow, which is {@value #VERY_SLOW_TARGETS} times the target, the pause is {@value
 * #OVERLOADED_PAUSE_FACTOR} times as long, since they may otherwise reach their timeout.
 *
 * <p>A request is slow if it takes longer than the target, or clearly longer than the p99 without background work. The
 * target also says what is clearly longer: a target of 50 ms allows 50 % more, and one of 500 ms 500 %. One loop.
 */
public final class BackgroundPace {
    private static final long BUSY_PAUSE_MILLIS = 10;
    private static final int PAGE_BYTES_MIN = 32 << 10;
    private static final int PAGE_BYTES_MAX = 1 << 20;
    private static final int MOVE_PAGE_BYTES_BESIDE_CLIENTS = 256 << 10;
    private static final long MOVE_PAUSE_MILLIS_MAX = 1_000;
    private static final int VERY_SLOW_TARGETS = 10;
    private static final int OVERLOADED_PAUSE_FACTOR = 15;
    private static final int PAGES_PER_SECOND = 100;
    private static final long REPORT_NANOS = 50_000_000;
    private static final long SLACK_NANOS_MIN = 1_000_000;
    /** A target of this length allows twice the usual latency. */
    private static final double DOUBLING_TARGET_NANOS = 100e6;

    private final Timers timers;
    private final BackgroundBudget budget;
    private final RecentLatency usual = new RecentLatency(99, 4_096);
    private long slowNanos;
    private boolean isQuiet = true;
    private OptionalLong reportedAt = OptionalLong.empty();
    private int requests;
    private int slow;
    private int verySlow;

    public BackgroundPace(Timers timers, BackgroundBudget budget) {
        this.timers = timers;
        this.budget = budget;
        this.slowNanos = budget.targetNanos();
    }

    /** A client's request has ended after that long. */
    public void served(long nanos, long nowNanos) {
        requests++;
        slow += nanos > slowNanos ? 1 : 0;
        verySlow += nanos > VERY_SLOW_TARGETS * budget.targetNanos() ? 1 : 0;
        if (isQuiet) {
            usual.add(nanos);
        }
        if (reportedAt.isEmpty() || nowNanos - reportedAt.getAsLong() >= REPORT_NANOS) {
            reportedAt = OptionalLong.of(nowNanos);
            report();
        }
    }

    private void report() {
        budget.observed(requests, slow, verySlow);
        requests = 0;
        slow = 0;
        verySlow = 0;
        isQuiet = budget.isQuiet();
        long target = budget.targetNanos();
        long p99 = usual.nanos().orElse(target);
        slowNanos = Math.min(target, p99 + Math.max(SLACK_NANOS_MIN, (long) (p99 * (target / DOUBLING_TARGET_NANOS))));
    }

    /** Has this node served clients a moment ago? */
    public boolean hasClients() {
        return budget.hasClients();
    }

    /** Do clients wait too long for this node? */
    public boolean isBusy() {
        return budget.isBusy();
    }

    /** The size of a step that delays clients little. */
    public Storage.PageLimit page(int entriesMax) {
        long bytes = Math.max(PAGE_BYTES_MIN, Math.min(PAGE_BYTES_MAX, budget.bytesPerSecond() / PAGES_PER_SECOND));
        long entries =
                bytes == PAGE_BYTES_MAX ? entriesMax : Math.min(entriesMax, bytes / BackgroundBudget.RECORD_BYTES_MIN);
        return new Storage.PageLimit((int) entries, (int) bytes);
    }

    /** The size of a step of a move. */
    public Storage.PageLimit movePage(int entriesMax) {
        int bytes = hasClients() ? MOVE_PAGE_BYTES_BESIDE_CLIENTS : PAGE_BYTES_MAX;
        return new Storage.PageLimit(
                hasClients() ? Math.min(entriesMax, (int) (bytes / BackgroundBudget.RECORD_BYTES_MIN)) : entriesMax,
                bytes);
    }

    /** Runs the next step of a move. The last one had these records and bytes, and took {@code tookNanos}. */
    public void nextOfMove(int records, long bytes, long tookNanos, Runnable step) {
        budget.count(BackgroundBudget.cost(records, bytes));
        int factor = budget.isOverloaded() ? OVERLOADED_PAUSE_FACTOR : isBusy() ? 1 : 0;
        timers.after(Math.min(MOVE_PAUSE_MILLIS_MAX, factor * tookNanos / 1_000_000), step);
    }

    /** Runs a step that costs the budget nothing after other work, and a little later while clients wait. */
    public void next(Runnable step) {
        timers.after(isBusy() ? BUSY_PAUSE_MILLIS : 0, step);
    }

    /**
     * Runs the next step once the budget has paid for the last one.
     *
     * @param records the number of records in the last step
     * @param bytes the size of their values
     */
    public void next(int records, long bytes, Runnable step) {
        next(records, bytes, Long.MAX_VALUE, step);
    }

    /** The same for work that a request waits for. What this pause does not pay for, other work does. */
    public void next(int records, long bytes, long pauseMillisMax, Runnable step) {
        timers.after(Math.min(pauseMillisMax, budget.spend(BackgroundBudget.cost(records, bytes))), step);
    }
}
