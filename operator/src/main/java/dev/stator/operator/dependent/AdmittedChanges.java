package dev.stator.operator.dependent;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.desired.Digest;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/**
 * Remembers how admission webhooks have changed the operator's last write of each object. An object that still has just
 * these changes is as wanted, so it is not written again, while an edit by hand is still undone.
 *
 * <p>The record is an annotation of the store, with a digest for each changed object. On the object itself it would
 * take a second write, which a webhook may change again. A lost record costs one more write. Any thread.
 */
final class AdmittedChanges {
    static final String ANNOTATION = "stator.dev/admitted";

    private final Map<String, String> digests = new ConcurrentSkipListMap<>();

    AdmittedChanges(KeyValueStore store) {
        for (String entry : recorded(store).split(" ", -1)) {
            String[] words = entry.split("=", -1);
            if (words.length == 2) {
                digests.put(words[0], words[1]);
            }
        }
    }

    static String recorded(KeyValueStore store) {
        return StoreApi.entry(store.getMetadata().getAnnotations(), ANNOTATION).orElse("");
    }

    boolean isAsWanted(HasMetadata live, HasMetadata wanted) {
        SortedMap<String, JsonNode> differences = Merge.differences(live, wanted);
        return differences.isEmpty() || digest(wanted, differences).equals(digests.get(key(wanted)));
    }

    /** @param written the answer of the API server to the write of {@code wanted} */
    void note(HasMetadata written, HasMetadata wanted) {
        SortedMap<String, JsonNode> differences = Merge.differences(written, wanted);
        if (differences.isEmpty()) {
            forget(wanted);
        } else {
            digests.put(key(wanted), digest(wanted, differences));
        }
    }

    void forget(HasMetadata object) {
        digests.remove(key(object));
    }

    /** Returns the value of the annotation; empty if no webhook has changed a wanted field. */
    String text() {
        return digests.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(" "));
    }

    private static String key(HasMetadata object) {
        return object.getKind() + "/" + object.getMetadata().getName();
    }

    private static String digest(HasMetadata wanted, SortedMap<String, JsonNode> differences) {
        return Digest.of(List.of(wanted, differences));
    }
}
