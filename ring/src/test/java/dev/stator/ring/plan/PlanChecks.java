package dev.stator.ring.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the promises of a plan by its table, and compares the plan's own numbers with the table. */
final class PlanChecks {
    private static final double ROUNDING = 1e-6;

    private PlanChecks() {}

    static void check(PlanRequest request, Plan plan, String story) {
        Rules rules = new Rules(request);
        Map<DiskId, String> zones = new HashMap<>();
        request.disks().forEach(disk -> zones.put(disk.diskId(), rules.zone(disk.diskId())));
        Map<DiskId, Integer> loads = new HashMap<>();
        Map<DiskId, Integer> firsts = new HashMap<>();
        int moves = 0;
        List<String> zonesNeeded =
                rules.zones().stream().filter(zone -> rules.least(zone) > 0).toList();
        assertThat(plan.table()).as(story).hasSize(request.partitions());
        for (int p = 0; p < request.partitions(); p++) {
            List<DiskId> owners = plan.table().get(p);
            if (owners.size() != request.factor()
                    || owners.stream().map(rules::host).distinct().count() != owners.size()
                    || !zones.keySet().containsAll(owners)) {
                throw new AssertionError(story + ": partition " + p + " has owners " + owners);
            }
            Map<String, Integer> inZone = new HashMap<>();
            for (DiskId owner : owners) {
                inZone.merge(zones.getOrDefault(owner, "?"), 1, Integer::sum);
                loads.merge(owner, 1, Integer::sum);
                boolean stays =
                        !request.present().isEmpty() && request.present().get(p).contains(owner);
                moves += stays ? 0 : 1;
            }
            for (String zone : zonesNeeded) {
                inZone.putIfAbsent(zone, 0);
            }
            for (Map.Entry<String, Integer> zone : inZone.entrySet()) {
                if (zone.getValue() < rules.least(zone.getKey()) || zone.getValue() > rules.most(zone.getKey())) {
                    throw new AssertionError(story + ": partition " + p + " has owners in zones " + inZone);
                }
            }
            firsts.merge(owners.get(0), 1, Integer::sum);
        }
        Map<DiskId, Double> firstTargets = firstTargets(request, loads);
        for (Plan.Share share : plan.shares()) {
            double quota = rules.quota(share.diskId());
            int load = loads.getOrDefault(share.diskId(), 0);
            int first = firsts.getOrDefault(share.diskId(), 0);
            if (Math.abs(load - quota) >= 1 - ROUNDING
                    || Math.abs(share.quota() - quota) > ROUNDING * (1 + quota)
                    || share.load() != load
                    || share.firsts() != first) {
                throw new AssertionError(story + ": quota " + quota + ", holds " + load + ", reported " + share);
            }
            double firstTarget = firstTargets.getOrDefault(share.diskId(), 0.0);
            if (Math.abs(first - firstTarget) > 1 + ROUNDING) {
                throw new AssertionError(story + ": first " + first + " times, not " + firstTarget + ", " + share);
            }
        }
        assertThat(plan.moves()).as(story).isEqualTo(moves);
        assertThat(plan.moves()).as(story).isBetween(plan.lowerBound(), (int) (plan.lowerBound() * 1.01));
        assertThat(plan.lowerBound()).as(story).isGreaterThanOrEqualTo(increases(request, rules));
        assertThat(plan.zoneViolations()).as(story).isZero();
        assertThat(plan.nodeViolations()).as(story).isZero();
        assertThat(plan.maxDeviation()).as(story).isLessThan(1);
    }

    /** Returns a simple lower bound of the moves: the replicas that nodes lack to their quotas, rounded down. */
    private static int increases(PlanRequest request, Rules rules) {
        Map<DiskId, Integer> present = new HashMap<>();
        request.present().forEach(owners -> owners.forEach(owner -> present.merge(owner, 1, Integer::sum)));
        int increases = 0;
        for (WeightedDisk disk : request.disks()) {
            int low = (int) Math.floor(rules.quota(disk.diskId()) + ROUNDING);
            increases += Math.max(0, low - present.getOrDefault(disk.diskId(), 0));
        }
        return increases;
    }

    /** Returns the share of Q by weight, limited by the replicas of a node. */
    private static Map<DiskId, Double> firstTargets(PlanRequest request, Map<DiskId, Integer> loads) {
        List<WeightedDisk> byRoom = request.disks().stream()
                .sorted(Comparator.comparingDouble(
                        disk -> (double) loads.getOrDefault(disk.diskId(), 0) / disk.weight()))
                .toList();
        double left = request.partitions();
        double weights = byRoom.stream().mapToInt(WeightedDisk::weight).sum();
        Map<DiskId, Double> targets = new HashMap<>();
        for (WeightedDisk disk : byRoom) {
            double target = Math.min(loads.getOrDefault(disk.diskId(), 0), left * disk.weight() / weights);
            targets.put(disk.diskId(), target);
            left -= target;
            weights -= disk.weight();
        }
        return targets;
    }
}
