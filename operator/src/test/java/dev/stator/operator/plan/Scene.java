package dev.stator.operator.plan;

import dev.stator.operator.api.Carts;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.absence.Absences;
import dev.stator.operator.plan.model.Budget;
import dev.stator.operator.plan.model.Hosts;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.PoolState;
import dev.stator.operator.plan.model.Volume;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import dev.stator.ring.change.DiskReport;
import dev.stator.ring.change.TransferRate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A store {@code cart} with three nodes, as an operator could observe it. Each method changes one property. */
public final class Scene {
    public static final String CLUSTER = "cluster";
    public static final String TEMPLATE = "new";

    private Optional<RingState> ring = Optional.empty();
    private Optional<RingState> heldRing = Optional.empty();
    private final SortedMap<String, PoolState> pools = new TreeMap<>();
    private final SortedMap<String, NodePod> pods = new TreeMap<>();
    private final SortedMap<String, Report> reports = new TreeMap<>();
    private final Map<String, String> zones = new HashMap<>();
    private final List<Volume> volumes = new ArrayList<>();
    private Budget.Live budget = new Budget.Live(new Budget(OptionalInt.of(2), Set.of(), Set.of()), true, Set.of());
    private Hosts hosts = Hosts.NONE;

    /**
     * Returns a scene with three pods of the newest template. They have reported their stores, and there is no ring
     * yet.
     */
    public static Scene threeNodes() {
        Scene scene = new Scene();
        scene.pools.put("std", new PoolState(3, TEMPLATE, true, Optional.empty()));
        for (int i = 0; i < 3; i++) {
            scene.pod(i, TEMPLATE, true);
            scene.report(i, Optional.empty());
            scene.zones.put(node(i), "zone-" + i);
        }
        return scene;
    }

    /** Returns a settled scene: the first ring is recorded, and all nodes report it. */
    public static Scene serving() {
        Scene scene = threeNodes();
        RingState first = ((RingDecision.Publish) scene.decideRing()).ring();
        scene.recorded(first);
        for (int i = 0; i < 3; i++) {
            scene.report(i, Optional.of(first));
        }
        return scene;
    }

    /** Returns a scene whose ring has so many members with ready pods. The first three own all partitions. */
    public static Scene withMembers(int count) {
        Scene scene = serving();
        RingState small = scene.ring();
        List<Member> members = new ArrayList<>(small.members().values());
        for (int i = members.size(); i < count; i++) {
            members.add(Member.joining(diskOf(i), node(i), "zone-0", 100, new Endpoint(node(i), 8443, 7000)));
        }
        RingState ring = new RingState(CLUSTER, small.epoch(), 3, members, small.placements(), Set.of());
        scene.recorded(ring).pools.put("std", new PoolState(count, TEMPLATE, true, Optional.empty()));
        for (int i = 0; i < count; i++) {
            scene.pod(i, TEMPLATE, true).report(i, Optional.of(ring));
        }
        return scene;
    }

    public static String node(int ordinal) {
        return "cart-std-" + ordinal;
    }

    public static DiskId diskOf(int ordinal) {
        return new DiskId(7, ordinal + 1);
    }

    public static KeyValueStore cart(int replicas, int weight) {
        return cart("{name: std, replicas: %d, capacityWeight: %d}".formatted(replicas, weight));
    }

    public static KeyValueStore cart(String pools) {
        return Carts.withSpec("partitions: 16, nodePools: [" + pools + "]");
    }

    public static KeyValueStore cart() {
        return cart(3, 100);
    }

    public Scene recorded(RingState now) {
        ring = Optional.of(now);
        return this;
    }

    public Scene notRecorded() {
        ring = Optional.empty();
        return this;
    }

    public Scene held(RingState newest) {
        heldRing = Optional.of(newest);
        return this;
    }

    public Scene silent(int ordinal) {
        reports.remove(node(ordinal));
        return this;
    }

    public Scene pod(int ordinal, String template, boolean isReady) {
        return pod(ordinal, template, isReady, Optional.empty());
    }

    /** Adds a pod that Kubernetes ends. */
    public Scene endingPod(int ordinal, Instant endsBy) {
        return pod(ordinal, TEMPLATE, false, Optional.of(endsBy));
    }

    private Scene pod(int ordinal, String template, boolean isReady, Optional<Instant> endsBy) {
        pods.put(
                node(ordinal),
                new NodePod(
                        node(ordinal),
                        "std",
                        "uid-" + ordinal,
                        template,
                        isReady,
                        false,
                        endsBy,
                        Optional.of("host-" + ordinal),
                        Optional.empty()));
        return this;
    }

    public Scene noPod(int ordinal) {
        pods.remove(node(ordinal));
        return this;
    }

    /** Deletes the node's volume, which Kubernetes keeps until its pod is gone. */
    Scene volumeLeaves(int ordinal) {
        volumes.add(new Volume(
                "data-" + node(ordinal),
                "uid-" + ordinal,
                node(ordinal),
                Optional.of(CLUSTER),
                Optional.of("settings"),
                true,
                true,
                10L << 30,
                10L << 30,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()));
        return this;
    }

    public Scene report(int ordinal, Optional<RingState> holds) {
        return report(ordinal, diskOf(ordinal), CLUSTER, holds);
    }

