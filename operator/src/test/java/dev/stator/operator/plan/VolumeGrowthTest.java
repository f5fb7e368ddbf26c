package dev.stator.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.Carts;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Volume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VolumeGrowthTest {
    private static final long GIB = 1 << 30;

    @Test
    void volumesOfThePoolThatAreTooSmallGrow() {
        VolumeGrowth growth = decide(
                volume("cart-std-0", 10, 10, "fast"),
                volume("cart-std-1", 20, 20, "fast"),
                volume("cart-std-2", 40, 40, "fast"),
                volume("cart-big-0", 10, 10, "fast"));

        assertThat(growth.growths()).containsExactly(new VolumeGrowth.Growth("data-cart-std-0", "20Gi"));
        assertThat(growth.hold()).isEmpty();
    }

    @Test
    void volumeWithoutADiskDoesNotGrow() {
        VolumeGrowth growth = decide(volume("cart-std-0", 10, 0, "fast"));

        assertThat(growth.isAtRest()).isTrue();
        assertThat(growth.hold()).isEmpty();
    }

    /** A disk that was made by hand may be larger than its volume has requested. */
    @Test
    void capacityOfAVolumeCountsAndNotItsRequest() {
        assertThat(decide(volume("cart-std-0", 10, 100, "slow"))).isEqualTo(VolumeGrowth.NONE);
    }

    @Test
    void volumeGrowsUntilItHasTheSizeOrTheStorageRefuses() {
        VolumeGrowth growth = decide(
                volume("cart-std-0", 20, 10, "fast"),
                volume("cart-std-1", 20, 10, "fast", Optional.of("ControllerResizeError: no space left")));

        assertThat(growth.growths()).isEmpty();
        assertThat(growth.growing()).containsExactly("data-cart-std-0");
        assertThat(growth.isAtRest()).isFalse();
        assertThat(growth.hold())
                .hasValueSatisfying(hold ->
                        assertThat(hold.message()).contains("data-cart-std-1: ControllerResizeError: no space left"));
    }

    @Test
    void sizeThatWasTooLargeIsTakenBack() {
        assertThat(decide(volume("cart-std-0", 4000, 10, "fast")).growths())
                .containsExactly(new VolumeGrowth.Growth("data-cart-std-0", "20Gi"));
        assertThat(decide(volume("cart-std-0", 4000, 20, "fast")).isAtRest())
                .as("the volume has the wanted size")
                .isTrue();
    }

    @Test
    void storageClassWithoutGrowthIsReported() {
        VolumeGrowth growth = decide(volume("cart-std-0", 10, 10, "slow"), volume("cart-std-1", 10, 10, "fast"));

        assertThat(growth.growths()).extracting(VolumeGrowth.Growth::volume).containsExactly("data-cart-std-1");
        assertThat(growth.hold()).hasValueSatisfying(hold -> {
            assertThat(hold.reason().name()).isEqualTo("VolumesCannotGrow");
            assertThat(hold.message()).contains("data-cart-std-0").doesNotContain("data-cart-std-1");
        });
    }

    private static VolumeGrowth decide(Volume... volumes) {
        KeyValueStore store = Carts.withSpec("nodePools: [{name: std, replicas: 3, storage: {size: 20Gi}},"
                + " {name: big, replicas: 1, storage: {size: 5Gi}}]");
        Observed nothing = Observed.nothing("uid");
        return VolumeGrowth.decide(
                store,
                new Observed(
                        "uid",
                        Optional.empty(),
                        Optional.empty(),
                        nothing.pools(),
                        nothing.pods(),
                        nothing.reports(),
                        Map.of(),
                        List.of(volumes),
                        Map.of("fast", true, "slow", false),
                        Set.of(),
                        nothing.budget(),
                        nothing.hosts()));
    }

    private static Volume volume(String node, long requested, long capacity, String storageClass) {
        return volume(node, requested, capacity, storageClass, Optional.empty());
    }

    /** @param capacity the size in gibibytes; 0 means that there is no disk yet */
    private static Volume volume(
            String node, long requested, long capacity, String storageClass, Optional<String> error) {
        return new Volume(
                "data-" + node,
                "uid-of-" + node,
                node,
                Optional.of("uid"),
                Optional.of("settings"),
                false,
                capacity > 0,
                requested * GIB,
                capacity * GIB,
                Optional.of(storageClass),
                error,
                Optional.empty(),
                Optional.empty());
    }
}
