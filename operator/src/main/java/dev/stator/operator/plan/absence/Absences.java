package dev.stator.operator.plan.absence;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodeSlot;
import dev.stator.operator.api.QuorumMode;
import dev.stator.operator.api.Replication;
import dev.stator.operator.plan.model.Budget;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.Location;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import dev.stator.ring.change.Obstacles;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which pods may be absent (docs/operate/DRAINS.md). An eviction may destroy the pod's disk, so none may take a
 * second owner from a partition, or the last copy of a write.
 *
 * <ol>
 *   <li>A store is whole if no owner has an {@link Impairment}, and no node holds hints that a write rests on. Then any
 *       one pod may go.
 *   <li>Otherwise an impaired pod may go, unless it may hold a last copy, or shares a partition with another one.
 *   <li>So may other pods that share no partition with an impaired one, nor with each other. Those on the hosts and in
 *       the zones of impaired ones come first, since their drain has begun.
 *   <li>Pods that are no members hold no data, and may always go.
 * </ol>
 *
 * <p>The decision holds for the recorded ring and for the next one, and the budget is written before that ring. It is
 * written only if it is still as it was read, which the eviction of a ready, selected pod prevents. The eviction of an
 * exempt pod leaves no trace there, so a pod becomes exempt only as if all that lose their exemption were gone.
 */
public final class Absences {
    private final Replication replication;
    private final List<NodeSlot> slots;
    private final Observed seen;
    private final Optional<RingState> ring;
    private final OwnedPartitions owned;
    private final Map<String, Member> members = new TreeMap<>();
    private final Map<String, Impairment> impaired = new TreeMap<>();
    private final Set<String> hintHolders = new TreeSet<>();
    private final Set<String> outOfService = new TreeSet<>();

    /** @param next the ring that this pass publishes */
    public Absences(KeyValueStore store, Observed seen, Optional<RingState> next) {
        this.replication = store.getSpec().replication();
        this.slots = store.nodes();
        this.seen = seen;
        this.ring = next.or(seen::knownRing);
        this.owned = new OwnedPartitions(
                Stream.concat(seen.knownRing().stream(), next.stream()).toList());
        ring.ifPresent(this::examine);
    }

    private void examine(RingState known) {
        Members.present(known).forEach(member -> members.put(member.name(), member));
        Set<String> ready = members.keySet().stream().filter(this::isReady).collect(Collectors.toSet());
        CutOffNodes cutOff = new CutOffNodes(known, ready, seen.reports(), owned);
        outOfService.addAll(cutOff.outOfService());
        Members.lostDisks(seen, known).forEach(node -> impaired.put(node, Impairment.REFILLING));
        for (String node : members.keySet()) {
            Optional<NodeReport> report = report(node);
            if (report.flatMap(NodeReport::quarantine).isPresent()) {
                impaired.put(node, Impairment.QUARANTINED);
            } else if (!ready.contains(node)) {
                impaired.put(node, Impairment.NOT_READY);
            } else if (cutOff.contains(node)) {
                impaired.put(node, Impairment.CUT_OFF);
            } else if (report.isEmpty()) {
                impaired.put(node, Impairment.SILENT);
            }
            if (report.map(NodeReport::holdsNeededHints)
                    .orElse(seen.budget().budget().hintHolders().contains(node))) {
                hintHolders.add(node);
            }
        }
    }

    private Optional<NodeReport> report(String node) {
        return Optional.ofNullable(seen.reports().get(node));
    }

    /** Returns whether the node's pod is ready and not being evicted, and runs on the disk that the ring knows. */
    public boolean isReady(String node) {
        return seen.isReady(node)
                && !seen.budget().evicted().contains(node)
                && report(node).stream()
                        .allMatch(report -> report.quarantine().isEmpty()
                                && ring.flatMap(known -> known.member(report.diskId()))
                                        .equals(Optional.ofNullable(members.get(node))));
    }

    /** Returns the names of the impaired members. */
    public Set<String> impaired() {
        return Collections.unmodifiableSet(impaired.keySet());
    }

    public List<String> with(Impairment impairment) {
        return impaired.keySet().stream()
                .filter(node -> impaired.get(node) == impairment)
                .toList();
    }

    /** Returns the pods that the Services must not send connections to, although they are ready. */
    public Set<String> outOfService() {
        return outOfService;
    }

