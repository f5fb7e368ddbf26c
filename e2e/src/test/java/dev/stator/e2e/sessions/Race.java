package dev.stator.e2e.sessions;

import static dev.stator.e2e.sessions.Browser.served;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.e2e.sessions.Browser.Answer;
import dev.stator.testkit.Eventually;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Lets logouts race with slow requests. In each round:
 *
 * <ol>
 *   <li>A new user logs in, and two tabs set different attributes at the two instances at once.
 *   <li>A slow request changes the session at one instance. At a random moment of it, the user logs out at the other.
 *   <li>After both have answered, the cookie from before the logout must get 401 at both instances.
 *   <li>A bystander, who has logged in before the first round, changes her session and must still be logged in.
 * </ol>
 *
 * A round counts as a race if the slow request had loaded the session and not yet answered when the logout was sent.
 */
final class Race {
    private static final int USERS_AT_ONCE = 8;
    private static final int SLOW_MILLIS = 100;
    private static final int FAILURES_OF_A_BROKEN_SESSION = 5;

    /**
     * @param races logouts that overlapped a slow request
     * @param returned sessions that were logged in again after their logout
     * @param broken sessions whose cookie got only errors in the end, while the bystander was served
     * @param loggedOut requests that got 401 although their user had not logged out
     * @param tabPairs pairs of tabs that both set their attribute
     * @param lostAttributes such pairs of which an attribute was missing afterwards
     * @param failedSlowRequests slow requests of a race that ended with an error
     */
    record Result(
            int races,
            int returned,
            int broken,
            int loggedOut,
            int tabPairs,
            int lostAttributes,
            int failedSlowRequests) {
        void assertNoUserWasHarmed() {
            assertThat(tabPairs).as(toString()).isPositive();
            assertThat(List.of(returned, broken, loggedOut, lostAttributes))
                    .as(toString())
                    .containsOnly(0);
        }
    }

    private final Instances instances;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger rounds = new AtomicInteger();
    private final AtomicInteger races = new AtomicInteger();
    private final AtomicInteger returned = new AtomicInteger();
    private final AtomicInteger broken = new AtomicInteger();
    private final AtomicInteger loggedOut = new AtomicInteger();
    private final AtomicInteger tabPairs = new AtomicInteger();
    private final AtomicInteger lostAttributes = new AtomicInteger();
    private final AtomicInteger failedSlowRequests = new AtomicInteger();
    private final AtomicInteger racesToBegin;

    private Race(Instances instances, int races) {
        this.instances = instances;
        this.racesToBegin = new AtomicInteger(races);
    }

    /** Runs so many races. */
    static Result run(Instances instances, int races) throws InterruptedException, ExecutionException {
        return run(instances, races, () -> true);
    }

    /** Runs so many races, and further ones until the condition holds. */
    static Result run(Instances instances, int races, BooleanSupplier isEnough)
            throws InterruptedException, ExecutionException {
        return new Race(instances, races).run(isEnough);
    }

    private Result run(BooleanSupplier isEnough) throws InterruptedException, ExecutionException {
        List<Callable<Browser>> users = new ArrayList<>();
        for (int i = 0; i < USERS_AT_ONCE; i++) {
            String name = "bystander" + i;
            users.add(() -> {
                Browser bystander = Browser.of(name, instances.url(0));
                while (racesToBegin.getAndDecrement() > 0 || !isEnough.getAsBoolean()) {
                    Eventually.await("a logout that overlaps a request")
                            .pollInSameThread()
                            .dontCatchUncaughtExceptions()
                            .until(() -> round(rounds.getAndIncrement(), bystander));
                    races.incrementAndGet();
                }
                return bystander;
            });
        }
        try {
            for (Future<Browser> bystander : threads.invokeAll(users)) {
                expectLogin(bystander.get(), instances.url(1));
            }
        } finally {
            threads.shutdownNow();
        }
        return new Result(
                races.get(),
                returned.get(),
                broken.get(),
                loggedOut.get(),
                tabPairs.get(),
                lostAttributes.get(),
                failedSlowRequests.get());
    }

    /** Returns whether the round was a race. */
    private boolean round(int round, Browser bystander) throws Exception {
        URI one = instances.url(round);
        URI other = instances.url(round + 1);
        Browser user = Browser.of("user" + round, one);
        useTwoTabs(user, one, other);

        Browser stolen = user.copy();
        Browser tab = user.copy();
        Future<Answer> slow = threads.submit(() -> tab.post(one, slow("late", round, SLOW_MILLIS)));
        Thread.sleep(new SplittableRandom(round).nextInt(SLOW_MILLIS));
        boolean wasPending = !slow.isDone();
        Answer logout = insist(() -> user.copy().post(other, "/logout"), bystander);
        if (logout.status() >= 400 && !logout.isFailure()) {
            throw new AssertionError("a logout was refused: " + logout);
        }
        boolean isRace = slow.get().status() != 401 && wasPending;
        if (isRace && slow.get().isFailure()) {
            failedSlowRequests.incrementAndGet();
        }

        List<Answer> after = List.of(
                insist(() -> stolen.get(one, "/me"), bystander), insist(() -> tab.get(other, "/me"), bystander));
        if (!logout.isFailure() && after.stream().anyMatch(answer -> answer.status() == 200)) {
            returned.incrementAndGet();
        } else if (after.stream().anyMatch(answer -> answer.status() != 401)) {
            broken.incrementAndGet();
        }

        served(() -> bystander.post(one, slow("round", round, 0)));
        expectLogin(bystander, other);
        return isRace;
    }

    private void useTwoTabs(Browser user, URI one, URI other) throws InterruptedException, ExecutionException {
        Future<Answer> left = threads.submit(() -> user.post(one, slow("left", 1, SLOW_MILLIS)));
        Answer right = user.post(other, slow("right", 2, SLOW_MILLIS));
        List<Integer> statuses = List.of(left.get().status(), right.status());
        Answer attributes = served(() -> user.get(one, "/attributes"));
        if (statuses.contains(401) || attributes.status() == 401) {
            loggedOut.incrementAndGet();
        } else if (statuses.equals(List.of(200, 200))) {
            tabPairs.incrementAndGet();
            if (!attributes.body().contains("\"left\"") || !attributes.body().contains("\"right\"")) {
                lostAttributes.incrementAndGet();
            }
        }
    }

    /** Repeats a request that fails. Returns a failure only if it persists while the store serves another session. */
    private Answer insist(Callable<Answer> request, Browser bystander) throws Exception {
        Answer answer = request.call();
        for (int failures = 1; answer.isFailure() && failures < FAILURES_OF_A_BROKEN_SESSION; failures++) {
            expectLogin(bystander, instances.url(failures));
            answer = request.call();
        }
        return answer;
    }

    private void expectLogin(Browser browser, URI instance) {
        if (served(() -> browser.get(instance, "/me")).status() != 200) {
            loggedOut.incrementAndGet();
        }
    }

    private static String slow(String name, int value, int millis) {
        return "/slow?name=" + name + "&value=" + value + "&millis=" + millis;
    }
}
