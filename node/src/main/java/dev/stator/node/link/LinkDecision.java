package dev.stator.node.link;

import dev.stator.node.message.LinkDetails;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.port.Change;
import dev.stator.node.view.LinkedStore;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides whether two stores may exchange keys (PROTOCOL rules 29 and 30). Reasons read alike at both. Pure. */
@ForReleasesWithout(Addition.LINK_QUORUMS)
final class LinkDecision {
    private static final long CLOCKS_APART_MILLIS_MAX = 1_000;

    private LinkDecision() {}

    static Optional<String> refusal(LinkedStore store, LinkProfile own, LinkProfile other) {
        if (own.keepsLastOnly() != other.keepsLastOnly()) {
            return Optional.of("one store has the conflictResolution Siblings and the other LastWriteWins; "
                    + "linked stores need the same");
        }
        int fewer = Math.min(own.partitions(), other.partitions());
        int more = Math.max(own.partitions(), other.partitions());
        if (more / fewer > Change.LeafId.PER_PARTITION) {
            return Optional.of("the stores have " + fewer + " and " + more
                    + " partitions; these may differ by a factor of " + Change.LeafId.PER_PARTITION + " at most");
        }
        if (store.isRestored()) {
            return Optional.of(store.name() + " was restored from a backup, and could bring deleted keys back; "
                    + "remove it and link a new, empty store");
        }
        return Optional.empty();
    }

    /** Describes what a person should know of two stores that exchange keys all the same. */
    static List<String> differences(String ownClusterId, LinkDetails own, LinkedStore store, LinkDetails other) {
        if (!other.isKnown()) {
            return List.of(store.name() + " runs an older release, which confirms a comparison by one replica alone: "
                    + "upgrade it before you delete this store");
        }
        List<String> all = new ArrayList<>();
        String consequence = ": no tombstone is purged until every store names all others";
        for (LinkDetails.Named third : own.links()) {
            if (!third.clusterId().equals(store.clusterId())
                    && other.linkTo(third.clusterId()).isEmpty()) {
                all.add(store.name() + " does not name " + third.name() + " in its links" + consequence);
            }
        }
        for (LinkDetails.Named third : other.links()) {
            if (!third.clusterId().equals(ownClusterId)
                    && own.linkTo(third.clusterId()).isEmpty()) {
                all.add(store.name() + " names " + third.name() + " in its links, and this store does not"
                        + consequence);
            }
        }
        limit("maxValueBytes", own.maxValueBytes(), store, other.maxValueBytes())
                .ifPresent(all::add);
        limit("maxSiblings", own.maxSiblings(), store, other.maxSiblings()).ifPresent(all::add);
        return List.copyOf(all);
    }

    private static Optional<String> limit(String name, int own, LinkedStore store, int other) {
        return own == other
                ? Optional.empty()
                : Optional.of("limits." + name + " is " + own + " here and " + other + " in " + store.name()
                        + ": one store may serve what it refuses in a put, so give both the same limits");
    }

    /** Is the node further behind than a member can be? A new one is, until it has heard the other members. */
    static boolean isBehind(LinkedStore store, LinkProfile other) {
        return other.sweep() < store.sweep() - 1;
    }

    /** The other node has read its clock between two readings of this node's. */
    static Optional<String> clockRefusal(long askedMillis, LinkProfile other, long answeredMillis) {
        long apart = Math.max(askedMillis - other.wallMillis(), other.wallMillis() - answeredMillis);
        return other.keepsLastOnly() && apart > CLOCKS_APART_MILLIS_MAX
                ? Optional.of("the clocks of the stores differ by more than a second, which LastWriteWins "
                        + "does not allow; synchronise them")
                : Optional.empty();
    }
}
