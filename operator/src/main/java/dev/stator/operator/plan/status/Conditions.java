package dev.stator.operator.plan.status;

import static dev.stator.operator.plan.model.ConditionValue.no;
import static dev.stator.operator.plan.model.ConditionValue.unknown;
import static dev.stator.operator.plan.model.ConditionValue.yes;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.NodePool;
import dev.stator.operator.api.Replication;
import dev.stator.operator.plan.LeavingVolumes;
import dev.stator.operator.plan.RolloutDecision;
import dev.stator.operator.plan.StoppedStore;
import dev.stator.operator.plan.StorePlan;
import dev.stator.operator.plan.model.CertificateEnds;
import dev.stator.operator.plan.model.ConditionType;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.RingHealth;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.operator.plan.ring.RollbackDecision;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import dev.stator.ring.change.Obstacles;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The conditions of a store, each with the generation that it describes. */
@ForReleasesWithout(Addition.LATER_SETTINGS)
public final class Conditions {

    private static final Hold NO_RING = Hold.waiting(Reason.RingNotPublished, "no ring is published yet");
    private static final double REPLICAS_ENOUGH = 10;
    private static final int NAMED_MAX = 3;

    /** The size of the store in the long test {@code k8s-scale}, before it grows by a tenth. */
    private static final int NODES_SUPPORTED = 1_000;

    private static final int REPLICAS_SUPPORTED = 3 * 131_072;

    /** A store that served may go on serving while the operator reads and changes none of its objects. */
    private static final ConditionValue NOT_LOOKED =
            unknown(Reason.NotLooked, "the operator neither checks nor changes this store: see Ready");

    private final KeyValueStore store;
    private final Observed seen;
    private final StorePlan plan;
    private final Instant now;
    private final List<Condition> before;
    private final Optional<RingHealth> live;
    private final boolean isBlind;
    private final Optional<RingOperation> operation;

    /** The change of the ring, once it has begun. */
    private final Optional<RingOperation> changes;

    private final NodeReadiness nodes;

    /** The phase of a store that {@code spec.stopped} stops, or that starts again. */
    private final Optional<Hold> stop;

    /** The number of partitions that cannot be read or written. */
    private final long lacking;

    /** Why partitions cannot be read or written whose owners are ready. */
    private final Optional<Hold> cutOff;

    private Conditions(KeyValueStore store, Observed seen, StorePlan plan, List<Condition> before, Instant now) {
        this.store = store;
        this.seen = seen;
        this.plan = plan;
        this.before = before;
        this.now = now;
        this.live = seen.ring().map(ring -> new RingHealth(ring, seen, plan.absences()::isReady));
        this.isBlind = plan.refused().isPresent()
                && seen.ring().isEmpty()
                && ConditionValue.find(before, ConditionType.RingStable)
                        .filter(old -> !Reason.RingNotPublished.isOf(old))
                        .isPresent();
        this.operation = RingOperation.of(store, seen, plan.ring());
        this.changes = operation.filter(change -> !change.isUnapproved());
        this.nodes = NodeReadiness.of(store, seen, plan, live, now);
        this.stop = StoppedStore.phase(
                store, seen, nodes.notReady().isEmpty() ? Optional.empty() : Optional.of(nodes.message()), now);
        this.lacking = live.map(health -> health.unavailablePartitions(store.getSpec()))
                .orElse(0L);
        this.cutOff = live.filter(health -> lacking > 0)
                .flatMap(RingHealth::cutOff)
                .map(who -> Hold.waiting(
                        Reason.NodesCutOff,
                        lacking + " partitions cannot be read or written, since " + who
                                + ": a NetworkPolicy or a firewall may forbid port 7000 between nodes"));
    }

