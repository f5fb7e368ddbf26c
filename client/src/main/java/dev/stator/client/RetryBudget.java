package dev.stator.client;

/**
 * Limits retries to a tenth of all requests, after a small initial allowance. So an overloaded store gets at most a
 * tenth more load, however many of its answers are errors. All methods run on one loop.
 *
 * <p>Retries after a broken or refused connection do not count: the failed node has no load from them.
 */
final class RetryBudget {
    /** Counted in tenths of an attempt: each request adds one tenth. */
    private static final int TENTHS_MAX = 10 * 64;

    private static final int PRICE = 10;

    private int tenths = TENTHS_MAX;

    void earn() {
        tenths = Math.min(TENTHS_MAX, tenths + 1);
    }

    boolean isUsedUp() {
        return tenths < PRICE;
    }

    /** Takes one attempt from the budget; returns false if the budget is used up. */
    boolean spend() {
        if (isUsedUp()) {
            return false;
        }
        tenths -= PRICE;
        return true;
    }
}
