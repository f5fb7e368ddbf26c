package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.dependent.HostApi;
import dev.stator.operator.plan.model.Hosts;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.Volume;
import dev.stator.operator.plan.model.VolumeHost;
import dev.stator.ring.Location;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the hosts of a store's unready pods in one pass, and the zones that the store could use. */
final class HostObserver {
    private final HostApi api;
    private final List<Volume> volumes;
    private final Map<String, Optional<Node>> read = new HashMap<>();
    private final Map<String, VolumeHost> ofVolumes = new HashMap<>();
    private final Set<String> down = new HashSet<>();
    private final Set<String> cordoned = new HashSet<>();

    HostObserver(HostApi api, List<Volume> volumes) {
        this.api = api;
        this.volumes = volumes;
    }

    /** Returns the host that an unready pod runs on, or that it waits for because of its volume. */
    Optional<VolumeHost> hostOf(Pod pod) {
        String node = pod.getMetadata().getName();
        String name = pod.getSpec().getNodeName();
        if (name != null) {
            Optional<Node> host = read.computeIfAbsent(name, api::host);
            host.filter(HostApi::isCordoned).ifPresent(drained -> cordoned.add(node));
            VolumeHost own = new VolumeHost(name, HostApi.state(host));
            if (own.isLost() || own.state() == VolumeHost.State.NOT_READY) {
                down.add(node);
            }
            return Optional.of(own);
        }
        Optional<VolumeHost> host = volumes.stream()
                .filter(volume -> volume.node().equals(node) && !volume.isLeaving())
                .findFirst()
                .flatMap(Volume::persistentVolume)
                .flatMap(api::ofVolume);
        host.filter(awaited -> awaited.state() != VolumeHost.State.READY)
                .ifPresent(awaited -> ofVolumes.put(node, awaited));
        return host;
    }

    /** A local disk that its host cannot mount may be gone, as after the host was reimaged under its name. */
    void noteWarning(Pod pod, String warning) {
        volumes.stream()
                .filter(volume -> volume.node().equals(pod.getMetadata().getName()))
                .filter(volume -> volume.persistentVolume()
                        .filter(disk -> warning.startsWith("FailedMount") && warning.contains('"' + disk + '"'))
                        .flatMap(api::ofVolume)
                        .isPresent())
                .forEach(volume -> down.add(volume.node()));
    }

    /** @param zones the failure domains of the nodes that have a host, by name */
    Hosts hosts(KeyValueStore store, Optional<RingState> ring, Map<String, String> zones) {
        Set<String> used = ring.stream()
                .flatMap(known -> Members.present(known).stream())
                .map(member -> Location.of(zones.getOrDefault(member.name(), member.zone()))
                        .zone())
                .collect(Collectors.toSet());
        Map<String, String> unused = new HashMap<>();
        if (!used.isEmpty() && used.size() < store.getSpec().replication().factor()) {
            for (NodePool pool : store.getSpec().nodePools()) {
                api.zoneBeside(used, pool).ifPresent(zone -> unused.put(pool.name(), zone));
            }
        }
        return new Hosts(ofVolumes, down, cordoned, unused);
    }
}
