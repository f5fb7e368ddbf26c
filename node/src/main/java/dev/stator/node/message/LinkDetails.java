package dev.stator.node.message;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.List;
import java.util.Optional;

/**
 * What a node adds to its {@link LinkProfile} when it welcomes a linked store (PROTOCOL rule 31).
 *
 * @param level of the link protocol; the node serves the requests of all levels up to this one
 * @param links the stores that the node is linked with
 * @param lagging the cluster IDs of those stores to which its link is not InStep; an older release tells none
 */
@ForReleasesWithout(Addition.LAGGING_LINKS)
public record LinkDetails(int level, int maxValueBytes, int maxSiblings, List<Named> links, List<String> lagging) {
    /**
     * Level 1 has these details, takes chunks, and answers with sums that W owners hold. Level 2 divides leaves into
     * parts, and paces a backlog. Level 3 shows fields as one object. Level 4 keeps renewals.
     */
    public static final int LEVEL = 4;

    /** Stands for the details of a node of level 0, which tells none. */
    public static final LinkDetails UNKNOWN = new LinkDetails(0, 0, 0, List.of(), List.of());

    /** @param isUp whether that store takes the node's keys now */
    public record Named(String name, String clusterId, boolean isUp) {}

    public boolean isKnown() {
        return level > 0;
    }

    /** The level from which on a node has this feature. */
    public static int levelOf(Feature feature) {
        return switch (feature) {
            case PATCHES -> 3;
            case RENEWALS -> 4;
            case EARLY_PURGES -> Integer.MAX_VALUE; // no linked store purges early
        };
    }

    public Optional<Named> linkTo(String clusterId) {
        return links.stream().filter(link -> link.clusterId.equals(clusterId)).findFirst();
    }
}
