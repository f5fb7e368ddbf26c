package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Answers what each node can do in moves, by the members and its own report. A removed node takes part in nothing,
 * even if it reports. A node without a report has proven nothing.
 */
final class MoveReadiness {
    private final RingState ring;
    private final Map<DiskId, Member> members;
    private final Set<DiskId> removed;
    private final Set<DiskId> gone;
    private final Map<DiskId, DiskReport> reports;
    private final Set<DiskId> silent;
    private final Limits limits;

    MoveReadiness(
            RingState ring,
            NextMembers nextMembers,
            Map<DiskId, DiskReport> reports,
            Set<DiskId> silent,
            Limits limits) {
        this.ring = ring;
        this.members = nextMembers.members();
        this.removed = nextMembers.removed();
        this.gone = nextMembers.gone();
        this.reports = reports;
        this.silent = silent;
        this.limits = limits;
    }

    String name(DiskId diskId) {
        Member member = members.get(diskId);
        return member == null ? diskId.toString() : member.name();
    }

    String zone(DiskId diskId) {
        Member member = members.get(diskId);
        return member == null ? "" : member.zone();
    }

    boolean isRemoved(DiskId diskId) {
        return removed.contains(diskId);
    }

    /** Returns whether the node is being removed because its disk is gone, so that it cannot answer. */
    boolean isGone(DiskId diskId) {
        return gone.contains(diskId);
    }

    boolean isActive(DiskId diskId) {
        Member member = members.get(diskId);
        return member != null && member.state() == Member.State.ACTIVE && !isRemoved(diskId);
    }

    /** Returns whether the node has the recorded ring and no pending write of an earlier one. */
    boolean hasSettled(DiskId diskId) {
        return ring.members().containsKey(diskId)
                && trusted(diskId)
                        .filter(report -> report.settled().equals(ring.epoch()))
                        .isPresent();
    }

    /** Returns whether the node has filled this partition, which it is joining. */
    boolean isFilled(DiskId diskId, int partition) {
        return hasSettled(diskId)
                && trusted(diskId)
                        .filter(report -> !report.unfilled().contains(partition))
                        .isPresent();
    }

    boolean isQuarantined(DiskId diskId) {
        DiskReport report = reports.get(diskId);
        return !isRemoved(diskId) && report != null && !report.isTrusted();
    }

    private Optional<DiskReport> trusted(DiskId diskId) {
        return isRemoved(diskId)
                ? Optional.empty()
                : Optional.ofNullable(reports.get(diskId)).filter(DiskReport::isTrusted);
    }

    boolean isMember(DiskId diskId) {
        return members.containsKey(diskId);
    }

    /** Returns whether the node will not be able to take replicas soon. */
    boolean isAbsent(DiskId diskId) {
        return !isMember(diskId)
                || isGivenUp(diskId)
                || trusted(diskId).filter(report -> !report.hasRoom()).isPresent();
    }

    /** Returns whether moves no longer wait for the node. */
    private boolean isGivenUp(DiskId diskId) {
        return isRemoved(diskId) || isQuarantined(diskId) || (silent.contains(diskId) && !reports.containsKey(diskId));
    }

    /**
     * Returns whether a begun move should be taken back, since its receiver or too many of its sources are given up.
     */
    boolean isStranded(List<DiskId> owners, DiskId from, DiskId to) {
        return isGivenUp(to)
                || sources(owners, from).stream()
                                .filter(source -> !isGivenUp(source))
                                .count()
                        < sourcesNeeded(owners, from);
    }

    /** Returns the node that keeps a move from beginning, with the reason; empty if the sources are ready. */
    Optional<Blocked> blockedSource(List<DiskId> owners, DiskId from) {
        List<DiskId> sources = sources(owners, from);
        long answering =
                sources.stream().filter(source -> trusted(source).isPresent()).count();
        if (answering >= sourcesNeeded(owners, from)) {
            return Optional.empty();
        }
        DiskId missing = sources.stream()
                .filter(source -> trusted(source).isEmpty())
                .findFirst()
                .orElseThrow();
        return Optional.of(new Blocked(whyNot(missing), missing));
    }

    /** Returns the reason why this node can take no partition now; empty if it can. */
    Optional<Blocked> blockedReceiver(DiskId to) {
        if (!hasSettled(to)) {
            return Optional.of(new Blocked(whyNot(to), to));
        }
        return trusted(to).filter(DiskReport::hasRoom).isPresent()
                ? Optional.empty()
                : Optional.of(new Blocked(Obstacle.Reason.DISK_FILLING, to));
    }

    /** A node that others wait for. */
    record Blocked(Obstacle.Reason reason, DiskId diskId) {}

    /** Returns the reason why a node has not settled the ring. */
    Obstacle.Reason whyNot(DiskId diskId) {
        if (isQuarantined(diskId)) {
            return Obstacle.Reason.STORE_IN_DOUBT;
        }
        return reports.containsKey(diskId) ? Obstacle.Reason.STORE_BEHIND : Obstacle.Reason.STORE_SILENT;
    }

    /** Returns the sources of a replica: its owner, or the other owners if that one is removed. */
    private List<DiskId> sources(List<DiskId> owners, DiskId from) {
        return isRemoved(from) ? left(owners) : List.of(from);
    }

    private int sourcesNeeded(List<DiskId> owners, DiskId from) {
        return isRemoved(from)
                ? Math.min(
                        owners.size() - limits.writeQuorum() + 1, left(owners).size())
                : 1;
    }

    /** Returns the owners that are not removed. */
    List<DiskId> left(Collection<DiskId> owners) {
        return owners.stream().filter(owner -> !isRemoved(owner)).toList();
    }
}
