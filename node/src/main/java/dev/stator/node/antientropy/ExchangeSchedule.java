package dev.stator.node.antientropy;

import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which partition is compared with which owner next. Pure.
 *
 * <ol>
 *   <li>Pairs that are due come first: those of an owner that is back in reach or of a move that has ended, those
 *       whose exchange failed or did not finish, and all after a start or a stall of this node.
 *   <li>Otherwise, and after each failed exchange, partitions take turns, each with one of its owners.
 * </ol>
 *
 * Only owners that reads ask are compared. A transfer fills joining owners. When all of them are equal and nothing is
 * written, they are compared rarely.
 */
final class ExchangeSchedule {
    record Pair(int partition, DiskId peer) {}

    /** An idle shard compares each of its partitions with one owner in about this time. */
    private static final long ROUND_MILLIS = 15_000;
    /** The pause while all owners were equal, and neither a record nor a leaf has changed since. */
    private static final long CALM_PAUSE_MILLIS = 5_000;

    private static final long PAUSE_MILLIS_MIN = 5;
    private static final long PAUSE_MILLIS_MAX = 2_000;

    private final int shard;
    private final int shards;
    private final Map<Pair, Long> due = new LinkedHashMap<>(); // and the number of the change that made them due
    private final Set<Pair> underWay = new HashSet<>();
    private final MissedWrites missed = new MissedWrites();
    private @Nullable ClusterView view;
    private List<Integer> owned = List.of();
    private int apart;
    private long changes;
    private boolean hasFailed;
    private int at;
    private int round;
    private long equalTurns = Integer.MAX_VALUE; // since the last write; at the start all pairs are due

    ExchangeSchedule(int shard, int shards) {
        this.shard = shard;
        this.shards = shards;
    }

    void viewChanged(ClusterView next) {
        ClusterView before = view;
        view = next;
        boolean isNewRing =
                before == null || next.ring().epoch().isAfter(before.ring().epoch());
        if (isNewRing) {
            count(next);
        }
        changes++;
        due.keySet().removeIf(pair -> !next.isReachable(pair.peer()) || !areOwners(next, pair));
        countApart(next);
        boolean isNoneBack = before != null
                && before.exceptions().keySet().stream()
                        .noneMatch(diskId -> !before.isReachable(diskId) && next.isReachable(diskId));
        if (before == null) {
            selfReturned();
        } else if (isNewRing || !isNoneBack) {
            addDue(before, next);
        }
        missed.viewChanged(next, due.keySet());
    }

    private void addDue(ClusterView before, ClusterView next) {
        for (int partition : owned) {
            Placement placement = next.ring().placement(partition);
            boolean isNew = placement.move().isEmpty()
                    && placement.version() != before.ring().placement(partition).version();
            for (DiskId peer : peers(next, partition)) {
                Pair pair = new Pair(partition, peer);
                if (isNew || !before.isReachable(peer)) {
                    due.put(pair, changes);
                }
                if (!before.isReachable(peer)) {
                    missed.peerReturned(pair);
                }
            }
        }
    }

    /** This node has started, or has stalled for so long that peers may have given up on it. */
    void selfReturned() {
        ClusterView now = view;
        if (now == null) {
            return;
        }
        changes++;
        for (int partition : owned) {
            for (DiskId peer : peers(now, partition)) {
                Pair pair = new Pair(partition, peer);
                due.put(pair, changes);
                missed.selfReturned(pair);
            }
        }
    }

    MissedWrites missed() {
        return missed;
    }

    private void count(ClusterView next) {
        List<Integer> mine = new ArrayList<>();
        for (int partition = shard; partition < next.ring().partitions(); partition += shards) {
            if (next.ring().placement(partition).readers().contains(next.self())) {
                mine.add(partition);
            }
        }
        owned = mine;
    }

    private void countApart(ClusterView next) {
        apart = 0;
        for (int partition : owned) {
            apart += next.ring().placement(partition).readers().size()
                    - 1
                    - peers(next, partition).size();
        }
    }

