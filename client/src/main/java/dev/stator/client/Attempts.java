package dev.stator.client;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Decides after each attempt whether a request is tried again. This is the only retry policy of the client and the
 * command. Pure: callers pass in time and chance.
 *
 * <ol>
 *   <li>A node's answer other than 5xx is final, and so is a gateway's 4xx other than 408 and 429.
 *   <li>After a failed connection, the next node is tried at once, until all nodes were tried; then after a pause. The
 *       {@link RetryBudget} does not count these attempts. A node that has no ring yet counts as such a connection, and
 *       so does one that finds the attempt's deadline passed. Until all nodes were tried, the same holds for
 *       a node that reaches too few replicas.
 *   <li>So does a 2xx or 3xx that no node has given, such as a maintenance page. If no node has ever answered, the
 *       address is more likely wrong, and the request ends once all endpoints were tried.
 *   <li>After another error or no answer, the next attempt follows after a pause, if the budget allows it.
 *   <li>Once all nodes were tried, a pause is at least as long as {@code Retry-After}.
 *   <li>A round of attempts ends with the timeout, and at once after 507: another node would answer the same.
 *   <li>With {@link Patience}, another round follows after a pause, until the request or the {@link Outage} has lasted
 *       too long. A rate limit counts only while the store serves nothing. Full disks get a quarter of the patience.
 * </ol>
 *
 * <p>Pauses grow at random (decorrelated jitter: each is between the shortest pause and three times the one before), so
 * that clients that failed together do not retry together.
 *
 * <p>A write may have been applied if any attempt may have applied it: "not applied" in an answer is about one attempt
 * only.
 */
final class Attempts {
    static final long PAUSE_NANOS_MIN = 10_000_000;
    static final long PAUSE_NANOS_MAX = 1_000_000_000;
    static final int ATTEMPTS_MAX = 16;
    private static final long LAST_WORD_NANOS = 250_000_000;
    private static final long ROUND_PAUSE_NANOS_MIN = 100_000_000;
    private static final int ROUND_PAUSE_DOUBLINGS_MAX = 5;

    /**
     * Why an attempt has failed.
     *
     * @param notBefore when the endpoint may be asked again
     * @param isRateLimit whether a gateway paces the client
     */
    private record Failure(int status, String reason, long notBefore, boolean isRateLimit) {}

    private final long timeoutNanos;
    private final int nodes;
    private final RetryBudget budget;
    private final RandomGenerator random;
    private final Outage outage;

    private long firstSent;
    private long patientSince;
    private long deadline;
    private long waitedNanos;
    private int rounds; // that have failed
    private int made; // in this round
    private long pause = PAUSE_NANOS_MIN;
    private int maybeApplied; // how many attempts
    private boolean hasAbandonedOne;
    private Failure last;
    private boolean isUsedUp;

    /**
     * @param now in nanoseconds, by the same clock as all other times
     * @param nodes the number of nodes that can be tried
     */
    Attempts(long now, long timeoutNanos, int nodes, RetryBudget budget, RandomGenerator random, Outage outage) {
        this.timeoutNanos = timeoutNanos;
        this.nodes = nodes;
        this.budget = budget;
        this.random = random;
        this.outage = outage;
        this.last = new Failure(0, "", now, false);
        this.firstSent = now;
        this.patientSince = now;
        this.deadline = now + timeoutNanos;
    }

    /**
     * Returns how long a first attempt waits for its answer: a quarter of the request's time, so that a hung node costs
     * no more.
     */
    static long firstWait(long wholeNanos) {
        return Math.max(PAUSE_NANOS_MIN * 10, wholeNanos / 4);
    }

    /**
     * Returns how long the last attempt waits: a little longer than the deadline, since a node answers at the deadline
     * at the latest, and its answer may say that a write was not applied.
     */
    static long lastWait(long remainingNanos) {
        return remainingNanos + LAST_WORD_NANOS;
    }

    /** Begins the timeout of this round anew, for a request that has waited in a queue. */
    void restart(long now) {
        if (rounds == 0) {
            firstSent = now;
            patientSince = now;
        }
        beginRound(now);
    }

    /** Returns the time that is left in this round. */
    long remaining(long now) {
        return Math.max(0, deadline - now);
    }

    /**
     * Returns how long the request has waited before this round. It stays the same once an attempt may have applied the
     * write, since a write with another TTL is another write.
     */
    long waitedNanos() {
        return waitedNanos;
    }

    /** Returns whether this policy has ended the request, and not its caller. */
    boolean isUsedUp() {
        return isUsedUp;
    }

    /** Returns whether no attempt of this round has been made. */
    boolean isRoundFresh() {
        return made == 0;
    }

    /**
     * Returns whether an attempt was abandoned for its slowness. Later ones then wait twice as long, since a large
     * value or a slow network may need that time at every node.
     */
    boolean hasAbandonedOne() {
        return hasAbandonedOne;
    }

    /**
     * Returns whether another attempt should replace one without an answer. Otherwise the caller waits until the
     * deadline.
     */
    boolean mayAbandon(long now) {
        return made + 1 < ATTEMPTS_MAX && now < deadline && budget.spend();
    }

