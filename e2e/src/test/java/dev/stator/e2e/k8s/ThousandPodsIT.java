package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.desired.Names;
import dev.stator.operator.plan.model.Members;
import dev.stator.ring.RingState;
import dev.stator.testkit.Eventually;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the operator of the chart and a real control plane with a thousand simulated pods on a hundred hosts.
 * {@code -Dscale.pods=30,60} chooses other sizes: it measures a pass at each, and takes the last through all steps.
 */
@Tag("long")
@Tag("alone")
@OnKubernetes
@Isolated
class ThousandPodsIT {
    private static final List<Integer> SIZES = Stream.of(
                    System.getProperty("scale.pods", "100,300,1000").split(",", -1))
            .map(Integer::valueOf)
            .toList();

    /** A store of ten times the pods may cost twelve times as much. */
    private static final double ABOVE_LINEAR = 1.2;

    private static final Duration REACTION_MAX = Duration.ofSeconds(10);
    private static final int PASSES = 8;

    /**
     * @param time from a change of the small store until its status follows
     * @param meanRead of the test's own reads meanwhile, which tell a slow API server from a slow operator
     */
    private record Reaction(Duration time, Duration meanRead) {}

    private final Random random = new Random(1);
    private final ScheduledExecutorService background = Executors.newScheduledThreadPool(3);
    private final List<Future<?>> repeated = new ArrayList<>();
    private final List<Reaction> reactions = new CopyOnWriteArrayList<>();
    private final AtomicLong workingSetBytesMax = new AtomicLong();
    private final List<AutoCloseable> opened = new ArrayList<>();

    private Installation installed;
    private KubernetesClient client;
    private SimulatedHosts hosts;

