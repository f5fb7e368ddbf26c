package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import dev.stator.ring.PreferenceList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Decides which nodes may hold the copies of a write, and whether they are enough for its quorum. Pure. */
record WriteHolders(CoordinatorSettings settings) {
    /**
     * The nodes that may replace an owner: those in reach that own nothing of the key, in preference order. Those with
     * little disk space come last (PROTOCOL §5). During a move, its two nodes follow: each is an owner in one set, and
     * may replace an owner in the other. With strict quorums there are none.
     */
    Iterator<DiskId> fallbacks(Route route, Key key) {
        return fallbacks(route, key, route.view()::isUsable);
    }

    private Iterator<DiskId> fallbacks(Route route, Key key, Predicate<DiskId> isUsable) {
        ClusterView view = route.view();
        Placement placement = route.placement();
        if (!settings.isSloppy()) {
            return Collections.emptyIterator();
        }
        Predicate<DiskId> isFallback = diskId -> view.isReachable(diskId)
                && isUsable.test(diskId)
                && !placement.writers().contains(diskId);
        Predicate<DiskId> hasRoom = view::hasAmpleRoom;
        Stream<DiskId> fallbacks = Stream.concat(
                preferred(view, key).filter(hasRoom.and(isFallback)),
                preferred(view, key).filter(hasRoom.negate().and(isFallback)));
        if (placement.move().isPresent()) {
            Placement.Move move = placement.move().get();
            Stream<DiskId> moving = Stream.of(move.to(), move.from())
                    .filter(diskId -> view.isReachable(diskId) && isUsable.test(diskId));
            return Stream.concat(fallbacks, moving).iterator();
        }
        return fallbacks.iterator();
    }

    private static Stream<DiskId> preferred(ClusterView view, Key key) {
        return StreamSupport.stream(
                PreferenceList.of(view.ring(), key).fallbacks().spliterator(), false);
    }

    /** Why W nodes cannot keep the write: too few are in reach, or their disks are full. Null if they can. */
    WriteOutcome.@Nullable Rejected refusal(Route route, ClientWrite write) {
        ClusterView view = route.view();
        int required = settings.writeQuorum();
        Predicate<DiskId> isUsable = write.isDelete() ? view::isUsableForDeletes : view::isUsable;
        int usable = usable(route, write.key(), isUsable);
        if (usable >= required) {
            return null;
        }
        boolean isForDisks = usable(route, write.key(), view::isUsableForDeletes) >= required
                && !haveSpace(route, write.key(), Set.of());
        return new WriteOutcome.Rejected(
                isForDisks ? WriteOutcome.Why.DISK_FULL : WriteOutcome.Why.TOO_FEW_STORES, usable, required);
    }

    /**
     * The outcome of a put that all nodes that answered have refused for their full disks. Clients do not retry that,
     * so it does not count if W other nodes have space. It does not matter whether these are in reach by now.
     *
     * @param withoutRoom the nodes that have answered that they cannot store the put
     */
    WriteOutcome.Rejected afterFullDisks(Route route, Key key, Set<DiskId> withoutRoom, WriteOutcome.Rejected refusal) {
        return haveSpace(route, key, withoutRoom) ? tooFewAnswered(route, key, route.view()::isUsable) : refusal;
    }

    /** Do W nodes that may hold a copy have free disk space, whether they are in reach or not? */
    private boolean haveSpace(Route route, Key key, Set<DiskId> except) {
        ClusterView view = route.view().withAllInReach();
        Predicate<DiskId> hasSpace = diskId -> view.isUsable(diskId) && !except.contains(diskId);
        return usable(new Route(view, route.placement()), key, hasSpace) >= settings.writeQuorum();
    }

    /** How many nodes must hold a write: W, or fewer while removed owners are replaced. */
    int needed(Route route) {
        return PutDecision.ofOldOwners(
                settings.writeQuorum(), route.placement(), route.view().ring().removed());
    }

    /** The refusal of a write whose questions too few nodes have answered, even if W seem to be in reach. */
    WriteOutcome.Rejected tooFewAnswered(Route route, Key key) {
        return tooFewAnswered(route, key, _ -> true);
    }

    private WriteOutcome.Rejected tooFewAnswered(Route route, Key key, Predicate<DiskId> counts) {
        int required = settings.writeQuorum();
        int inReach = usable(route, key, counts.and(route.view()::isReachable));
        return new WriteOutcome.Rejected(WriteOutcome.Why.TOO_FEW_STORES, Math.min(inReach, required - 1), required);
    }

    /**
     * How many nodes could take a copy, counted up to W: owners, and fallbacks if quorums are sloppy. During a move,
     * the set with fewer nodes counts.
     */
    private int usable(Route route, Key key, Predicate<DiskId> isUsable) {
        Placement placement = route.placement();
        int required = settings.writeQuorum();
        int old = required - needed(route) + usable(route, key, placement.owners(), isUsable);
        return placement.move().isEmpty() ? old : Math.min(old, usable(route, key, placement.newOwners(), isUsable));
    }

    private int usable(Route route, Key key, List<DiskId> owners, Predicate<DiskId> isUsable) {
        int usable = count(owners, isUsable);
        if (usable < settings.writeQuorum() && settings.isSloppy()) {
            Iterator<DiskId> fallbacks = fallbacks(route, key, isUsable);
            while (usable < settings.writeQuorum() && fallbacks.hasNext()) {
                usable += owners.contains(fallbacks.next()) ? 0 : 1;
            }
        }
        return usable;
    }

    private static int count(List<DiskId> disks, Predicate<DiskId> isUsable) {
        int count = 0;
        for (DiskId diskId : disks) {
            count += isUsable.test(diskId) ? 1 : 0;
        }
        return count;
    }
}
