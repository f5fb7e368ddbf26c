package dev.stator.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeHosts;
import dev.stator.operator.fake.FakeOperator;
import dev.stator.operator.fake.Webhook;
import dev.stator.operator.reconcile.EvictionChecker.HintedWrite;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Plays seeded drains, faults and changes against a store, while {@link EvictionChecker} watches. In half of the
 * stories a webhook changes all objects. A refused edit must delete nothing, and a pass at rest must write nothing.
 */
final class DrainStory {
    private static final int STEPS = 60;
    private static final int PASSES_MAX = 100;
    private static final Webhook POLICY = Webhook.forbidding("refused");
    private static final List<List<Integer>> QUORUMS =
            List.of(List.of(3, 2, 2), List.of(3, 1, 1), List.of(3, 2, 2), List.of(3, 1, 3), List.of(5, 3, 3));

    private final FakeCluster cluster;
    private final SplittableRandom random;
    private final List<Integer> quorum;
    private final FakeHosts.Volumes volumes;
    private final EvictionChecker checker;
    private final List<String> log = new ArrayList<>();
    private final List<String> draining = new ArrayList<>();
    private final Set<String> hintHolders = new HashSet<>(); // that have not served at the end of the faults
    private final Set<String> down = new TreeSet<>();
    private final int morePods;
    private final Webhook mutations;
    private final Webhook webhook;
    private int hostsMade;
    private int replicas;
    private int gibibytes = 10;
    private boolean isWebhookDown;

    /** @param morePods than the few of a small store */
    private DrainStory(FakeCluster cluster, int seed, int morePods) {
        this.morePods = morePods;
        this.cluster = cluster;
        this.random = new SplittableRandom(seed);
        this.quorum = QUORUMS.get(seed % QUORUMS.size());
        this.volumes = random.nextInt(3) == 0 ? FakeHosts.Volumes.ZONAL : FakeHosts.Volumes.LOCAL;
        int zones = pick(List.of(1, quorum.get(0), quorum.get(0)));
        this.mutations = random.nextBoolean() ? Webhook.mutating() : Webhook.NONE;
        this.webhook = mutations.and(POLICY);
        cluster.admitBy(webhook);
        cluster.forbidGrowth();
        cluster.hosts().use(volumes);
        for (int host = quorum.get(0) + random.nextInt(3); host > 0; host--) {
            addHost((char) ('a' + host % zones));
        }
        scale();
        cluster.rest();
        checker = new EvictionChecker(cluster);
        if (morePods > 0) {
            restart();
        }
    }

    /** Plays a story in a cluster of its own. */
    static void play(int seed, int morePods) {
        try (FakeCluster cluster = new FakeCluster()) {
            new DrainStory(cluster, seed, morePods).play();
        }
    }

    private void play() {
        for (int step = 0; step < STEPS; step++) {
            act();
            cluster.settle();
            assertThat(checker.violations()).as(this::toString).isEmpty();
        }
        endFaults();
        finishOneDrain();
        drain();
        finishOneDrain();

        assertThat(checker.violations()).as(this::toString).isEmpty();
        assertThat(cluster.events()).as(this::toString).doesNotContain("Warning DataLost");
        assertThat(cluster.writesOfAPass()).as(this::toString).isEmpty();
    }

    private void act() {
        switch (random.nextInt(30)) {
            case 0, 1 -> drain();
            case 2 -> stopHost();
            case 3 -> disturbNode();
            case 4 -> loseDisk();
            case 5 -> writeWithHint();
            case 6 -> pick(List.<Runnable>of(this::scale, this::restart)).run();
            case 7, 8 -> endFaults();
            case 9, 10, 11 -> continueDrains();
            case 12, 13, 14 -> evictAnyPod();
            case 15, 16, 17 -> passBesideEvictions();
            case 18 -> passUntilCrash();
            case 19, 20 -> passBesideFailure();
            case 21 -> passUntilRefusal();
            case 22 -> stopWebhook();
            case 23 -> resize();
            case 24 -> editWithRefusedLabel();
            default -> wholePass(cluster.operator());
        }
    }

    private void drain() {
        String host = pick(cluster.hosts().names());
        if (!draining.contains(host)) {
            log.add("cordon " + host);
            draining.add(host);
            cluster.hosts().cordon(host, true);
        }
    }

