package dev.stator.cli.local;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.Manifest;
import java.util.Optional;

/** Stores the last manifest of a local cluster, and refuses changes of immutable fields. */
public final class ManifestFile {
    private ManifestFile() {}

    static void write(ClusterDirectory directory, KeyValueStore store) throws Failure {
        try {
            Documents.write(directory.storeFile(), new ObjectMapper().writeValueAsString(store));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a manifest that was read can be written", e);
        }
    }

    static Optional<KeyValueStore> read(ClusterDirectory directory) throws Failure {
        Optional<String> text = Documents.read(directory.storeFile());
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Manifest.Result result = Manifest.load(text.get());
        if (result instanceof Manifest.Loaded loaded) {
            return Optional.of(loaded.store());
        }
        throw new Failure(directory.storeFile() + " is broken: " + ((Manifest.Refused) result).message()
                + "; delete it, and name the manifest of this store with 'stator up -f FILE'");
    }

    public static KeyValueStore parse(String manifest) throws Failure {
        Manifest.Result result = Manifest.load(manifest);
        if (result instanceof Manifest.Loaded loaded) {
            return loaded.store();
        }
        throw new Failure(((Manifest.Refused) result).message());
    }

    /** Refuses what the API server refuses. */
    static void requirePossible(KeyValueStore before, KeyValueStore after) throws Failure {
        if (!before.getMetadata().getName().equals(after.getMetadata().getName())) {
            throw new Failure("this directory holds the data of store '"
                    + before.getMetadata().getName() + "', not '"
                    + after.getMetadata().getName() + "'");
        }
        Optional<Manifest.Refused> refused = Manifest.refuseChange(before, after);
        if (refused.isPresent()) {
            throw new Failure(refused.get().message());
        }
    }
}