    /** Returns why the store is not whole; empty if it is. */
    public Optional<Hold> hold() {
        return holdExcept(Set.of());
    }

    /** @param tolerated impaired members that the caller does not wait for */
    public Optional<Hold> holdExcept(Collection<String> tolerated) {
        if (!isRingKnown()) {
            return Optional.of(Hold.waiting(Reason.RingNotPublished, "the operator has no current ring yet"));
        }
        List<String> awaited = impaired.keySet().stream()
                .filter(node -> !tolerated.contains(node) && (owned.isOwner(node) || mayHoldHints(node)))
                .sorted(Comparator.comparing(impaired::get))
                .toList();
        if (!awaited.isEmpty()) {
            return Optional.of(Hold.waiting(
                    impairment(awaited.get(0)).reason(),
                    Obstacles.listed(awaited.stream().map(this::describe).toList())));
        }
        return hintHolders.isEmpty()
                ? Optional.empty()
                : Optional.of(Hold.waiting(
                        Reason.HintsKept,
                        Obstacles.listed(hintHolders) + " must deliver hints that too few owners have"));
    }

    private boolean isRingKnown() {
        return ring.filter(known -> !seen.highestEpoch().isAfter(known.epoch())).isPresent();
    }

    private Impairment impairment(String node) {
        return impaired.getOrDefault(node, Impairment.NOT_READY);
    }

    private String describe(String node) {
        return impairment(node).describe(node)
                + trouble(node).map(why -> " (" + why + ")").orElse("")
                + (hintHolders.contains(node) ? " and may hold hints that too few owners have" : "");
    }

    /** Returns why Kubernetes does not run the node, or why the operator gets no answer from it. */
    public Optional<String> trouble(String node) {
        return Optional.ofNullable(seen.pods().get(node)).flatMap(NodePod::trouble);
    }

    /** Returns whether the other owners of the node's partitions have every acknowledged write, and not as hints. */
    public boolean isRedundant(String node) {
        return isRingKnown() && Set.of(node).containsAll(hintHolders) && !mayHoldLastCopy(node);
    }

    /** Returns whether all W disks of an acknowledged write may be those of this node and of impaired ones. */
    public boolean mayHoldLastCopy(String node) {
        return mayHoldLastCopy(node, impaired.keySet());
    }

    private boolean mayHoldLastCopy(String node, Set<String> absent) {
        boolean isEmpty = report(node)
                .filter(report ->
                        ring.flatMap(known -> known.member(report.diskId())).isEmpty())
                .isPresent();
        if (isEmpty || !members.containsKey(node) || !(owned.isOwner(node) || mayHoldHints(node))) {
            return false;
        }
        long others = absent.stream()
                .filter(other -> !other.equals(node))
                .filter(other -> owned.share(node, other) || mayHoldHints(node) || mayHoldHints(other))
                .count();
        return others + (owned.isOwnerTwice(node) ? 2 : 1) >= replication.writeQuorum();
    }

    /** Nodes that are cut off together acknowledge writes with each other's hints at any moment. */
    private boolean mayHoldHints(String node) {
        return hintHolders.contains(node)
                || replication.quorum() == QuorumMode.Sloppy && impaired.get(node) == Impairment.CUT_OFF;
    }

    public LaterFailures laterFailures() {
        List<String> holders =
                members.keySet().stream().filter(this::mayHoldHints).toList();
        return new LaterFailures(owned, impaired.keySet(), holders);
    }

    public Budget budget() {
        Set<String> exempt = nonMembers();
        if (hold().isEmpty()) {
            exempt.addAll(impaired.keySet());
            long selected = members.keySet().stream()
                    .filter(node -> !exempt.contains(node))
                    .count();
            return new Budget(OptionalInt.of((int) selected - 1), exempt, hintHolders);
        }
        if (isRingKnown()) {
            exempt.addAll(exemptMembers());
        }
        return closedExcept(exempt);
    }

    /** Returns the budget under which only these pods, and those that are no members, may be evicted. */
    public Budget budgetFor(Collection<String> replaced) {
        Set<String> exempt = nonMembers();
        exempt.addAll(replaced);
        return closedExcept(exempt);
    }