    /**
     * @param before the conditions of the last status: a condition keeps its time while its status stays
     * @param certificates when the certificates in the Secrets expire
     */
    static List<Condition> of(
            KeyValueStore store,
            Observed seen,
            StorePlan plan,
            CertificateEnds certificates,
            List<Condition> before,
            Instant now) {
        Conditions all = new Conditions(store, seen, plan, before, now);
        return List.of(
                all.condition(ConditionType.Ready, all.ready()),
                all.condition(ConditionType.Progressing, all.progressing()),
                all.condition(ConditionType.Degraded, all.degraded()),
                all.condition(ConditionType.QuorumAvailable, all.isBlind ? NOT_LOOKED : all.quorumAvailable()),
                all.condition(ConditionType.RingStable, all.isBlind ? NOT_LOOKED : all.ringStable()),
                all.condition(ConditionType.FullyReplicated, all.isBlind ? NOT_LOOKED : all.fullyReplicated()),
                all.condition(ConditionType.HandoffDrained, all.handoffDrained()),
                all.condition(ConditionType.CapacityWeightsEffective, all.weights()),
                all.condition(ConditionType.QuorumOverlap, all.quorumOverlap()),
                all.condition(ConditionType.PartitionsSufficient, all.partitions()),
                all.condition(ConditionType.TLSServing, all.tls(certificates)),
                all.condition(ConditionType.Paused, all.paused()),
                all.condition(ConditionType.EvictionAllowed, all.isBlind ? NOT_LOOKED : all.evictions()),
                all.condition(ConditionType.SpreadOverZones, all.isBlind ? NOT_LOOKED : all.zones()),
                all.condition(ConditionType.SizeSupported, all.size()));
    }

    /** Returns how far the change of the ring is, and why Kubernetes does not start nodes that it needs. */
    private String change(RingOperation change) {
        String starts = nodes.notStarted().isEmpty() ? "" : "; " + Obstacles.listed(nodes.notStarted());
        return change.message() + starts + nodes.refusal();
    }

    private ConditionValue ready() {
        Optional<Hold> ringHold =
                plan.ring() instanceof RingDecision.Wait wait ? Optional.of(wait.hold()) : Optional.empty();
        Optional<Hold> stuck = plan.stuck();
        if (stuck.isPresent()) {
            return no(stuck.get());
        } else if (stop.isPresent()) {
            return no(stop.get());
        } else if (seen.ring().isEmpty()) {
            String why = ringHold.map(Hold::message).orElse("the ring is about to be published");
            String trouble = seen.pods().values().stream()
                    .flatMap(pod -> pod.trouble().stream().map(text -> "; " + pod.name() + ": " + text))
                    .findFirst()
                    .orElse("");
            return no(ringHold.map(Hold::reason).orElse(Reason.RingNotPublished), why + trouble + nodes.refusal());
        } else if (nodes.isOwnerMissing()
                || operation.isEmpty() && !nodes.notReady().isEmpty()) {
            return no(Reason.NodesNotReady, nodes.message());
        } else if (cutOff.isPresent()) {
            return no(cutOff.get());
        } else if (!plan.absences().outOfService().isEmpty()) {
            return no(UnreachableNodes.hold(store, seen, plan.absences()).orElseThrow());
        } else if (operation.isPresent()) {
            return no(operation.get().reason(), change(operation.get()));
        } else if (plan.ring() instanceof RingDecision.Send send) {
            return no(
                    Reason.RingNotHeard,
                    "these nodes do not have the newest ring yet: " + String.join(", ", send.nodes()));
        } else if (ringHold.isPresent()) {
            return no(ringHold.get());
        } else if (plan.rollout().unfinished().isPresent() && !(plan.rollout() instanceof RolloutDecision.Later)) {
            String paused = store.getSpec().paused() ? "spec.paused is true; " : "";
            return no(Reason.RollingUpdate, paused + plan.rollout().unfinished().get());
        } else if (!nodes.ending().isEmpty()) {
            return no(Reason.Scaling, nodes.endingMessage());
        } else {
            return yes(Reason.Serving, "all " + nodes.all() + " nodes are serving");
        }
    }

