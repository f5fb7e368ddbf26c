package dev.stator.client;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The result of a read, with what a batch tells of each version besides.
 *
 * @param kinds one for each version of the result, in their order; empty if the key was read by a single request, as
 *     from an older node or through a gateway that refuses batches, and has only one version
 */
@ForReleasesWithout(Addition.BATCHES)
public record DetailedRead(ReadResult result, List<Kind> kinds) {
    public DetailedRead {
        kinds = List.copyOf(kinds);
    }

    /**
     * @param hasFields whether the version is an object that takes patches, and no plain value
     * @param fieldExpires by the name of the field; other fields never expire
     */
    public record Kind(boolean hasFields, Map<String, Instant> fieldExpires) {
        public Kind {
            fieldExpires = Map.copyOf(fieldExpires);
        }
    }
}
