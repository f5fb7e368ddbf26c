package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.Manifest;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import dev.stator.ring.plan.PlacementPlanner;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangePreviewTest {
    private static final String THREE = Manifest.exampleYaml();

    private final RingState ring = PlacementPlanner.firstRing("id", List.of(member(0), member(1), member(2)), 3, 1024);

    @Test
    void sameManifestMovesNothing() {
        assertThat(ChangePreview.of(ring, store(THREE)).text(1 << 20)).isEqualTo("no data moves");
    }

    @Test
    void fourthNodeGetsAQuarterOfAllReplicas() {
        ChangePreview preview = ChangePreview.of(ring, store(THREE.replace("replicas: 3", "replicas: 4")));

        assertThat(preview.joining()).containsExactly("cart-std-3");
        assertThat(preview.moves()).isEqualTo(768);
        assertThat(preview.text(4 << 20)).isEqualTo("cart-std-3 joins; 768 of 3,072 replicas move, about 3.0 GiB");
    }

    private static KeyValueStore store(String yaml) {
        return ((Manifest.Loaded) Manifest.load(yaml)).store();
    }

    private static Member member(int ordinal) {
        String name = "cart-std-" + ordinal;
        return Member.joining(new DiskId(0, ordinal + 1), name, name, 100, new Endpoint("127.0.0.1", 1, 2));
    }
}
