package dev.stator.node.rollback;

import dev.stator.node.message.DiskState;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.node.view.MemberSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What should become of a quarantined node (PROTOCOL rule 20), by the state of the other owners of its partitions.
 * Advice for people: no code acts on it. A value.
 *
 * @param then what to do
 * @param missing how many owners of its worst partition are quarantined or dead, including this node
 */
public record QuarantineAdvice(Action then, int missing) {
    public enum Action {
        /** The other owners have all acknowledged writes: a new node may take this one's place. */
        MAKE_NEW,

        /** Acknowledged writes may be nowhere else: no data may be dropped before a person decides. */
        WAIT_FOR_HUMAN,

        /** Some other owners have not been heard yet, and may be quarantined too. */
        LOOK_AGAIN
    }

    public static final String LATER = "some other owners have not reported yet: check again in 30 seconds";

    /** Another rolled-back node seems well until it is found out, and until gossip has replaced its former record. */
    private static final long SETTLED_MILLIS = 15_000;

    /** Returns the members of which this process has had the same news for long enough. Times are wall times. */
    public static Set<DiskId> settled(Collection<MemberSeen> members, long startedMillis, long nowMillis) {
        return members.stream()
                .filter(member -> member.record().isHeard())
                .filter(member -> nowMillis - member.sinceMillis().orElse(startedMillis) >= SETTLED_MILLIS)
                .map(member -> member.record().diskId())
                .collect(Collectors.toSet());
    }

    /**
     * @param heard the nodes that are {@link #settled}
     * @param writeQuorum W: at least so many nodes had each acknowledged write
     */
    public static QuarantineAdvice of(ClusterView view, Set<DiskId> heard, int writeQuorum) {
        int worst = 1; // this node
        int worstYet = 1; // if the unheard owners are quarantined too
        for (Placement placement : view.ring().placements()) {
            if (placement.writers().contains(view.self())) {
                int missing = 0;
                int unheard = 0;
                for (DiskId owner : placement.owners()) {
                    if (isMissing(view, owner)) {
                        missing++;
                    } else if (!heard.contains(owner)) {
                        unheard++;
                    }
                }
                worst = Math.max(worst, missing);
                worstYet = Math.max(worstYet, missing + unheard);
            }
        }
        if (worst >= writeQuorum) {
            return new QuarantineAdvice(Action.WAIT_FOR_HUMAN, worst);
        }
        return new QuarantineAdvice(worstYet < writeQuorum ? Action.MAKE_NEW : Action.LOOK_AGAIN, worst);
    }

    private static boolean isMissing(ClusterView view, DiskId owner) {
        return owner.equals(view.self())
                || view.liveness(owner) == Liveness.DEAD
                || view.disk(owner) == DiskState.IN_DOUBT
                || view.ring().removed().contains(owner);
    }

    public String text() {
        return switch (then) {
            case MAKE_NEW ->
                "the other owners have every acknowledged write: start the node with an empty disk, or with an"
                        + " intact and current one";
            case WAIT_FOR_HUMAN ->
                (missing == 1
                                ? "a write needs only one disk"
                                : missing + " owners of a partition are quarantined or dead")
                        + ", so this disk may hold the last copy of acknowledged writes: keep it, and bring back the"
                        + " missing nodes or current disks, or accept that writes are lost and deletes undone";
            case LOOK_AGAIN -> LATER;
        };
    }
}
