package dev.stator.operator.reconcile;

import dev.stator.operator.admin.Nodes;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.Storage;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.Names;
import dev.stator.operator.plan.model.Budget;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.PoolState;
import dev.stator.operator.plan.model.Volume;
import dev.stator.ring.DiskId;
import dev.stator.ring.Location;
import dev.stator.ring.Member;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the state of a store: its StatefulSets, pods, volumes and ring, and the reports of its nodes. */
record Observer(KeyValueStore store, StoreApi api, Nodes nodes, LastAnswers heard, Instant now) {
    /** A younger pod may still be starting. The clock of the API server may also be ahead by so much. */
    private static final Duration START_MAX = Duration.ofMinutes(5);

    /** A younger pod often has warnings that pass, as while its volume is attached. */
    private static final Duration CREATION_MAX = Duration.ofMinutes(1);

    /**
     * @param recorded the ring in the ConfigMap
     * @param statefulSets by pool
     */
    Observed observe(
            String clusterId,
            Optional<RingState> recorded,
            Map<String, StatefulSet> statefulSets,
            List<Pod> pods,
            List<Volume> volumes,
            Budget.Live budget,
            Nodes.Access access) {
        SortedMap<String, NodePod> seen = new TreeMap<>();
        List<Nodes.Address> addresses = new ArrayList<>();
        pods.forEach(pod -> address(pod).ifPresent(addresses::add));
        SortedMap<String, NodeReport> reports = nodes.reports(addresses);
        HostObserver hosts = new HostObserver(api.hosts(), volumes);
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            seen.put(name, node(pod, hosts, reports.containsKey(name)));
        }
        Map<String, String> zones = zones(seen, reports, recorded);
        SortedMap<String, PoolState> pools = new TreeMap<>();
        statefulSets.forEach((pool, set) -> pools.put(pool, pool(pool, set, seen.values())));
        return new Observed(
                clusterId,
                recorded,
                held(recorded, reports, addresses, access),
                pools,
                seen,
                reports,
                zones,
                volumes,
                growable(volumes),
                recorded.map(ring -> heard.silent(ring, diskIds(reports), now)).orElse(Set.of()),
                budget,
                hosts.hosts(store, recorded, zones));
    }

    static boolean isReady(Pod pod) {
        return PodTrouble.conditions(pod).stream()
                .anyMatch(condition -> condition.getType().equals("Ready")
                        && condition.getStatus().equals("True"));
    }

    private static Set<DiskId> diskIds(SortedMap<String, NodeReport> reports) {
        return reports.values().stream().map(NodeReport::diskId).collect(Collectors.toSet());
    }

    private PoolState pool(String name, StatefulSet set, Collection<NodePod> pods) {
        int replicas = Optional.ofNullable(set.getSpec().getReplicas()).orElse(1);
        long made = pods.stream().filter(pod -> pod.pool().equals(name)).count();
        Long heeded = set.getStatus() == null ? null : set.getStatus().getObservedGeneration();
        return new PoolState(
                replicas,
                Optional.ofNullable(set.getSpec().getTemplate().getMetadata())
                        .map(metadata -> metadata.getAnnotations())
                        .map(annotations -> annotations.get(Names.TEMPLATE))
                        .orElse(""),
                heeded != null
                        && heeded
                                >= Objects.requireNonNullElse(set.getMetadata().getGeneration(), 0L),
                made < replicas ? api.refusal(set) : Optional.empty());
    }

    private NodePod node(Pod pod, HostObserver hosts, boolean isHeard) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
        boolean isReady = isReady(pod);
        Optional<Instant> endsBy =
                Optional.ofNullable(pod.getMetadata().getDeletionTimestamp()).map(Instant::parse);
        Optional<String> host = Optional.ofNullable(pod.getSpec().getNodeName());
        Duration age = Optional.ofNullable(pod.getMetadata().getCreationTimestamp())
                .map(created -> Duration.between(Instant.parse(created), now).abs())
                .orElse(START_MAX);
        boolean isStarting = !isReady && age.compareTo(START_MAX) < 0;
        Optional<String> trouble = PodTrouble.of(pod, isReady ? Optional.empty() : hosts.hostOf(pod), isHeard);
        if (trouble.isEmpty() && PodTrouble.isBeingCreated(pod) && age.compareTo(CREATION_MAX) > 0) {
            Optional<String> warning = api.lastWarning(pod);
            warning.ifPresent(text -> hosts.noteWarning(pod, text));
            trouble = Optional.of(PodTrouble.text(
                    warning.orElse("kubelet has not started the node, and may be waiting for an init container"),
                    null));
        }
        return new NodePod(
                pod.getMetadata().getName(),
                Objects.requireNonNullElse(pod.getMetadata().getLabels().get(Names.POOL), ""),
                pod.getMetadata().getUid(),
                annotations.getOrDefault(Names.TEMPLATE, ""),
                isReady && endsBy.isEmpty(),
                endsBy.map(now::isBefore).orElse(isStarting),
                endsBy,
                host,
                trouble);
    }

    /** Returns the node's address, once its container runs. */
    private static Optional<Nodes.Address> address(Pod pod) {
        boolean isRunning = PodTrouble.node(pod)
                .map(ContainerStatus::getState)
                .map(ContainerState::getRunning)
                .isPresent();
        return isRunning && pod.getMetadata().getDeletionTimestamp() == null
                ? Optional.ofNullable(pod.getStatus().getPodIP())
                        .map(ip -> new Nodes.Address(pod.getMetadata().getName(), ip))
                : Optional.empty();
    }

    /** Returns the newest ring that nodes hold, if it is neither the recorded one nor older. */
    private Optional<RingState> held(
            Optional<RingState> recorded,
            SortedMap<String, NodeReport> reports,
            List<Nodes.Address> addresses,
            Nodes.Access access) {
        RingEpoch known = recorded.map(RingState::epoch).orElse(RingEpoch.NONE);
        RingEpoch highest = reports.values().stream()
                .map(NodeReport::epoch)
                .max(RingEpoch::compareTo)
                .orElse(known);
        String hash = recorded.map(ring -> ring.hash().toString()).orElse("");
        for (Nodes.Address address : addresses) {
            NodeReport report = reports.get(address.name());
            boolean isNews = report != null
                    && report.epoch().equals(highest)
                    && (highest.isAfter(known)
                            || highest.equals(known) && !report.ringHash().equals(hash));
            if (isNews && highest.isAfter(RingEpoch.NONE)) {
                Optional<RingState> ring = nodes.ring(address, access);
                if (ring.isPresent()) {
                    return ring;
                }
            }
        }
        return Optional.empty();
    }

    /** Returns where the nodes are. It does not ask for the zone of a member on the host that the ring names. */
    private Map<String, String> zones(
            SortedMap<String, NodePod> pods, SortedMap<String, NodeReport> reports, Optional<RingState> ring) {
        Map<String, Optional<String>> hosts = new HashMap<>();
        Map<String, String> zones = new HashMap<>();
        for (NodePod pod : pods.values()) {
            Optional<String> recorded = Optional.ofNullable(reports.get(pod.name()))
                    .flatMap(report -> ring.flatMap(known -> known.member(report.diskId())))
                    .map(Member::zone);
            pod.host()
                    .flatMap(host -> recorded.filter(zone -> zone.endsWith("/" + host))
                            .or(() -> hosts.computeIfAbsent(
                                    host, name -> api.hosts().zone(name).map(zone -> new Location(zone, name).text()))))
                    .ifPresent(zone -> zones.put(pod.name(), zone));
        }
        return zones;
    }

    /** Returns whether storage classes let volumes grow. It asks only for classes of volumes that are too small. */
    private Map<String, Boolean> growable(List<Volume> volumes) {
        Map<String, Boolean> classes = new HashMap<>();
        for (NodePool pool : store.getSpec().nodePools()) {
            long wanted = Storage.bytesOf(pool.storage().size());
            for (Volume volume : volumes) {
                if (volume.capacityBytes() < wanted) {
                    volume.storageClass().ifPresent(name -> classes.computeIfAbsent(name, api.volumes()::isGrowable));
                }
            }
        }
        return classes;
    }
}
