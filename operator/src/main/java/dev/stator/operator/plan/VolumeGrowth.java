package dev.stator.operator.plan;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.Storage;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.Volume;
import dev.stator.operator.plan.ring.PoolSizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides which volumes grow. A volume grows when it is bound and its size ({@code status.capacity}) is smaller than
 * the size in the resource; it never shrinks. No other change waits for a volume: the store serves with the size that
 * it has.
 *
 * @param growths the sizes to request now
 * @param growing volumes whose new size is requested and not there yet
 * @param stuck volumes that cannot have the size, by name, with the reason
 */
public record VolumeGrowth(List<Growth> growths, List<String> growing, SortedMap<String, String> stuck) {

    /** No volume grows. */
    static final VolumeGrowth NONE = new VolumeGrowth(List.of(), List.of(), new TreeMap<>());

    /** A size to request. */
    public record Growth(String volume, String size) {}

    public VolumeGrowth {
        growths = List.copyOf(growths);
        growing = List.copyOf(growing);
        stuck = new TreeMap<>(stuck);
    }

    public static VolumeGrowth decide(KeyValueStore store, Observed seen) {
        List<Growth> growths = new ArrayList<>();
        List<String> growing = new ArrayList<>();
        SortedMap<String, String> stuck = new TreeMap<>();
        for (NodePool pool : store.getSpec().nodePools()) {
            long wanted = Storage.bytesOf(pool.storage().size());
            for (Volume volume : seen.volumes()) {
                boolean isSmall = PoolSizes.poolOf(volume.node()).equals(pool.name())
                        && PoolSizes.ordinalOf(volume.node()) < pool.replicas() // else kept from a node that left
                        && volume.isBound()
                        && !volume.isLeaving()
                        && volume.capacityBytes() < wanted;
                if (!isSmall) {
                    continue;
                }
                boolean isGrowable = volume.storageClass()
                        .map(name -> seen.growable().getOrDefault(name, false))
                        .orElse(false);
                if (volume.requestedBytes() != wanted && isGrowable) {
                    growths.add(new Growth(volume.name(), pool.storage().size()));
                } else if (volume.requestedBytes() != wanted) {
                    stuck.put(volume.name(), "the StorageClass does not allow volume expansion");
                } else if (volume.growthError().isPresent()) {
                    stuck.put(volume.name(), volume.growthError().get());
                } else {
                    growing.add(volume.name());
                }
            }
        }
        return new VolumeGrowth(growths, growing, stuck);
    }

    /**
     * Returns whether new volumes of a pool must be made with another size than before. Volumes that can grow get it
     * after they are made.
     */
    public boolean concernsNewVolumes(String pool, Observed seen) {
        return seen.volumes().stream()
                .filter(volume -> PoolSizes.poolOf(volume.node()).equals(pool) && !volume.isLeaving())
                .allMatch(volume -> !volume.isBound()
                        || stuck.containsKey(volume.name())
                        || !volume.storageClass()
                                .map(name -> seen.growable().getOrDefault(name, false))
                                .orElse(false));
    }

    /** Returns what is left after the API server refused some requests. */
    public VolumeGrowth refused(Map<String, String> refusals) {
        SortedMap<String, String> all = new TreeMap<>(stuck);
        all.putAll(refusals);
        return new VolumeGrowth(
                growths.stream()
                        .filter(growth -> !refusals.containsKey(growth.volume()))
                        .toList(),
                growing,
                all);
    }

    /** Whether no size is to be requested, and none is awaited. */
    boolean isAtRest() {
        return growths.isEmpty() && growing.isEmpty();
    }

    /** Returns what a person has to know of volumes that cannot grow. */
    public Optional<Hold> hold() {
        List<String> reasons = new ArrayList<>();
        for (String reason : new TreeSet<>(stuck.values())) {
            List<String> volumes = stuck.keySet().stream()
                    .filter(volume -> reason.equals(stuck.get(volume)))
                    .toList();
            reasons.add(String.join(", ", volumes) + ": " + reason);
        }
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(Hold.stuck(
                        Reason.VolumesCannotGrow,
                        "volumes keep their current size, and the store keeps serving; " + String.join("; ", reasons)));
    }
}