    /** The cluster is one of its own, since the test changes its routes. */
    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        installed = closedLater(Installation.open(K3sMachine.start()));
        Config config = Config.fromKubeconfig(installed.machine().kubeConfig());
        config.setRequestRetryBackoffLimit(0); // a refused eviction has status 429
        config.setRequestTimeout(60_000);
        client = closedLater(new KubernetesClientBuilder().withConfig(config).build());
        hosts = closedLater(new SimulatedHosts(installed.machine(), client, directory));
    }

    private <T extends AutoCloseable> T closedLater(T resource) {
        opened.add(0, resource);
        return resource;
    }

    @AfterEach
    void close() throws Exception {
        background.shutdownNow();
        for (AutoCloseable resource : opened) {
            resource.close();
        }
    }

    @Test
    void operatorRunsALargeStoreBesideASmallOne() throws Exception {
        List<OperatorCost> costs = new ArrayList<>();
        for (int size : SIZES.subList(0, SIZES.size() - 1)) {
            SimulatedStore smaller = create(size);
            costs.add(measurePass(smaller, size));
            smaller.delete();
        }
        int size = SIZES.getLast();
        SimulatedStore store = create(size);
        costs.add(measurePass(store, size));
        EvictionWatch evictions = closedLater(new EvictionWatch(store::ring, store::exemptPods));
        store.pods().informer().addEventHandler(evictions);
        watchSmallStore();
        disturb(store);

        grow(store, size + size / 10);
        restart(store);
        drainZone(store);
        loseHost(store);
        silenceZone(store, evictions);
        assertThat(repeated).noneMatch(Future::isDone);
        repeated.forEach(task -> task.cancel(false));
        killOperator(store);

        Reaction slowest = Collections.max(reactions, Comparator.comparing(Reaction::time));
        System.out.printf(
                "measured: %d evictions, the operator used up to %d MiB%n",
                evictions.evictions(), workingSetBytesMax.get() >> 20);
        System.out.printf(
                "measured: the small store reacted within %d ms, while a read of the API server took %d ms%n",
                slowest.time().toMillis(), slowest.meanRead().toMillis());
        System.out.println("measured: the longest lags of the budget in seconds are " + evictions.lags());
        assertThat(evictions.violations()).isEmpty();
        assertThat(evictions.evictions()).isGreaterThan(size);
        assertThat(slowest.time())
                .as("the slowest reaction, during which the API server took %s for a read", slowest.meanRead())
                .isLessThan(REACTION_MAX);
        assertThat(store.is("SizeSupported")).isEqualTo(size + size / 10 <= 1_000);
        assertLinear(costs.get(0), costs.getLast(), ABOVE_LINEAR * size / SIZES.get(0));
    }

    private SimulatedStore create(int size) throws IOException {
        SimulatedStore store = closedLater(new SimulatedStore(installed.machine(), client, hosts, size));
        store.await("created", () -> isOperatorUp() && store.is("Ready") && store.is("EvictionAllowed"));
        return store;
    }

    /** An operator exits if it runs out of memory, or cannot renew its Lease, and kubelet starts it again. */
    private boolean isOperatorUp() {
        for (JsonNode pod : installed.operatorPods()) {
            JsonNode container = pod.at("/status/containerStatuses/0");
            assertThat(container.path("restartCount").asInt())
                    .as(() -> "restarts of the operator: " + container.path("lastState") + "\n"
                            + installed
                                    .operator()
                                    .attempt("logs", "deployment/stator-operator", "--previous", "--tail=60")
                                    .out())
                    .isZero();
        }
        return true;
    }

    private OperatorCost measurePass(SimulatedStore store, int size) throws InterruptedException {
        runPasses(store, size); // the JVM compiles
        OperatorCost before = OperatorCost.now(installed, client);
        long pages = store.pods().pagesServed();
        runPasses(store, size);
        double passes = (double) (store.pods().pagesServed() - pages) / size;
        OperatorCost cost = OperatorCost.now(installed, client).perPass(before, passes);
        System.out.printf(
                "measured: a pass at %d pods takes %s; the operator uses %d MiB%n",
                size, cost, OperatorCost.workingSetBytes(installed) >> 20);
        return cost;
    }

    /** A changed annotation begins a pass, which asks each node once. */
    private static void runPasses(SimulatedStore store, int size) throws InterruptedException {
        for (int pass = 0; pass < PASSES; pass++) {
            long pages = store.pods().pagesServed();
            store.annotate("pass", System.nanoTime());
            Eventually.inKubernetes("a pass").until(() -> store.pods().pagesServed() >= pages + size);
        }
        Thread.sleep(5_000); // the last pass ends
    }

    private static void assertLinear(OperatorCost small, OperatorCost large, double factorMax) {
        assertThat(large.cpuSeconds() / small.cpuSeconds()).as("CPU").isLessThanOrEqualTo(factorMax);
        assertThat(large.allocatedBytes() / small.allocatedBytes()).as("memory").isLessThanOrEqualTo(factorMax);
        assertThat(large.networkBytes() / small.networkBytes()).as("bytes").isLessThanOrEqualTo(factorMax);
        assertThat(large.requests() / small.requests()).as("requests").isLessThanOrEqualTo(factorMax);
    }

    /**
     * Changes a store of three real pods again and again, and measures the time until its status follows. It does not
     * read with {@code kubectl}, since the start of that process would count too.
     */
    private void watchSmallStore() {
        installed.smallStore();
        Resource<GenericKubernetesResource> small = SimulatedStore.resource(client, "small");
        repeat(10, () -> {
            String change = "{\"spec\": {\"rebalance\": {\"targetP99Millis\": %d}}}"
                    .formatted(51 + small.get().getMetadata().getGeneration());
            long generation = small.patch(PatchContext.of(PatchType.JSON_MERGE), change)
                    .getMetadata()
                    .getGeneration();
            reactions.add(awaitStatus(small, generation));
            workingSetBytesMax.accumulateAndGet(OperatorCost.workingSetBytes(installed), Math::max);
        });
    }

    private static Reaction awaitStatus(Resource<GenericKubernetesResource> store, long generation) {
        LongSummaryStatistics readNanos = new LongSummaryStatistics();
        long begun = System.nanoTime();
        Eventually.inKubernetes("a new status of the small store").until(() -> {
            long asked = System.nanoTime();
            Number observed = store.get().get("status", "observedGeneration");
            readNanos.accept(System.nanoTime() - asked);
            return observed.longValue() >= generation;
        });
        return new Reaction(
                Duration.ofNanos(System.nanoTime() - begun), Duration.ofNanos((long) readNanos.getAverage()));
    }

    /** From now on some pod is always down, and others are evicted at random if the budget allows it. */
    private void disturb(SimulatedStore store) {
        repeat(25, () -> {
            String node = SimulatedPods.name(anyPod(store));
            store.pods().fail(node);
            var _ = background.schedule(() -> store.pods().recover(node), 30, TimeUnit.SECONDS);
        });
        repeat(10, () -> store.evict(anyPod(store)));
    }

    private Pod anyPod(SimulatedStore store) {
        List<Pod> pods = store.pods().all();
        return pods.get(random.nextInt(pods.size()));
    }

    private void repeat(int seconds, Runnable task) {
        repeated.add(background.scheduleWithFixedDelay(task, 0, seconds, TimeUnit.SECONDS));
    }

    private void grow(SimulatedStore store, int size) {
        store.scale(size);
        store.await(
                "grown by a tenth", () -> isOperatorUp() && store.is("RingStable") && hasMembers(store.ring(), size));
    }

    private static boolean hasMembers(RingState ring, int size) {
        return Members.present(ring).size() == size
                && Members.beingReplaced(ring).isEmpty()
                && Members.moving(ring).isEmpty();
    }

    private void restart(SimulatedStore store) {
        Set<String> old = uids(store, pod -> true);
        store.annotate(KeyValueStore.RESTART, "1");
        store.await(
                "restarted",
                () -> isOperatorUp() && uids(store, pod -> true).stream().noneMatch(old::contains));
    }

    private void drainZone(SimulatedStore store) {
        hosts.cordon("a", true);
        store.await("a zone drained", () -> {
            List<Pod> left = pods(store, pod -> isIn(pod, "a"));
            left.stream()
                    .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                    .forEach(store::evict);
            return isOperatorUp() && left.isEmpty();
        });
        store.await(
                "the drain is in the status",
                () -> store.condition("EvictionAllowed").path("reason").asText().equals("PodNotReady"));
        hosts.cordon("a", false);
        store.await(
                "the zone is back",
                () -> isOperatorUp()
                        && pods(store, pod -> !SimulatedPods.isReady(pod)).size() < 5);
    }

    private void loseHost(SimulatedStore store) {
        int size = Members.present(store.ring()).size();
        String host = pods(store, pod -> isIn(pod, "b")).get(0).getSpec().getNodeName();
        List<Pod> lost = pods(store, pod -> host.equals(pod.getSpec().getNodeName()));
        lost.forEach(pod -> store.pods().fail(SimulatedPods.name(pod)));
        client.nodes().withName(host).delete();
        store.await(
                "the pods of a lost host are gone",
                () -> uids(store, pod -> host.equals(pod.getSpec().getNodeName()))
                        .isEmpty());
        lost.forEach(pod -> store.pods().recover(SimulatedPods.name(pod)));
        store.await(
                "their " + lost.size() + " disks replaced",
                () -> isOperatorUp()
                        && store.ring().removed().size() == lost.size()
                        && store.is("RingStable")
                        && hasMembers(store.ring(), size));
    }

    private void silenceZone(SimulatedStore store, EvictionWatch evictions) throws InterruptedException {
        hosts.silence("c", true);
        evictions.silent(pods(store, pod -> isIn(pod, "c")).stream()
                .map(SimulatedPods::name)
                .toList());
        store.await(
                "a silent zone taken out of the Service",
                () -> isOperatorUp()
                        && pods(store, pod -> isIn(pod, "c") && SimulatedPods.isReady(pod) && isInService(pod))
                                .isEmpty());
        Thread.sleep(60_000); // the small store reacts meanwhile
        evictions.silent(List.of());
        hosts.silence("c", false);
        store.await(
                "the zone is in the Service again",
                () -> isOperatorUp() && pods(store, pod -> !isInService(pod)).isEmpty());
    }

    private static boolean isInService(Pod pod) {
        return !"false".equals(pod.getMetadata().getLabels().get(Names.IN_SERVICE));
    }

    /** The operator dies in the middle of a change, and the next one ends it. */
    private void killOperator(SimulatedStore store) {
        int size = Members.present(store.ring()).size() + 3;
        store.pods().holdCopies(true);
        store.scale(size);
        store.await(
                "a further move begun",
                () -> isOperatorUp() && !Members.moving(store.ring()).isEmpty());
        installed.operator().run("delete", "pods", "--all", "--force", "--grace-period=0");
        assertThat(Members.moving(store.ring())).isNotEmpty();
        store.pods().holdCopies(false);
        store.await(
                "whole under the next operator",
                () -> isOperatorUp()
                        && store.is("Ready")
                        && store.is("EvictionAllowed")
                        && hasMembers(store.ring(), size));
    }

    private static boolean isIn(Pod pod, String zone) {
        String host = pod.getSpec().getNodeName();
        return host != null && SimulatedHosts.zoneOf(host).equals(zone);
    }

    private static List<Pod> pods(SimulatedStore store, Predicate<Pod> isWanted) {
        return store.pods().all().stream().filter(isWanted).toList();
    }

    private static Set<String> uids(SimulatedStore store, Predicate<Pod> isWanted) {
        return pods(store, isWanted).stream()
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
    }
}