    public Scene report(int ordinal, DiskId diskId, String clusterId, Optional<RingState> holds) {
        reports.put(node(ordinal), new Report(diskId, clusterId, holds));
        return this;
    }

    /** Sets the hint bytes and the due comparisons that a node reports. */
    public Scene says(int ordinal, OptionalLong hintedBytes, OptionalLong treePairsDue) {
        reported(ordinal).hintedBytes = hintedBytes;
        reported(ordinal).treePairsDue = treePairsDue;
        return this;
    }

    /** Quarantines a node. Its pod is not ready. */
    public Scene quarantine(int ordinal) {
        reported(ordinal).quarantine = Optional.of("others have heard of 9 groups");
        return pod(ordinal, TEMPLATE, false);
    }

    public Scene ofFirstVersion(int ordinal) {
        reported(ordinal).isOfFirstVersion = true;
        return this;
    }

    /** Lets a node reach none of these. */
    public Scene cutOff(int ordinal, Integer... others) {
        reported(ordinal).unreachable = Stream.of(others).map(Scene::diskOf).collect(Collectors.toSet());
        return this;
    }

    private Report reported(int ordinal) {
        return Objects.requireNonNull(reports.get(node(ordinal)));
    }

    public Scene zone(int ordinal, String zone) {
        zones.put(node(ordinal), zone);
        return this;
    }

    public Scene budget(Budget.Live live) {
        budget = live;
        return this;
    }

    /** Cordons the host of an unready pod. */
    public Scene cordoned(int ordinal) {
        hosts = new Hosts(Map.of(), Set.of(), Set.of(node(ordinal)), Map.of());
        return this;
    }

    public RingState ring() {
        return ring.orElseThrow();
    }

    public Observed seen() {
        SortedMap<String, NodeReport> said = new TreeMap<>();
        reports.forEach((node, report) -> said.put(node, report.now()));
        return new Observed(
                CLUSTER, ring, heldRing, pools, pods, said, zones, volumes, Map.of(), Set.of(), budget, hosts);
    }

    public RingDecision decideRing() {
        return decideRing(cart());
    }

    public RingDecision decideRing(KeyValueStore store) {
        return RingDecision.decide(store, seen(), node -> new Endpoint(node, 8443, 7000));
    }

    StorePlan plan() {
        return StorePlan.decide(
                cart(), seen(), node -> new Endpoint(node, 8443, 7000), Map.of("std", TEMPLATE), Instant.EPOCH);
    }

    Absences absences() {
        return new Absences(cart(), seen(), Optional.empty());
    }

    RolloutDecision decideRollout() {
        return new Rollout(seen(), absences(), Map.of("std", TEMPLATE)).decide();
    }

    /** Returns the same ring one epoch later. */
    public static RingState next(RingState ring) {
        return new RingState(
                ring.clusterId(),
                ring.epoch().next(),
                ring.factor(),
                List.copyOf(ring.members().values()),
                ring.placements(),
                ring.removed());
    }

    /** Returns the ring one epoch later, after this node has left. Its replicas are on the disk of the next node. */
    public static RingState without(RingState ring, int ordinal) {
        DiskId gone = diskOf(ordinal);
        List<Member> members = ring.members().values().stream()
                .map(member -> member.id().equals(gone) ? member.withState(Member.State.LEFT) : member)
                .toList();
        List<DiskId> owners = ring.members().keySet().stream()
                .filter(owner -> !owner.equals(gone))
                .toList();
        return new RingState(
                ring.clusterId(),
                ring.epoch().next(),
                owners.size(),
                members,
                Collections.nCopies(ring.partitions(), Placement.stable(1, owners)),
                ring.removed());
    }

    /** Returns another ring of the same epoch. */
    public static RingState twin(RingState ring) {
        return new RingState(
                ring.clusterId(),
                ring.epoch(),
                ring.factor(),
                List.copyOf(ring.members().values()),
                ring.placements(),
                Set.of(new DiskId(9, 9)));
    }

    /** A {@link NodeReport} whose parts a test can change. */
    private static final class Report {
        private final DiskId diskId;
        private final String clusterId;
        private final Optional<RingState> ring;
        private OptionalLong hintedBytes = OptionalLong.of(0);
        private OptionalLong treePairsDue = OptionalLong.of(0);
        private Optional<String> quarantine = Optional.empty();
        private Set<DiskId> unreachable = Set.of();
        private boolean isOfFirstVersion;

        Report(DiskId diskId, String clusterId, Optional<RingState> ring) {
            this.diskId = diskId;
            this.clusterId = clusterId;
            this.ring = ring;
        }

        NodeReport now() {
            RingEpoch epoch = ring.map(RingState::epoch).orElse(RingEpoch.NONE);
            DiskReport moves = new DiskReport(epoch, Set.of(), false, 0, false, DiskReport.Disk.OK);
            return new NodeReport(
                    diskId,
                    clusterId,
                    epoch,
                    ring.map(held -> held.hash().toString()).orElse(""),
                    "1",
                    isOfFirstVersion ? "" : "0123abcd",
                    hintedBytes,
                    false,
                    treePairsDue,
                    OptionalLong.of(1_000),
                    TransferRate.NONE,
                    quarantine,
                    unreachable,
                    isOfFirstVersion ? Optional.empty() : Optional.of(moves),
                    Optional.empty());
        }
    }
}
