package dev.stator.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LostPassesTest {
    private final Map<ResourceID, KeyValueStore> planned = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private final List<String> forgotten = new ArrayList<>();

    @Test
    void storeWithoutAPassGetsOneAndADeletedOneIsForgottenOnce() {
        KeyValueStore serving = store("serving");
        KeyValueStore deleted = store("deleted");
        Stream.of(serving, deleted).forEach(store -> planned.put(ResourceID.fromResource(store), store));
        LostPasses passes = new LostPasses(
                planned,
                () -> Stream.of(serving, store("replaced")),
                store -> forgotten.add(store.getMetadata().getName()));
        passes.setEventHandler(
                event -> asked.add(event.getRelatedCustomResourceID().getName()));

        passes.check();
        passes.check();

        assertThat(asked).containsOnly("replaced");
        assertThat(forgotten).containsExactly("deleted");
    }

    private static KeyValueStore store(String name) {
        KeyValueStore store = new KeyValueStore();
        store.setMetadata(
                new ObjectMetaBuilder().withName(name).withNamespace("shop").build());
        return store;
    }
}
