package dev.stator.operator.plan.model;

import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the members of a ring by what they hold. Each present member has a name of its own. */
public final class Members {
    private Members() {}

    /** Returns the members without those that have left and those that were removed because their disks are gone. */
    public static List<Member> present(RingState ring) {
        return ring.members().values().stream()
                .filter(member ->
                        member.state() != Member.State.LEFT && !ring.removed().contains(member.id()))
                .toList();
    }

    public static Set<String> names(RingState ring) {
        return present(ring).stream().map(Member::name).collect(Collectors.toSet());
    }

    /** Returns the names of the nodes that own or join a partition that is moving. */
    public static Set<String> moving(RingState ring) {
        return ring.placements().stream()
                .filter(placement -> placement.move().isPresent())
                .flatMap(placement -> placement.writers().stream())
                .map(disk -> ring.member(disk).orElseThrow().name())
                .collect(Collectors.toSet());
    }

    /** Returns the members whose disks are gone, and whose replicas have not all been copied to other disks. */
    public static List<Member> beingReplaced(RingState ring) {
        return ring.members().values().stream()
                .filter(member ->
                        member.state() != Member.State.LEFT && ring.removed().contains(member.id()))
                .toList();
    }

    /** Returns the nodes whose disks are gone, until all their replicas are on other disks. */
    public static List<String> lostDisks(Observed seen, RingState ring) {
        Set<String> lost = beingReplaced(ring).stream().map(Member::name).collect(Collectors.toSet());
        for (Member member : present(ring)) {
            NodeReport report = seen.reports().get(member.name());
            if (report != null && !report.diskId().equals(member.id())) {
                lost.add(member.name());
            }
        }
        return lost.stream().sorted().toList();
    }
}
