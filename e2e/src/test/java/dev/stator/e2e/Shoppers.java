package dev.stator.e2e;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Changes one cart by patches over {@link PlainHttp}, and checks each get against the acknowledged patches. In each
 * round a shopper adds an item with a new name, removes its oldest item, and gets the cart. A patch is retried at the
 * next node under the same write ID until it is acknowledged.
 */
final class Shoppers implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ITEMS_PER_SHOPPER = 8;
    private static final long RETRY_MILLIS = 20;

    /** An event concerns one item, or all items if its item is empty. */
    private record Event(long millis, String item, String text) {}

    private final Cluster cluster;
    private final PlainHttp http;
    private final int nodes;
    private final String key;
    private final long begunNanos = System.nanoTime();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> shoppers = new ArrayList<>();

    /** Holds an item from the acknowledgement of its addition until the first attempt of its removal. */
    private final Set<String> kept = ConcurrentHashMap.newKeySet();

    /** Gives each acknowledged removal its place in the order of all of them. */
    private final Map<String, Integer> removed = new ConcurrentHashMap<>();

    private final AtomicInteger removals = new AtomicInteger();
    private final AtomicInteger rounds = new AtomicInteger();
    private final AtomicInteger retriedPatches = new AtomicInteger();
    private final Queue<Event> events = new ConcurrentLinkedQueue<>();
    private final Set<String> wrongItems = ConcurrentHashMap.newKeySet();
    private volatile boolean isStopped;

    Shoppers(Cluster cluster, String key) throws IOException {
        this.cluster = cluster;
        this.http = new PlainHttp(cluster);
        this.nodes = cluster.nodes().size();
        this.key = key;
    }

    void start(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            int shopper = i;
            PlainHttp own = new PlainHttp(cluster);
            shoppers.add(threads.submit(() -> {
                shop(shopper, own);
                return null;
            }));
        }
    }

    /** Waits for so many further rounds, or until a shopper has failed. */
    void awaitRounds(int count) {
        int enough = rounds.get() + count;
        Eventually.await("rounds of the shoppers")
                .until(() -> rounds.get() >= enough || shoppers.stream().anyMatch(Future::isDone));
    }

    /** Adds an event to the history of all items. */
    void note(String text) {
        note("", text);
    }

    /** Lets each shopper finish its round, and throws the failure of a shopper. */
    void stop() throws InterruptedException, ExecutionException {
        isStopped = true;
        for (Future<?> shopper : shoppers) {
            shopper.get();
        }
    }

    void checkCartAt(int node) {
        Eventually.await("the cart at node " + node).until(() -> checkCart(http, node));
    }

    /** Returns the history of each item that was lost or has returned. */
    List<String> violations() {
        return wrongItems.stream().sorted().map(this::historyOf).toList();
    }

    int retriedPatches() {
        return retriedPatches.get();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private void shop(int shopper, PlainHttp own) throws IOException, InterruptedException {
        Deque<String> items = new ArrayDeque<>();
        for (int round = 0; !isStopped; round++) {
            String item = "item-" + shopper + "-" + round;
            patch(own, shopper + round, item, "1");
            kept.add(item);
            items.add(item);
            if (items.size() > ITEMS_PER_SHOPPER) {
                String oldest = items.remove();
                kept.remove(oldest);
                patch(own, shopper + round + 1, oldest, "null");
                removed.put(oldest, removals.incrementAndGet());
            }
            checkCart(own, (shopper + round + 2) % nodes);
            rounds.incrementAndGet();
        }
    }

    private void patch(PlainHttp own, int firstNode, String item, String value) throws InterruptedException {
        String body = "{\"" + item + "\":" + value + "}";
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Eventually.GUARD_SECONDS);
        for (int attempt = 0; ; attempt++) {
            int node = (firstNode + attempt) % nodes;
            long sent = millis();
            PlainHttp.Answer answer = own.patch(node, key, item + "=" + value, body);
            note(item, "node " + node + " answers " + body + " of " + sent + " ms with " + answer);
            if (answer.status() == 204) {
                retriedPatches.addAndGet(attempt > 0 ? 1 : 0);
                return;
            }
            if (!answer.asksForRetry() || System.nanoTime() - end > 0) {
                throw new AssertionError("a patch is not acknowledged: " + historyOf(item));
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }

    /** Returns whether the node has answered. Patches that overlap the get may or may not show in it. */
    private boolean checkCart(PlainHttp own, int node) throws IOException, InterruptedException {
        Set<String> keptBefore = new HashSet<>(kept);
        int removalsBefore = removals.get();
        PlainHttp.Answer answer = own.get(node, key);
        if (answer.asksForRetry()) {
            return false;
        }
        if (answer.status() != 200) {
            throw new AssertionError("node " + node + " answers a get with " + answer);
        }
        Set<String> cart = new HashSet<>();
        JSON.readTree(answer.body()).fieldNames().forEachRemaining(cart::add);
        for (String item : keptBefore) {
            if (!cart.contains(item) && kept.contains(item) && wrongItems.add(item)) {
                note(item, "a get at node " + node + " lacks the item");
            }
        }
        for (String item : cart) {
            if (removed.getOrDefault(item, Integer.MAX_VALUE) <= removalsBefore && wrongItems.add(item)) {
                note(item, "a get at node " + node + " has the removed item");
            }
        }
        return true;
    }

    private void note(String item, String text) {
        events.add(new Event(millis(), item, text));
    }

    private long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNanos);
    }

    private String historyOf(String item) {
        StringBuilder history = new StringBuilder("\n" + item);
        events.stream()
                .filter(event -> event.item().isEmpty() || event.item().equals(item))
                .forEach(event -> history.append("\n  " + event.millis() + " ms: " + event.text()));
        return history.toString();
    }
}
