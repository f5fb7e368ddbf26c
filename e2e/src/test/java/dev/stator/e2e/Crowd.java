package dev.stator.e2e;

import dev.stator.client.BlockingClient;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Several {@link ChaosUser users} with a thread each, and the histories of all their keys. */
final class Crowd implements AutoCloseable {
    private static final int USERS = 6;
    private static final int OWN_KEYS = 25;
    private static final int SHARED_KEYS = 8;

    /** The pause between two operations of a user. Without it, the users take all processors of a small machine. */
    private static final int PAUSE_MILLIS = 30;

    private static final int BURST_OPERATIONS = 200;

    private final BlockingClient client;
    private final Map<String, KeyHistory> histories = new TreeMap<>();
    private final List<ChaosUser> users = new ArrayList<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(USERS);
    private final List<Future<?>> running = new ArrayList<>();
    private final AtomicLong withoutPause = new AtomicLong(); // operations
    private volatile boolean isOver;

    Crowd(StatorClient client, SplittableRandom random) {
        this(client, "", random);
    }

    /** @param prefix begins all keys of these users */
    Crowd(StatorClient client, String prefix, SplittableRandom random) {
        this.client = client.blocking();
        List<String> shared = keys(prefix + "shared/", SHARED_KEYS);
        for (int i = 0; i < USERS; i++) {
            List<String> keys = keys(prefix + "user" + i + "/", OWN_KEYS);
            keys.addAll(shared);
            users.add(new ChaosUser("u" + i, keys, histories, random.nextLong()));
        }
    }

    private List<String> keys(String prefix, int count) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add(prefix + i);
            histories.putIfAbsent(prefix + i, new KeyHistory(prefix + i));
        }
        return keys;
    }

    /** Starts all users. They read and write until {@link #stop}. */
    void start(Tally tally) {
        start(tally, 0);
    }

    /** Starts all users as {@link #start} does, but they never pause. */
    void startAtFullPace(Tally tally) {
        start(tally, Long.MAX_VALUE);
    }

    private void start(Tally tally, long operationsWithoutPause) {
        isOver = false;
        withoutPause.set(operationsWithoutPause);
        for (ChaosUser user : users) {
            running.add(threads.submit(() -> {
                while (!isOver) {
                    user.step(client, tally);
                    if (withoutPause.decrementAndGet() < 0) {
                        Thread.sleep(PAUSE_MILLIS);
                    }
                }
                return null;
            }));
        }
    }

    /** Lets the running users go without pauses for a while. Returns early in it, so that a fault meets requests. */
    void beginBurst() {
        withoutPause.set(BURST_OPERATIONS);
        Eventually.await("the first operations of a burst")
                .pollInterval(Duration.ofMillis(5))
                .until(() -> withoutPause.get() < BURST_OPERATIONS - 2 * USERS);
    }

    void stop() throws InterruptedException, ExecutionException, TimeoutException {
        isOver = true;
        awaitAll();
    }

    /** Lets each user put this many values. */
    void put(int count, Tally tally) throws InterruptedException, ExecutionException, TimeoutException {
        for (ChaosUser user : users) {
            running.add(threads.submit(() -> {
                for (int i = 0; i < count; i++) {
                    user.put(client, tally);
                }
                return null;
            }));
        }
        awaitAll();
    }

    private void awaitAll() throws InterruptedException, ExecutionException, TimeoutException {
        for (Future<?> one : running) {
            one.get(Eventually.GUARD_SECONDS, TimeUnit.SECONDS);
        }
        running.clear();
    }

    /** Returns everything that was wrong with answers so far. All users must have stopped. */
    List<String> violations() {
        List<String> violations = new ArrayList<>();
        for (ChaosUser user : users) {
            violations.addAll(user.violations());
        }
        histories.values().forEach(history -> violations.addAll(history.falseRefusals()));
        return violations;
    }

    /** Reads every key at every node of the cluster, as {@link #atLast} does. */
    List<String> atLastEverywhere(Cluster cluster) throws InterruptedException {
        Map<String, StatorClient> clients = new TreeMap<>();
        try {
            for (Cluster.Node node : cluster.nodes()) {
                clients.put(node.name(), cluster.patientClientOf(node));
            }
            return atLast(clients);
        } finally {
            clients.values().forEach(StatorClient::close);
        }
    }

    /**
     * Reads every key at each of these nodes. All faults must be over.
     *
     * @return what is wrong, and where nodes answer differently
     */
    List<String> atLast(Map<String, StatorClient> nodes) throws InterruptedException {
        List<String> violations = new ArrayList<>();
        for (Map.Entry<String, KeyHistory> key : histories.entrySet()) {
            Map<String, String> answers = new TreeMap<>();
            for (Map.Entry<String, StatorClient> node : nodes.entrySet()) {
                ReadResult result = node.getValue().blocking().get(Key.of(key.getKey()));
                if (result instanceof ReadResult.Failed) {
                    violations.add(key.getKey() + " at " + node.getKey() + ": " + result);
                } else {
                    var values = ChaosUser.values(result);
                    answers.put(node.getKey(), values.toString());
                    violations.addAll(key.getValue().wrong(values, System.nanoTime(), true));
                }
            }
            if (answers.values().stream().distinct().count() > 1) {
                violations.add(key.getKey() + ": nodes differ: " + answers);
            }
        }
        return violations;
    }

    @Override
    public void close() {
        isOver = true;
        threads.shutdownNow();
    }
}
