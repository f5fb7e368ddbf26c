package dev.stator.e2e.k8s;

import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no eviction takes a second owner from a partition, by the events of the pods in their order. It shares no
 * code with the operator's decision. An evicted pod and a removed disk are absent at once. A sudden fault counts after
 * the time by which the budget may lag (docs/DRAINS.md).
 *
 * <p>Reading a ring takes seconds. It has its own thread, so that it does not delay the times of later events.
 */
final class EvictionWatch implements ResourceEventHandler<Pod>, AutoCloseable {
    private enum Cause {
        EVICTED(0),
        UNREADY(20),
        SILENT(40);

        private final Duration lagMax;

        Cause(int lagSeconds) {
            lagMax = Duration.ofSeconds(lagSeconds);
        }
    }

    private record Absence(String node, Cause cause, Instant since) {
        boolean countsAt(Instant time) {
            return cause == Cause.EVICTED || since.plus(cause.lagMax).isBefore(time);
        }

        String describe(Instant time) {
            return "%s, %s for %d s"
                    .formatted(node, cause, Duration.between(since, time).toSeconds());
        }
    }

    private final Supplier<RingState> ring;
    private final Map<String, Absence> down = new HashMap<>();
    private final Set<String> evicted = new HashSet<>(); // UIDs
    private final List<CompletableFuture<Void>> checks = new CopyOnWriteArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final ExecutorService checker = Executors.newSingleThreadExecutor();
    private List<Absence> silent = List.of();
    private @Nullable CoOwners coOwners; // of the checker's thread

    EvictionWatch(Supplier<RingState> ring) {
        this.ring = ring;
    }

    @Override
    public void onAdd(Pod pod) {
        onUpdate(pod, pod);
    }

    @Override
    public synchronized void onUpdate(Pod before, Pod pod) {
        String node = SimulatedPods.name(pod);
        Instant now = Instant.now();
        if (isEvicted(pod)
                && pod.getStatus().getPodIP() != null
                && evicted.add(pod.getMetadata().getUid())) {
            List<Absence> absences = absences();
            checks.add(CompletableFuture.runAsync(() -> check(node, now, absences), checker));
            down.put(node, new Absence(node, Cause.EVICTED, now));
        } else if (SimulatedPods.isReady(pod) && !isEvicted(pod)) {
            down.remove(node);
        } else {
            down.putIfAbsent(node, new Absence(node, Cause.UNREADY, now));
        }
    }

    @Override
    public synchronized void onDelete(Pod pod, boolean isStateUnknown) {
        down.computeIfAbsent(SimulatedPods.name(pod), node -> new Absence(node, Cause.UNREADY, Instant.now()));
    }

    private static boolean isEvicted(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(condition -> "EvictionByEvictionAPI".equals(condition.getReason()));
    }

    /** Notes the nodes that are ready, but that nobody reaches from now on. A pass waits for their timeouts. */
    synchronized void silent(Collection<String> nodes) {
        silent = nodes.stream()
                .map(node -> new Absence(node, Cause.SILENT, Instant.now()))
                .toList();
    }

    private synchronized List<Absence> absences() {
        return Stream.concat(down.values().stream(), silent.stream()).toList();
    }

    private CoOwners coOwners() {
        RingState now = ring.get();
        if (coOwners == null || !coOwners.ring().epoch().equals(now.epoch())) {
            coOwners = new CoOwners(now);
        }
        return coOwners;
    }

    private void check(String node, Instant time, List<Absence> absences) {
        CoOwners owners = coOwners();
        Set<String> others = Set.copyOf(owners.of(node));
        Stream.concat(
                        owners.lostDisksOf(node).stream().map(other -> "the lost disk of " + other),
                        absences.stream()
                                .filter(absence -> others.contains(absence.node()) && absence.countsAt(time))
                                .map(absence -> absence.describe(time)))
                .forEach(missing -> {
                    String violation = "%s was evicted at %s without %s, by ring %s of %s"
                            .formatted(node, time, missing, owners.ring().epoch(), Instant.now());
                    System.out.println(violation);
                    violations.add(violation);
                });
    }

    /** Logs an absence that counts while the budget still exempts another owner, whether or not that one is evicted. */
    void logLagOf(Supplier<Set<String>> exemptPods) {
        CompletableFuture.runAsync(() -> logLag(coOwners(), exemptPods.get()), checker)
                .join();
    }

    private void logLag(CoOwners owners, Set<String> exempt) {
        Instant now = Instant.now();
        absences().stream()
                .filter(absence -> absence.countsAt(now))
                .filter(absence -> owners.of(absence.node()).stream().anyMatch(exempt::contains))
                .min(Comparator.comparing(Absence::since))
                .ifPresent(absence -> System.out.println("the budget lags at " + now + ": " + absence.describe(now)));
    }

    synchronized int evictions() {
        return evicted.size();
    }

    /** Waits for the checks of all evictions so far. */
    List<String> violations() {
        checks.forEach(CompletableFuture::join);
        return List.copyOf(violations);
    }

    @Override
    public void close() {
        checker.shutdownNow();
    }
}