    /** An empty host returns, or is replaced by another one with new disks. */
    private void continueDrains() {
        for (String host : List.copyOf(draining)) {
            cluster.hosts().podsOn(host).forEach(this::evict);
            if (cluster.hosts().podsOn(host).isEmpty() && !down.contains(host)) {
                draining.remove(host);
                if (random.nextBoolean() && !holdsLastCopies()) {
                    replace(host);
                } else {
                    log.add("uncordon " + host);
                    cluster.hosts().cordon(host, false);
                }
            }
        }
    }

    /** Pods of a host that was down were evicted by no budget, and a person must not destroy all their disks. */
    private boolean holdsLastCopies() {
        Set<DiskId> absent = checker.absent(checker.ring(), true);
        return checker.ring().placements().stream().map(Placement::owners).anyMatch(absent::containsAll);
    }

    private void replace(String host) {
        log.add("replace " + host);
        cluster.hosts().delete(host);
        addHost(host.charAt(0));
    }

    private void addHost(char zone) {
        cluster.hosts().add(zone + String.valueOf(++hostsMade));
    }

    private void evictAnyPod() {
        evict(pick(random.nextBoolean() || cluster.evictable().isEmpty() ? cluster.pods() : cluster.evictable()));
    }

    private void evict(String pod) {
        if (cluster.evict(pod)) {
            log.add("evicted " + pod);
        }
    }

    private void stopHost() {
        String host = pick(cluster.hosts().names());
        log.add("stop " + host);
        down.add(host);
        checker.unseen.addAll(cluster.hosts().podsOn(host));
        cluster.hosts().power(host, false);
    }

    private void disturbNode() {
        pickServing().ifPresent(node -> {
            checker.unseen.add(node);
            int kind = random.nextInt(3);
            log.add(List.of("cut off ", "silence ", "break ").get(kind) + node);
            switch (kind) {
                case 0 -> cluster.nodes().isCutOff(node);
                case 1 -> cluster.nodes().isSilent(node);
                default -> cluster.nodes().breaks(node);
            }
            if (kind < 2) {
                checker.unreachable.add(node);
            }
        });
    }

    private void loseDisk() {
        Set<DiskId> absent = checker.absent(checker.ring(), true);
        if (checker.ring().placements().stream()
                .flatMap(each -> each.writers().stream())
                .noneMatch(absent::contains)) {
            pickServing().ifPresent(node -> {
                log.add("wipe " + node);
                checker.unseen.add(node);
                cluster.nodes().diskOf(node).ifPresent(checker.wiped::add);
                cluster.replaceDisk(node);
            });
        }
    }

    /** The operator hears of the hint, since it could not know of one whose node has stopped at once. */
    private void writeWithHint() {
        pickServing().filter(node -> !isWebhookDown).ifPresent(node -> {
            DiskId holder = cluster.nodes().diskOf(node).orElseThrow();
            Set<DiskId> disks = new HashSet<>(List.of(holder));
            int partition = random.nextInt(checker.ring().partitions());
            checker.ring().placement(partition).owners().stream()
                    .filter(owner -> !owner.equals(holder))
                    .limit(quorum.get(2) - 1L)
                    .forEach(disks::add);
            log.add("hint on " + node);
            cluster.nodes().holdsNeededHints(holder, true);
            hintHolders.add(node);
            wholePass(cluster.operator());
            checker.hinted.add(new HintedWrite(holder, partition, disks));
        });
    }

    private Optional<String> pickServing() {
        List<String> serving = cluster.all(Pod.class).stream()
                .filter(FakeCluster::isReady)
                .map(pod -> pod.getMetadata().getName())
                .filter(node -> !checker.unreachable.contains(node))
                .toList();
        return serving.isEmpty() ? Optional.empty() : Optional.of(pick(serving));
    }

    private void scale() {
        replicas = morePods + quorum.get(0) + random.nextInt(5);
        log.add("scale to " + replicas);
        apply();
    }

    private void resize() {
        log.add("resize");
        gibibytes += 10;
        apply();
        wholePass(cluster.operator());
    }