    private static boolean areOwners(ClusterView view, Pair pair) {
        List<DiskId> readers = view.ring().placement(pair.partition()).readers();
        return readers.contains(view.self()) && readers.contains(pair.peer());
    }

    private static List<DiskId> peers(ClusterView view, int partition) {
        List<DiskId> peers = new ArrayList<>();
        for (DiskId diskId : view.ring().placement(partition).readers()) {
            if (!diskId.equals(view.self()) && view.isReachable(diskId)) {
                peers.add(diskId);
            }
        }
        return peers;
    }

    /** The pause before the next exchange. */
    long pauseMillis() {
        if (isCalm()) {
            return CALM_PAUSE_MILLIS;
        }
        long pause = isAnyDue() ? PAUSE_MILLIS_MIN : ROUND_MILLIS / Math.max(1, owned.size());
        return Math.clamp(pause, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX);
    }

    int owned() {
        return owned.size();
    }

    boolean isAnyDue() {
        return !hasFailed && firstDue().isPresent();
    }

    /**
     * How many pairs have not finished an exchange since their placement or reach last changed, including those out of
     * reach.
     */
    int due() {
        return due.size() + apart;
    }

    /** This node has written a record of its partitions. The others may not have it. */
    void written() {
        equalTurns = 0;
    }

    /** Has each pair been equal since anything changed? */
    boolean isCalm() {
        ClusterView now = view;
        return now != null
                && due.isEmpty()
                && equalTurns > (long) owned.size() * now.ring().factor();
    }

    /** Grows with each view. An exchange counts for the number at which it began. */
    long changes() {
        return changes;
    }

    /** Chooses a pair. It is under way until {@link #finished}, {@link #unfinished} or {@link #failed}. */
    Optional<Pair> next() {
        ClusterView now = view;
        if (now == null) {
            return Optional.empty();
        }
        Optional<Pair> next = hasFailed ? byTurns(now) : firstDue();
        if (next.isEmpty()) {
            next = hasFailed ? firstDue() : byTurns(now);
        }
        hasFailed = false;
        next.ifPresent(underWay::add);
        return next;
    }

    private Optional<Pair> firstDue() {
        for (Pair pair : due.keySet()) {
            if (!underWay.contains(pair)) {
                return Optional.of(pair);
            }
        }
        return Optional.empty();
    }

    private Optional<Pair> byTurns(ClusterView now) {
        for (int tried = 0; tried < owned.size(); tried++) {
            if (at >= owned.size()) {
                at = 0;
                round++;
            }
            int partition = owned.get(at++);
            List<DiskId> peers = peers(now, partition);
            Pair pair = peers.isEmpty() ? null : new Pair(partition, peers.get(Math.floorMod(round, peers.size())));
            if (pair != null && !underWay.contains(pair)) {
                return Optional.of(pair);
            }
        }
        return Optional.empty();
    }

    /** The pair is equal, or was after {@code begun}, the {@link #changes} when the exchange began. */
    void finished(Pair pair, long begun) {
        underWay.remove(pair);
        Long since = due.get(pair);
        if (since == null) {
            equalTurns++;
        } else if (since <= begun) {
            due.remove(pair);
            missed.compared(pair);
        }
    }

    /** A pair that is under way has many differences. It is due until its exchange ends. */
    void differs(Pair pair, long begun) {
        ClusterView now = view;
        if (now != null && now.isReachable(pair.peer()) && areOwners(now, pair)) {
            due.putIfAbsent(pair, begun);
        }
    }

    void unfinished(Pair pair) {
        underWay.remove(pair);
        ClusterView now = view;
        if (now != null && now.isReachable(pair.peer()) && areOwners(now, pair)) {
            Long since = due.remove(pair);
            due.put(pair, since == null ? changes : since); // at the end of the queue
        }
    }

    /** The exchange was refused or not answered, or a repair failed. Other pairs come first. */
    void failed(Pair pair) {
        hasFailed = true;
        unfinished(pair);
    }
}