    private ConditionValue progressing() {
        Optional<Hold> stuck = plan.stuck();
        if (store.getSpec().paused()) {
            return no(Reason.Paused, "spec.paused is true");
        } else if (stuck.isPresent()) {
            return no(stuck.get());
        } else if (stop.isPresent()) {
            return stop.get().reason() == Reason.Stopped ? no(stop.get()) : yes(stop.get());
        } else if (operation.isPresent()) {
            return yes(operation.get().reason(), change(operation.get()));
        } else if (plan.rollout() instanceof RolloutDecision.Later later
                && later.hold().isWarning()) {
            return no(later.hold());
        } else if (plan.rollout().unfinished().isPresent()) {
            return yes(Reason.RollingUpdate, plan.rollout().unfinished().get());
        } else if (plan.rollback() instanceof RollbackDecision.Wait wait) {
            return yes(wait.hold());
        } else if (plan.ring() instanceof RingDecision.Wait wait) {
            return yes(wait.hold());
        } else if (!nodes.notReady().isEmpty()) {
            return yes(Reason.NodesNotReady, nodes.message());
        } else if (!nodes.ending().isEmpty()) {
            return yes(Reason.Scaling, nodes.endingMessage());
        } else if (plan.growth().hold().isPresent()) {
            return no(plan.growth().hold().get());
        } else if (!plan.growth().growing().isEmpty()) {
            return yes(
                    Reason.VolumesGrow,
                    "the storage provider is expanding "
                            + Obstacles.listed(plan.growth().growing()));
        } else if (!plan.isAtRest()) {
            return yes(Reason.Working, "a change is in progress");
        } else {
            return otherStorageClass().orElse(no(Reason.AtRest, "the store matches its spec"));
        }
    }

    /** A retained claim keeps its class, whatever the new resource asks for. */
    private Optional<ConditionValue> otherStorageClass() {
        Map<String, String> wanted = new HashMap<>();
        for (NodePool pool : store.getSpec().nodePools()) {
            Optional.ofNullable(pool.storage().storageClassName())
                    .ifPresent(name -> store.nodes().stream()
                            .filter(slot -> slot.pool().equals(pool.name()))
                            .forEach(slot -> wanted.put(slot.name(), name)));
        }
        List<String> others = seen.volumes().stream()
                .filter(volume -> wanted.containsKey(volume.node())
                        && !volume.storageClass().orElse("").equals(wanted.get(volume.node())))
                .map(volume -> volume.name() + " (" + volume.storageClass().orElse("none") + ")")
                .toList();
        return Optional.of(no(
                        Reason.OtherStorageClass,
                        "these volumes keep another StorageClass than their pool names: " + Obstacles.listed(others)
                                + "; to change it, see \"Move to a new pool\" in docs/operate/DRAINS.md"))
                .filter(_ -> !others.isEmpty());
    }

    private ConditionValue degraded() {
        Optional<Hold> stuck = plan.stuck();
        long sharing = live.map(RingHealth::partitionsSharingHosts).orElse(0L);
        Optional<Hold> quarantine = QuarantinedNodes.hold(store, seen, plan.absences());
        Optional<Hold> leaving = LeavingVolumes.hold(seen);
        Optional<Hold> unreachable = UnreachableNodes.hold(store, seen, plan.absences());
        List<String> lost = seen.ring().stream()
                .flatMap(ring -> Members.lostDisks(seen, ring).stream())
                .toList();
        if (quarantine.isPresent()) {
            return yes(quarantine.get());
        } else if (leaving.isPresent()) {
            return yes(leaving.get());
        } else if (stop.isPresent() && stuck.isEmpty()) {
            return no(stop.get());
        } else if (nodes.isOwnerMissing()
                || seen.ring().isPresent()
                        && operation.isEmpty()
                        && !nodes.notReady().isEmpty()) {
            return yes(Reason.NodesNotReady, nodes.message());
        } else if (unreachable.isPresent()) {
            return yes(unreachable.get());
        } else if (!lost.isEmpty()) {
            return yes(
                    Reason.ReplacingDisk,
                    "some partitions lack a replica until the lost disk of " + Obstacles.listed(lost)
                            + " is replaced"
                            + operation.map(change -> ": " + change.message()).orElse(""));
        } else if (stuck.isPresent()) {
            return yes(stuck.get());
        } else if (plan.growth().hold().isPresent()) {
            return yes(plan.growth().hold().get());
        } else if (sharing > 0) {
            return no(
                    Reason.OwnersShareHost,
                    sharing + " partitions have two or more replicas on one host, so one "
                            + "host failure loses several replicas");
        } else if (store.getSpec().lacksLaterSettings()) {
            return no(
                    Reason.OldDefinition,
                    "the KeyValueStore CRD is older than this operator, so Kubernetes drops fields "
                            + "that it does not know: apply the CRD of this version");
        } else {
            return no(Reason.NothingWrong, "no node is missing");
        }
    }