    /** Returns the budget for a time in which some pods have no StatefulSet that would replace them. */
    public Budget closedForAll() {
        return new Budget(OptionalInt.of(Budget.ALL), Set.of(), hintHolders);
    }

    public Budget closedExcept(Set<String> exempt) {
        return new Budget(OptionalInt.empty(), exempt, hintHolders);
    }

    /**
     * Pods that are yet to come count too: one on a retained volume is ready at once. While the ring is not known, a
     * ready pod may be a member.
     */
    private Set<String> nonMembers() {
        Set<String> pods = new TreeSet<>(seen.pods().keySet());
        if (isRingKnown()) {
            slots.forEach(slot -> pods.add(slot.name()));
        } else {
            pods.removeIf(seen::isReady);
        }
        pods.removeAll(members.keySet());
        return pods;
    }

    /**
     * Returns the members that a closed budget exempts. A member that was not exempt before must also be safe if all
     * that now lose their exemption are gone.
     *
     * <p>For example, pod a is impaired and b was exempt. Now c would be exempt in its place, and shares a partition
     * with b. But b may have been evicted a moment ago, and still look ready. So this pass exempts neither. The next
     * one sees whether b is gone, and exempts c if it is not.
     */
    private Set<String> exemptMembers() {
        Set<String> wanted = new TreeSet<>(mayGoBeside(impaired.keySet()));
        Set<String> exemptBefore = seen.budget().budget().exempt();
        Set<String> safeAnyway = mayGoBeside(perhapsGoneBeside(wanted));
        wanted.removeIf(node -> !exemptBefore.contains(node) && !safeAnyway.contains(node));
        return wanted;
    }

    /** Returns the first of these members that the budget may exempt together, beside the impaired ones. */
    public List<String> mayGoFirst(List<String> candidates, int nodesMax) {
        return isRingKnown() ? apartFrom(impaired.keySet(), candidates, nodesMax) : List.of();
    }

    /** Returns whether such a group may be exempt at once, in place of all members that are exempt now. */
    public boolean mayGoAtOnce(List<String> group) {
        return apartFrom(perhapsGoneBeside(Set.copyOf(group)), group, group.size())
                .equals(group);
    }

    /** Returns the impaired members, and those that were exempt before and are not among these. */
    private Set<String> perhapsGoneBeside(Set<String> exempt) {
        Set<String> perhapsGone = new HashSet<>(seen.budget().budget().exempt());
        perhapsGone.removeAll(exempt);
        perhapsGone.retainAll(members.keySet());
        perhapsGone.addAll(impaired.keySet());
        return perhapsGone;
    }

    private List<String> apartFrom(Set<String> absent, List<String> candidates, int nodesMax) {
        List<String> healthy = candidates.stream()
                .filter(node -> !impaired.containsKey(node) && !hintHolders.contains(node))
                .toList();
        return impaired.keySet().stream().anyMatch(this::mayHoldHints)
                ? List.of()
                : owned.apart(absent, healthy, nodesMax);
    }

    /** Returns the members that may go if these are absent. */
    private Set<String> mayGoBeside(Set<String> absent) {
        Set<String> mayGo = new HashSet<>();
        for (String node : impaired.keySet()) {
            // An exempt pod stays so for a while after it has recovered, and is an owner again then.
            boolean isSecondOwner = absent.stream().anyMatch(other -> !other.equals(node) && owned.share(node, other));
            if (members.containsKey(node) && !isSecondOwner && !mayHoldLastCopy(node, absent)) {
                mayGo.add(node);
            }
        }
        mayGo.addAll(apartFrom(absent, nearestToImpairedFirst(), Integer.MAX_VALUE));
        return mayGo;
    }

    private List<String> nearestToImpairedFirst() {
        Map<String, Location> places = new HashMap<>();
        members.forEach((node, member) ->
                places.put(node, Location.of(seen.zones().getOrDefault(node, member.zone()))));
        Set<Location> hosts = impaired.keySet().stream()
                .flatMap(node -> Stream.ofNullable(places.get(node)))
                .collect(Collectors.toSet());
        Set<String> zones = hosts.stream().map(Location::zone).collect(Collectors.toSet());
        return places.entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<String, Location> place) -> !hosts.contains(place.getValue()))
                        .thenComparing(place -> !zones.contains(place.getValue().zone()))
                        .thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey)
                .toList();
    }
}