    /**
     * A policy refuses a label in pods, in the template of pods, or in the template of claims, which only a new
     * StatefulSet has. The edit is then reverted, except for its size.
     */
    private void editWithRefusedLabel() {
        if (isWebhookDown) {
            return;
        }
        boolean resizes = random.nextBoolean();
        gibibytes += resizes ? 10 : 0;
        if (resizes && log.size() % 2 == 0) {
            log.add("resize with a refused label of claims");
            cluster.admitBy(webhook.and(Webhook.forbidding("tier").on("StatefulSet")));
            apply(", metadata: {labels: {tier: fast}}", "");
        } else {
            log.add(resizes ? "resize with a refused label of pods" : "refused label of pods");
            cluster.admitBy(resizes ? webhook : mutations.and(POLICY.on("Pod")));
            apply("", ", template: {metadata: {labels: {refused: 'yes'}}}");
        }
        List<String> deletions = new ArrayList<>();
        for (int pass = 0; pass < 3; pass++) {
            pass(cluster, cluster.operator((operator, request, write) -> {
                String path = request.uri().getPath();
                boolean isDeletion = request.method().equals("DELETE") || path.endsWith("/eviction");
                if (isDeletion && (resizes ? path.contains("/statefulsets/") : isOfServingPod(path))) {
                    deletions.add(path);
                }
            }));
            cluster.settle();
        }
        assertThat(deletions).as(this::toString).isEmpty();
        cluster.admitBy(webhook);
        apply();
    }

    private boolean isOfServingPod(String path) {
        return cluster.all(Pod.class).stream()
                .filter(FakeCluster::isReady)
                .anyMatch(pod -> path.endsWith("/" + pod.getMetadata().getName() + "/eviction"));
    }

    private void apply() {
        apply("", "");
    }

    private void apply(String moreOfStorage, String moreOfPool) {
        String pool =
                "replicas: %d, storage: {size: %dGi%s}%s".formatted(replicas, gibibytes, moreOfStorage, moreOfPool);
        cluster.apply(FakeCluster.CART.replace("replicas: 3", pool)
                + "  replaceLostDisksAfter: 1m\n"
                + "  replication: {factor: %d, readQuorum: %d, writeQuorum: %d}\n".formatted(quorum.toArray()));
    }

    private void stopWebhook() {
        log.add("stop the webhook");
        isWebhookDown = true;
        cluster.admitBy(Webhook.DOWN);
    }

    private void restart() {
        log.add("restart");
        cluster.annotate(KeyValueStore.RESTART, String.valueOf(log.size()));
    }

    private void endFaults() {
        log.add("faults end");
        cluster.all(Pod.class).stream()
                .filter(FakeCluster::isReady)
                .forEach(pod -> hintHolders.remove(pod.getMetadata().getName()));
        down.forEach(host -> cluster.hosts().power(host, true));
        down.clear();
        isWebhookDown = false;
        cluster.admitBy(webhook);
        cluster.nodes().answersAgain();
        checker.unreachable.clear();
        checker.hinted.forEach(write -> cluster.nodes().holdsNeededHints(write.holder(), false));
        checker.hinted.clear();
    }

    /** Pods are evicted after the operator has read them, so that it decides on stale objects and reports. */
    private void passBesideEvictions() {
        int before = random.nextInt(3);
        Runnable evictions = () -> {
            continueDrains();
            evictAnyPod();
            cluster.settle();
        };
        if (before == 0) {
            cluster.nodes().onceAnswered(evictions);
        }
        wholePass(cluster.operator((operator, request, write) -> {
            if (write == before) {
                evictions.run();
            }
        }));
    }

    /** A pod fails during a pass or after it, and counts without a further one. */
    private void passBesideFailure() {
        FakeOperator operator = cluster.operator();
        Set<String> failed = new HashSet<>();
        Runnable failure = () -> pickServing().ifPresent(node -> {
            log.add("break " + node + " beside a pass");
            failed.add(node);
            cluster.nodes().breaks(node);
            cluster.settle();
            operator.seesFail(node);
        });
        boolean isDuring = random.nextBoolean();
        if (isDuring) {
            cluster.nodes().onceAnswered(failure);
        }
        if (!wholePass(operator)) {
            checker.unseen.addAll(failed);
        } else if (!isDuring) {
            failure.run();
        }
        cluster.nodes().onceAnswered(() -> {});
        evictAnyPod();
    }

