package dev.stator.e2e.k8s;

import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that no eviction takes a second owner from a partition, by the events of the pods in their order. It shares no
 * code with the operator's decision. An evicted pod and a removed disk are absent at once. A sudden fault counts after
 * the time by which the budget may lag (docs/operate/DRAINS.md). From then on, the budget must exempt no other owner.
 *
 * <p>Kubernetes evicts a pending pod whatever the budget says. Such a pod is absent already, so its eviction is not
 * checked, even if its kubelet still starts it.
 *
 * <p>The checks have their own thread, so that they do not delay the times of later events. It reads the ring and the
 * budget with pauses of a second, and judges an eviction by the last ring that it began to read before.
 */
final class EvictionWatch implements ResourceEventHandler<Pod>, AutoCloseable {
    private enum Cause {
        EVICTED(0),
        UNREADY(10),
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
    private final Supplier<Set<String>> exemptPods;
    private final Map<Cause, Long> lagSecondsMax = new ConcurrentSkipListMap<>();
    private final Map<String, Absence> down = new HashMap<>();
    private final Set<String> evicted = new HashSet<>(); // UIDs
    private final List<CompletableFuture<Void>> checks = new CopyOnWriteArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService checker = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> samples;
    private List<Absence> silent = List.of();
    private CoOwners coOwners; // of the checker's thread

    EvictionWatch(Supplier<RingState> ring, Supplier<Set<String>> exemptPods) {
        this.ring = ring;
        this.exemptPods = exemptPods;
        this.coOwners = new CoOwners(ring.get());
        this.samples = checker.scheduleWithFixedDelay(this::sample, 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public void onAdd(Pod pod) {
        onUpdate(pod, pod);
    }

    @Override
    public synchronized void onUpdate(Pod before, Pod pod) {
        String node = SimulatedPods.name(pod);
        Instant now = Instant.now();
        boolean isNewEviction = isEvicted(pod) && evicted.add(pod.getMetadata().getUid());
        if (isNewEviction && pod.getStatus().getPodIP() != null) {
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

    private void check(String node, Instant time, List<Absence> absences) {
        Set<String> others = coOwners.of(node);
        Stream.concat(
                        coOwners.lostDisksOf(node).stream().map(other -> "the lost disk of " + other),
                        absences.stream()
                                .filter(absence -> others.contains(absence.node()) && absence.countsAt(time))
                                .map(absence -> absence.describe(time)))
                .forEach(missing -> violate("%s was evicted at %s without %s, by ring %s"
                        .formatted(node, time, missing, coOwners.ring().epoch())));
    }

    /** Follows the ring, and notes absences beside which the budget exempts another owner. */
    private void sample() {
        RingState recorded = ring.get();
        if (!coOwners.ring().epoch().equals(recorded.epoch())) {
            coOwners = new CoOwners(recorded);
        }
        Set<String> exempt = exemptPods.get();
        Instant now = Instant.now();
        List<Absence> ignored = absences().stream()
                .filter(absence -> coOwners.of(absence.node()).stream().anyMatch(exempt::contains))
                .toList();
        ignored.forEach(absence -> lagSecondsMax.merge(
                absence.cause(), Duration.between(absence.since(), now).toSeconds(), Math::max));
        ignored.stream()
                .filter(absence -> absence.countsAt(now))
                .findFirst()
                .ifPresent(absence -> violate("the budget lags at " + now + ": " + absence.describe(now)));
    }

    private void violate(String violation) {
        System.out.println(violation);
        violations.add(violation);
    }

    /** Returns the longest lag of the budget that a sample has shown, in seconds and by cause. */
    String lags() {
        return lagSecondsMax.toString();
    }

    /** Returns the number of evictions that are checked. */
    int evictions() {
        return checks.size();
    }

    /** Waits for the checks of all evictions so far. */
    List<String> violations() throws ExecutionException, InterruptedException {
        if (samples.isDone()) {
            samples.get(); // only an exception ends them
        }
        checks.forEach(CompletableFuture::join);
        return List.copyOf(violations);
    }

    @Override
    public void close() {
        checker.shutdownNow();
    }
}