    private ConditionValue evictions() {
        return stop.map(ConditionValue::no)
                .orElseGet(() ->
                        Evictions.of(seen, plan, operation, store.getSpec().paused()));
    }

    private ConditionValue zones() {
        return live.map(health -> ZoneSpread.of(seen.ring().orElseThrow(), health, seen))
                .orElse(unknown(NO_RING));
    }

    private ConditionValue quorumAvailable() {
        if (live.isEmpty()) {
            return no(NO_RING);
        }
        if (lacking == 0) {
            return yes(Reason.EnoughOwners, "every partition can be read and written");
        } else if (stop.isPresent()) {
            return no(stop.get());
        } else if (cutOff.isPresent()) {
            return no(cutOff.get());
        } else {
            return no(Reason.TooFewOwners, lacking + " partitions have too few ready owners");
        }
    }

    private ConditionValue ringStable() {
        Optional<Hold> change = ringChange();
        if (change.isPresent()) {
            return no(change.get());
        } else {
            return yes(Reason.Stable, "epoch " + seen.ring().get().epoch() + ", no partition is moving");
        }
    }

    /** Returns what the ring has yet to go through. */
    private Optional<Hold> ringChange() {
        if (seen.ring().isEmpty()) {
            return Optional.of(NO_RING);
        }
        if (changes.isPresent()) {
            return Optional.of(Hold.waiting(changes.get().phase(), changes.get().message()));
        }
        long moving = live.map(RingHealth::moving).orElse(0L);
        if (moving > 0) {
            String rest = stop.isPresent() ? "; the moves resume when the store is started" : "";
            return Optional.of(Hold.waiting(Reason.Moving, moving + " partitions are moving" + rest));
        }
        return plan.ring() instanceof RingDecision.Wait wait ? Optional.of(wait.hold()) : Optional.empty();
    }

    /** Judges whether all copies are equal, by what the nodes report. */
    private ConditionValue fullyReplicated() {
        if (stop.isPresent()) {
            return unknown(stop.get());
        }
        Optional<Hold> change = ringChange();
        if (change.isPresent()) {
            return no(change.get());
        }
        RingState ring = seen.ring().get();
        FullReplication.Verdict copies = FullReplication.of(
                ring.epoch().number(), stayingMembers(ring).map(this::account).toList());
        return switch (copies.answer()) {
            case YES -> yes(copies.reason(), copies.message());
            case NO -> no(copies.reason(), copies.message());
            case UNKNOWN -> unknown(copies.reason(), copies.message());
        };
    }

    private FullReplication.Node account(Member member) {
        NodePod pod = seen.pods().get(member.name());
        Optional<NodeReport> report = Optional.ofNullable(seen.reports().get(member.name()));
        return new FullReplication.Node(
                member.name(),
                pod != null && pod.isReady() ? FullReplication.READY : pod == null ? "missing" : "not ready",
                report.map(said -> OptionalLong.of(said.epoch().number())).orElse(OptionalLong.empty()),
                report.map(NodeReport::hintedBytes).orElse(OptionalLong.empty()),
                report.map(NodeReport::treePairsDue).orElse(OptionalLong.empty()));
    }

    private static Stream<Member> stayingMembers(RingState ring) {
        return Members.present(ring).stream();
    }

