package dev.stator.operator.plan.ring;

import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.ring.DiskId;
import dev.stator.ring.Location;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides in which failure domains (each a {@link Location}) the nodes of a store count.
 *
 * <p>A member keeps the one that it joined in: a pod that starts on another host must not make data move. All members
 * get their present ones at once, when these are known, in two cases:
 *
 * <ul>
 *   <li>The ring names a zone or a host alone, and the host has a zone by now. Older operators recorded no more.
 *   <li>One host holds two owners of a partition, and there are enough hosts for all.
 * </ul>
 */
@ForReleasesWithout(Addition.LISTS_AND_MOVES)
final class MemberZones {
    private final Observed seen;
    private final RingState ring;
    private final List<Member> members;
    private final List<Member> owners;

    MemberZones(Observed seen, RingState ring) {
        this.seen = seen;
        this.ring = ring;
        members = Members.present(ring);
        owners = members.stream()
                .filter(member -> member.state() == Member.State.ACTIVE)
                .toList();
    }

    /** Returns the failure domains by the names of nodes. Those of nodes that may join are among them. */
    Map<String, String> wanted() {
        return areKnown() && (isOutdated() || isCrowded()) ? seen.zones() : recorded();
    }

    /** Returns the same without a change for any member. */
    Map<String, String> recorded() {
        Set<String> recorded = new HashSet<>();
        members.forEach(member -> recorded.add(member.zone()));
        Map<String, String> zones = new HashMap<>();
        seen.zones().forEach((node, now) -> {
            String zone = Location.of(now).zone();
            zones.put(node, recorded.contains(zone) ? zone : now); // one zone has hosts for all its nodes or for none
        });
        members.stream().filter(this::isOnItsDisk).forEach(member -> zones.put(member.name(), member.zone()));
        return zones;
    }

    /** Returns the new failure domains of members that get another one, by the names of their nodes. */
    SortedMap<String, String> changes() {
        Map<String, String> wanted = wanted();
        SortedMap<String, String> changes = new TreeMap<>();
        members.stream().filter(this::isOnItsDisk).forEach(member -> {
            String zone = wanted.getOrDefault(member.name(), member.zone());
            if (!zone.equals(member.zone())) {
                changes.put(member.name(), zone);
            }
        });
        return changes;
    }

    /** Returns whether the node still has the disk of the member. A new disk joins where it is. */
    private boolean isOnItsDisk(Member member) {
        NodeReport report = seen.reports().get(member.name());
        return report == null || report.diskId().equals(member.id());
    }

    /** Returns whether all nodes answer and are on known hosts. Nodes of the first version move nothing. */
    private boolean areKnown() {
        return owners.stream().allMatch(member -> {
            NodeReport report = seen.reports().get(member.name());
            return seen.zones().containsKey(member.name()) && report != null && !report.isOfFirstVersion();
        });
    }

    private boolean isOutdated() {
        return owners.stream().anyMatch(member -> isZone(member.zone()) && !isZone(now(member)));
    }

    /** Returns whether the text names a zone, or a host that is one, and no host in a zone. */
    private static boolean isZone(String text) {
        return Location.of(text).zone().equals(text);
    }

    private boolean isCrowded() {
        Map<DiskId, String> hosts = new HashMap<>();
        owners.forEach(member -> hosts.put(member.id(), now(member)));
        return new HashSet<>(hosts.values()).size() >= ring.factor()
                && ring.placements().stream().map(Placement::newOwners).anyMatch(future -> {
                    List<String> taken = future.stream()
                            .map(hosts::get)
                            .filter(Objects::nonNull)
                            .toList();
                    return new HashSet<>(taken).size() < taken.size();
                });
    }

    private String now(Member member) {
        return seen.zones().getOrDefault(member.name(), member.zone());
    }
}
