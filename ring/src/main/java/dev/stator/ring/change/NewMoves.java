package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.Location;
import dev.stator.ring.Placement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Begins moves towards a planned table: at most one per partition, and {@link Limits#joiningPartitionsMax} per
 * receiving node. Replicas of removed nodes come first, since their partitions lack a copy.
 *
 * <p>If a partition gets several new owners, they join one after the other, in an order that keeps the owners spread
 * over hosts and zones.
 */
final class NewMoves {
    private final List<Placement> before;
    private final List<Placement> placements; // changed in place
    private final MoveReadiness readiness;
    private final Limits limits;
    private final Obstacles obstacles;
    private final Map<DiskId, Integer> filling = new HashMap<>();
    private final Map<Integer, MoveReadiness.Blocked> waiting = new HashMap<>(); // by partition
    private final Map<Integer, DiskId> urgent = new TreeMap<>(); // by partition, the owner that must be replaced
    private final Set<DiskId> absent = new HashSet<>();

    /**
     * @param before the placements of the recorded ring: a partition takes one step at a time
     * @param placements the placements of the next ring
     */
    NewMoves(
            List<Placement> before,
            List<Placement> placements,
            MoveReadiness readiness,
            Limits limits,
            Obstacles obstacles) {
        this.before = before;
        this.placements = placements;
        this.readiness = readiness;
        this.limits = limits;
        this.obstacles = obstacles;
        for (Placement next : placements) {
            if (next.phase() == Placement.Phase.JOINT) {
                filling.merge(next.move().orElseThrow().to(), 1, Integer::sum);
            }
        }
    }

    void begin(List<List<DiskId>> table) {
        for (boolean isLost : new boolean[] {true, false}) {
            for (int partition = 0; partition < placements.size(); partition++) {
                if (isAtRest(partition) && !urgent.containsKey(partition)) {
                    begin(partition, placements.get(partition), table.get(partition), isLost);
                }
            }
        }
    }

    private boolean isAtRest(int partition) {
        Placement now = placements.get(partition);
        return now == before.get(partition) && now.move().isEmpty();
    }

    private void begin(int partition, Placement now, List<DiskId> wanted, boolean isLost) {
        Placement.Move best = null;
        int fewest = Integer.MAX_VALUE;
        for (DiskId from : now.owners()) {
            if (!wanted.contains(from) && readiness.isRemoved(from) == isLost) {
                Optional<DiskId> to = receiver(now, from, wanted);
                if (to.isPresent() && neighbours(now, from, to.get()) < fewest) {
                    fewest = neighbours(now, from, to.get());
                    best = new Placement.Move(from, to.get());
                }
            }
        }
        if (best != null) {
            begin(partition, now, best);
        }
    }

    /** Returns the new owner with the fewest remaining owners near it. */
    private Optional<DiskId> receiver(Placement now, DiskId from, List<DiskId> wanted) {
        DiskId best = null;
        for (DiskId to : wanted) {
            if (!now.owners().contains(to)
                    && (best == null || neighbours(now, from, to) < neighbours(now, from, best))) {
                best = to;
            }
        }
        return Optional.ofNullable(best);
    }

    /** Counts the remaining owners in the zone of the new one. Any on its host outweighs all others. */
    private int neighbours(Placement now, DiskId from, DiskId to) {
        int neighbours = 0;
        for (DiskId owner : now.owners()) {
            if (!owner.equals(from) && readiness.zone(owner).equals(readiness.zone(to))) {
                neighbours += now.owners().size();
            } else if (!owner.equals(from)
                    && Location.of(readiness.zone(owner))
                            .zone()
                            .equals(Location.of(readiness.zone(to)).zone())) {
                neighbours++;
            }
        }
        return neighbours;
    }

    private void begin(int partition, Placement now, Placement.Move move) {
        Optional<MoveReadiness.Blocked> blocked = readiness.blockedReceiver(move.to());
        if (blocked.isPresent() && readiness.isAbsent(move.to()) && isUrgent(move)) {
            urgent.put(partition, move.from());
            absent.add(move.to());
        }
        blocked = blocked.or(() -> readiness.blockedSource(now.owners(), move.from()));
        if (blocked.isPresent()) {
            waiting.put(partition, blocked.get());
        } else if (filling.getOrDefault(move.to(), 0) < limits.joiningPartitionsMax()) {
            filling.merge(move.to(), 1, Integer::sum);
            waiting.remove(partition);
            placements.set(
                    partition,
                    new Placement(now.version() + 1, Placement.Phase.JOINT, now.owners(), Optional.of(move)));
        }
    }

    /**
     * Returns whether the replica should go to another node if its receiver is absent. A lost replica always should. A
     * leaving node waits for nodes that have never joined, since the other nodes may lack the space.
     */
    private boolean isUrgent(Placement.Move move) {
        return readiness.isRemoved(move.from()) || (!readiness.isActive(move.from()) && readiness.isMember(move.to()));
    }

    /** Returns the nodes that cannot take the replicas that must leave their owners now. */
    Set<DiskId> absentReceivers() {
        return absent;
    }

    /** Begins the moves that wait for absent receivers, towards a table without these. */
    void beginUrgent(List<List<DiskId>> table) {
        urgent.forEach((partition, from) -> {
            Placement now = placements.get(partition);
            receiver(now, from, table.get(partition))
                    .ifPresent(to -> begin(partition, now, new Placement.Move(from, to)));
        });
    }

    /** Notes why replicas wait. Nodes that have not joined have an obstacle of their own. */
    void explain() {
        waiting.values().stream()
                .filter(blocked -> readiness.isMember(blocked.diskId()))
                .forEach(blocked -> obstacles.replicaWaits(blocked.reason(), readiness.name(blocked.diskId())));
    }
}