    /** Returns whether no other attempt could replace one that begins now. */
    boolean isLastChance() {
        return made + 1 >= ATTEMPTS_MAX || budget.isUsedUp();
    }

    Verdict after(Attempt attempt, long now) {
        if (attempt instanceof Attempt.Held held) {
            failed(new Failure(held.status(), held.reason(), held.until(), true), now);
            return retry(Math.max(0, held.until() - now), true, now);
        }
        made++;
        if (attempt instanceof Attempt.Answered answered) {
            return afterAnswer(answered.answer(), now);
        }
        if (attempt instanceof Attempt.NotSent notSent) {
            failed(new Failure(0, notSent.reason(), now, false), now);
            return elsewhere(now);
        }
        if (attempt instanceof Attempt.Lost lost) {
            maybeApplied++;
            failed(new Failure(0, lost.reason(), now, false), now);
            return elsewhere(now);
        }
        if (attempt instanceof Attempt.Slow slow) { // mayAbandon has paid for it, or the deadline has passed
            maybeApplied++;
            hasAbandonedOne = true;
            failed(new Failure(0, slow.reason(), now, false), now);
            return retry(0, true, now);
        }
        throw new IllegalStateException("no such attempt: " + attempt);
    }

    /** Ends this round with the failure of another request: the batch that carried this one, or was ahead of it. */
    Verdict afterFailureOf(Attempts other, long now) {
        failed(other.last, now);
        return nextRound(now);
    }

    private Verdict afterAnswer(Answer answer, long now) {
        int status = answer.status();
        if (!answer.isForeign()) {
            outage.nodeAnswered();
        }
        if (status < 500 && status != 408 && status != 429 && (status >= 400 || !answer.isForeign())) {
            if (!answer.isForeign()) {
                outage.served(now);
            }
            return new Verdict.Take(answer, maybeApplied + 1);
        }
        maybeApplied += NodeAnswers.deniesWrite(answer) ? 0 : 1;
        long told = TimeUnit.SECONDS.toNanos(RetryAfter.seconds(answer));
        boolean isPaced = answer.isForeign() && told > 0;
        failed(new Failure(status, answer.reason(), now + told, isPaced || status == 429), now);
        if (status == 507) {
            return nextRound(now);
        } else if (status < 400) {
            return outage.hasNodeAnswered() || made < nodes ? elsewhere(now) : end();
        } else if (ProblemReader.saysNotReady(answer) || ProblemReader.saysLate(answer)) {
            return elsewhere(now);
        } else if (ProblemReader.saysTooFewReplicas(answer) && mayReachUntriedNode()) {
            return elsewhere(now);
        }
        return retry(Math.max(nextPause(), made < nodes ? 0 : told), isPaced, now);
    }

    private void failed(Failure failure, long now) {
        last = failure;
        long outageBegin = outage.failed(patientSince, now);
        patientSince = failure.isRateLimit() ? outageBegin : Math.min(patientSince, outageBegin);
    }

    private Verdict elsewhere(long now) {
        return retry(mayReachUntriedNode() ? 0 : Math.max(nextPause(), last.notBefore() - now), true, now);
    }

    /** One address may lead to several nodes, so even a single one is tried twice. */
    private boolean mayReachUntriedNode() {
        return made < Math.max(2, nodes);
    }

    private Verdict retry(long delay, boolean isFree, long now) {
        return made < ATTEMPTS_MAX && now + delay < deadline && (isFree || budget.spend())
                ? tryAgain(delay, now)
                : nextRound(now);
    }

    private Verdict nextRound(long now) {
        long patience = outage.patienceNanos() / (last.status() == 507 ? 4 : 1);
        long told = last.notBefore() - now;
        if (patience == 0 || outage.hasGivenUpSince(firstSent)) {
            return end();
        } else if (now - patientSince >= patience || told > patience) {
            outage.gaveUp(now);
            return end();
        }
        long delay = Math.max(told, ROUND_PAUSE_NANOS_MIN << Math.min(rounds++, ROUND_PAUSE_DOUBLINGS_MAX));
        beginRound(now + delay);
        return tryAgain(delay, now);
    }

    private Verdict end() {
        isUsedUp = true;
        return giveUp(last.status(), last.reason());
    }

    private void beginRound(long begin) {
        deadline = begin + timeoutNanos;
        made = 0;
        waitedNanos = mayBeApplied() ? waitedNanos : begin - firstSent;
    }

    private Verdict tryAgain(long delay, long now) {
        outage.waits(last.reason(), delay, now);
        return new Verdict.TryAgain(delay);
    }

    private long nextPause() {
        pause = Math.min(PAUSE_NANOS_MAX, random.nextLong(PAUSE_NANOS_MIN, 3 * pause + 1));
        return pause;
    }

    /** Counts attempts that another request has made, and that may have applied the write. */
    void addMaybeApplied(int attempts) {
        maybeApplied += attempts;
    }

    boolean mayBeApplied() {
        return maybeApplied > 0;
    }

    Verdict giveUp(int status, String reason) {
        return new Verdict.GiveUp(status, reason, mayBeApplied());
    }
}