    private ConditionValue handoffDrained() {
        long hinted = seen.reports().values().stream()
                .mapToLong(report -> report.hintedBytes().orElse(0))
                .sum();
        List<String> silent = seen.ring().stream()
                .flatMap(Conditions::stayingMembers)
                .map(Member::name)
                .filter(name -> Optional.ofNullable(seen.reports().get(name))
                        .filter(report -> report.hintedBytes().isPresent())
                        .isEmpty())
                .toList();
        if (hinted > 0) {
            return no(Reason.HintsKept, "nodes hold " + hinted + " bytes of hints for other nodes");
        } else if (isBlind) {
            return NOT_LOOKED;
        } else if (stop.isPresent()) {
            return unknown(stop.get());
        } else if (seen.ring().isEmpty()) {
            return unknown(NO_RING);
        } else if (silent.isEmpty()) {
            return yes(Reason.NoHints, "no node holds hints");
        } else {
            return unknown(Reason.NotReported, Obstacles.listed(silent) + " has not reported its hints");
        }
    }

    private ConditionValue weights() {
        List<String> capped = live.map(RingHealth::capped).orElse(List.of());
        if (live.isEmpty()) {
            return unknown(NO_RING);
        } else if (capped.isEmpty()) {
            return yes(Reason.ByWeight, "every node's share of the data matches its weight");
        } else {
            return no(
                    Reason.Capped,
                    "shares differ from weights, since replicas of a key go to different nodes, "
                            + "hosts and, if there are enough, zones: "
                            + String.join(", ", capped.subList(0, Math.min(NAMED_MAX, capped.size()))));
        }
    }

    private ConditionValue quorumOverlap() {
        Replication replication = store.getSpec().replication();
        int sum = replication.readQuorum() + replication.writeQuorum();
        if (sum > replication.factor()) {
            return yes(
                    Reason.Overlap,
                    "R + W > N: read and write quorums overlap, except for sloppy "
                            + "writes while an owner is unreachable");
        } else {
            return no(
                    Reason.NoOverlap,
                    "R + W = " + sum + " is not more than N = " + replication.factor()
                            + ": a read may miss writes that were acknowledged a moment ago");
        }
    }

    private ConditionValue partitions() {
        double fewest = live.map(RingHealth::fewestReplicas)
                .orElse((double) store.getSpec().partitions()
                        * store.getSpec().replication().factor()
                        / Math.max(1, nodes.all()));
        if (fewest >= REPLICAS_ENOUGH) {
            return yes(Reason.Enough, "%.0f partitions or more per node".formatted(Math.floor(fewest)));
        } else {
            return no(
                    Reason.TooFew,
                    "a node should hold %.1f partitions: too few to divide load evenly; spec.partitions is immutable"
                            .formatted(fewest));
        }
    }

    private ConditionValue size() {
        int pods = store.getSpec().nodePools().stream()
                .mapToInt(NodePool::replicas)
                .sum();
        int replicas =
                store.getSpec().partitions() * store.getSpec().replication().factor();
        return pods <= NODES_SUPPORTED && replicas <= REPLICAS_SUPPORTED
                ? yes(Reason.Supported, "the store is within the supported size")
                : no(
                        Reason.TooLarge,
                        ("the store has %d nodes and %d replicas of partitions, and at most %d and %d are supported:"
                                        + " the operator may need more memory (docs/operate/LARGE-STORES.md)")
                                .formatted(pods, replicas, NODES_SUPPORTED, REPLICAS_SUPPORTED));
    }

    private ConditionValue tls(CertificateEnds certificates) {
        return isBlind && certificates.users().isEmpty() ? NOT_LOOKED : CertificateCheck.of(certificates, now);
    }

    private ConditionValue paused() {
        if (store.getSpec().paused()) {
            return yes(Reason.Paused, "spec.paused is true: the operator reports status, but changes nothing");
        } else {
            return no(Reason.NotPaused, "the operator reconciles the store");
        }
    }

    private Condition condition(ConditionType type, ConditionValue finding) {
        String since = ConditionValue.find(before, type)
                .filter(old -> old.getStatus().equals(finding.status()))
                .map(Condition::getLastTransitionTime)
                .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString());
        return new ConditionBuilder()
                .withType(type.name())
                .withStatus(finding.status())
                .withReason(finding.reason().name())
                .withMessage(finding.message())
                .withObservedGeneration(store.getMetadata().getGeneration())
                .withLastTransitionTime(since)
                .build();
    }
}
