package dev.stator.operator.plan.status;

import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.RingHealth;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.ring.Location;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Judges whether replicas share a zone needlessly. A volume stays in the zone in which it was made, so a disk that was
 * replaced while its zone had no host never returns there by itself.
 */
final class ZoneSpread {
    private ZoneSpread() {}

    static ConditionValue of(RingState ring, RingHealth health, Observed seen) {
        Function<Member, String> zoneOf = member -> Location.of(seen.zones().getOrDefault(member.name(), member.zone()))
                .zone();
        long sharing = health.partitionsSharing(zoneOf.andThen(Optional::of));
        if (sharing == 0) {
            return ConditionValue.yes(Reason.ReplicasApart, "no partition has two replicas in one zone");
        }
        String fact = sharing + " partitions have two or more replicas in one zone";
        Map<String, Long> sizes =
                Members.present(ring).stream().collect(Collectors.groupingBy(zoneOf, Collectors.counting()));
        Map<String, String> unused = seen.hosts().unusedZones();
        return Members.present(ring).stream()
                .filter(member -> unused.containsKey(PoolSizes.poolOf(member.name())))
                .filter(member -> sizes.getOrDefault(zoneOf.apply(member), 0L) > 1)
                .max(Comparator.comparing((Member member) -> sizes.getOrDefault(zoneOf.apply(member), 0L))
                        .thenComparing(Member::name))
                .map(member -> ConditionValue.no(
                        Reason.ZoneUnused,
                        fact + ", although zone " + unused.get(PoolSizes.poolOf(member.name()))
                                + " has a host: replace the disk of " + member.name()
                                + " once EvictionAllowed is True; see \"Replace a disk\" in docs/OPERATIONS.md"))
                .orElseGet(() ->
                        ConditionValue.yes(Reason.TooFewZones, fact + ", since no other zone has a host for them"));
    }
}