    private void passUntilCrash() {
        int last = 1 + random.nextInt(4);
        log.add("pass until write " + last);
        pass(cluster, cluster.operator((operator, request, write) -> {
            if (write == last) {
                operator.kill();
            }
        }));
    }

    private void passUntilRefusal() {
        int refused = 1 + random.nextInt(4);
        log.add("pass with the refusal of write " + refused);
        pass(cluster, cluster.operator((operator, request, write) -> {
            if (write == refused) {
                throw FakeOperator.refusal(403, "exceeded quota");
            }
        }));
    }

    /** No budget follows a fault while the webhook is down. */
    private boolean wholePass(FakeOperator operator) {
        log.add("pass");
        boolean isWhole = pass(cluster, operator) && !isWebhookDown;
        if (isWhole) {
            checker.unseen.clear();
        }
        cluster.pass(Duration.ofSeconds(20));
        return isWhole;
    }

    /** Returns whether the pass has ended without a conflict, and with a living operator. */
    static boolean pass(FakeCluster cluster, FakeOperator operator) {
        try {
            operator.reconcile(cluster.store());
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != 409 && e.getCode() != 404 && operator.isAlive()) {
                throw e;
            }
            return false;
        }
    }

    private boolean lacksTwoOwners() {
        cluster.settle();
        Set<DiskId> absent = checker.absent(checker.ring(), true);
        return checker.ring().placements().stream()
                .anyMatch(placement ->
                        placement.owners().stream().filter(absent::contains).count() > 1);
    }

    /**
     * Returns whether a pod waits for its host that has had no chance to deliver its hints. While the operator replaces
     * the StatefulSet, such a pod may not exist yet.
     */
    private boolean hasPendingHints() {
        Stream<String> pending = cluster.all(Pod.class).stream()
                .filter(pod -> pod.getSpec().getNodeName() == null)
                .map(pod -> pod.getMetadata().getName());
        List<String> pods = cluster.pods();
        Stream<String> missing = checker.ring().members().values().stream()
                .filter(member -> member.zone().endsWith("/" + draining.getFirst()))
                .map(Member::name)
                .filter(node -> !pods.contains(node));
        return Stream.concat(pending, missing).anyMatch(hintHolders::contains);
    }

    private boolean isCrowded(String host) {
        return checker.ring().placements().stream()
                .anyMatch(placement -> placement.writers().stream()
                                .map(owner -> checker.ring().member(owner).orElseThrow())
                                .filter(owner -> owner.zone().endsWith("/" + host)
                                        || cluster.hosts().podsOn(host).contains(owner.name()))
                                .count()
                        > 1);
    }

    /**
     * Other drains are given up: pods with local disks that wait for two cordoned hosts can hold up each other's drain,
     * and so can two owners on one host, a refill that needs a pending pod, or the hints of a pending pod. A person
     * replaces the disks that the operator must keep.
     */
    private void finishOneDrain() {
        while (draining.size() > 1 || !draining.isEmpty() && (lacksTwoOwners() || hasPendingHints())) {
            cluster.hosts().cordon(draining.removeLast(), false);
        }
        FakeOperator operator = cluster.operatorThatSeesTimePass();
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            if (!draining.isEmpty() && isCrowded(draining.get(0))) { // also by a move that has just begun
                cluster.hosts().cordon(draining.remove(0), false);
            }
            wholePass(operator);
            cluster.settle();
            if (draining.isEmpty() && cluster.condition("Ready").equals("True Serving")) {
                cluster.rest();
                assertThat(cluster.evictable()).as(this::toString).isEqualTo(cluster.pods());
                return;
            }
            continueDrains();
            cluster.settle();
            Pattern.compile("the volume of (\\S+) may hold [^;,]*, so the operator keeps it")
                    .matcher(quorum.get(2) == 1 ? cluster.message("Degraded") : "")
                    .results()
                    .forEach(kept -> cluster.replaceDisk(kept.group(1)));
            cluster.settle();
        }
        throw new AssertionError("the drain of " + draining + " does not end: " + cluster.message("EvictionAllowed")
                + "; " + cluster.message("Ready") + "; " + this);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return "N/R/W " + quorum + ", " + volumes + " volumes: " + String.join(", ", log);
    }
}
