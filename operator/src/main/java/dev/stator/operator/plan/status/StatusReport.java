package dev.stator.operator.plan.status;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.NodeSlot;
import dev.stator.operator.api.Replication;
import dev.stator.operator.plan.RolloutDecision;
import dev.stator.operator.plan.StorePlan;
import dev.stator.operator.plan.model.CertificateEnds;
import dev.stator.operator.plan.model.ConditionType;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.RingHealth;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.operator.plan.ring.RingProgress;
import dev.stator.operator.plan.ring.RollbackDecision;
import dev.stator.ring.Location;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Composes the status of a store, which {@code kubectl get} and {@code describe} show. */
public final class StatusReport {
    /**
     * Why a store keeps its pods after an upgrade of the operator: another store is upgraded first, and does not
     * become healthy.
     */
    private static final int MEMBERS_MAX = 200;

    private static final Duration RESTART_MAX = Duration.ofMinutes(10);

    private StatusReport() {}

    /**
     * @param endpoint the address for clients
     * @param certificates when the certificates in the Secrets expire
     * @param now the time of conditions that change
     */
    public static KeyValueStoreStatus of(
            KeyValueStore store,
            Observed seen,
            StorePlan plan,
            String endpoint,
            CertificateEnds certificates,
            Instant now) {
        @Nullable KeyValueStoreStatus before = store.getStatus();
        List<Condition> conditionsBefore = before == null ? List.of() : before.conditions();
        Replication replication = store.getSpec().replication();
        Optional<RingHealth> live = seen.ring().map(ring -> new RingHealth(ring, seen, plan.absences()::isReady));
        List<Condition> conditions = Conditions.of(store, seen, plan, certificates, conditionsBefore, now);
        Condition ready = ConditionValue.find(conditions, ConditionType.Ready).orElseThrow();
        return new KeyValueStoreStatus(
                store.getMetadata().getGeneration(),
                seen.clusterId(),
                endpoint,
                replication.factor() + "/" + replication.readQuorum() + "/" + replication.writeQuorum(),
                plan.sizes().values().stream().mapToInt(Integer::intValue).sum(),
                (int) seen.pods().values().stream().filter(NodePod::isReady).count(),
                reported(seen, NodeReport::version),
                reported(seen, report -> report.commit().isEmpty() ? "unknown" : report.commit()),
                restarted(store, plan, ready),
                seen.ring().map(ring -> ring(ring, live.orElseThrow())).orElse(null),
                operation(store, seen, plan, ready, now),
                moves(seen, plan),
                pools(store, seen, plan),
                seen.ring()
                        .map(ring -> members(
                                store,
                                ring,
                                live.orElseThrow(),
                                seen,
                                plan.absences().impaired()))
                        .orElse(List.of()),
                List.of(),
                null,
                null,
                conditions);
    }

    /** Whether nodes have no data to exchange, by their reports. That changes without an event of Kubernetes. */
    public static boolean areCopiesSettled(KeyValueStoreStatus status) {
        return Stream.of("FullyReplicated", "HandoffDrained")
                .allMatch(type -> ConditionValue.find(status.conditions(), type)
                        .filter(condition -> condition.getStatus().equals("True"))
                        .isPresent());
    }

    /** Since when a store is degraded, if that is longer than the restart of a node takes. */
    public static Optional<Instant> degradedSince(List<Condition> conditions, Instant now) {
        return ConditionValue.find(conditions, ConditionType.Degraded)
                .filter(condition -> condition.getStatus().equals("True"))
                .map(condition -> Instant.parse(condition.getLastTransitionTime()))
                .filter(since -> since.plus(RESTART_MAX).isBefore(now));
    }

    /** Whether two statuses differ in numbers and words alone: no condition has another status or reason. */
    public static boolean isSameStory(@Nullable KeyValueStoreStatus before, KeyValueStoreStatus after) {
        return before != null
                && Objects.equals(before.observedGeneration(), after.observedGeneration())
                && reasons(before).equals(reasons(after));
    }

    private static List<String> reasons(KeyValueStoreStatus status) {
        return status.conditions().stream()
                .map(condition -> condition.getType() + condition.getStatus() + condition.getReason())
                .toList();
    }

    /** Returns the text that all nodes report, or all texts while they differ. */
    private static @Nullable String reported(Observed seen, Function<NodeReport, String> part) {
        TreeSet<String> texts = new TreeSet<>();
        seen.reports().values().stream()
                .map(part)
                .filter(text -> !text.isEmpty())
                .forEach(texts::add);
        return texts.isEmpty() ? null : String.join(", ", texts);
    }

    /** An annotation changes no generation, so Ready alone cannot show whether the operator has seen it. */
    private static @Nullable String restarted(KeyValueStore store, StorePlan plan, Condition ready) {
        boolean hasEnded = plan.rollout() instanceof RolloutDecision.Done
                && ready.getStatus().equals("True");
        return Optional.ofNullable(store.getMetadata().getAnnotations())
                .filter(annotations -> hasEnded)
                .map(annotations -> annotations.get(KeyValueStore.RESTART))
                .or(() -> Optional.ofNullable(store.getStatus()).map(KeyValueStoreStatus::restarted))
                .orElse(null);
    }

    private static KeyValueStoreStatus.Ring ring(RingState ring, RingHealth live) {
        return new KeyValueStoreStatus.Ring(
                ring.epoch().number(), ring.partitions(), (int) live.moving(), live.balancePercent());
    }

    /**
     * Returns the data that moves or will move. The size is an estimate, and is missing if no node reports the size of
     * a replica.
     */
    private static KeyValueStoreStatus.@Nullable Plan moves(Observed seen, StorePlan plan) {
        Optional<RingProgress> progress =
                plan.ring().changing().filter(change -> change.replicas().left() > 0);
        if (progress.isEmpty()) {
            return null;
        }
        int moves = progress.get().replicas().left();
        OptionalLong each = seen.replicaBytes();
        OptionalLong seconds = seen.transferRate().secondsFor(moves);
        return new KeyValueStoreStatus.Plan(
                progress.get().isUnapproved() ? plan.approval().plan() : null,
                moves,
                each.isPresent() ? (Long) (moves * each.getAsLong()) : null,
                seconds.isPresent() ? (Long) seen.transferRate().bytesPerSecond() : null,
                seconds.isPresent() ? (Long) seconds.getAsLong() : null);
    }

    private static KeyValueStoreStatus.@Nullable Operation operation(
            KeyValueStore store, Observed seen, StorePlan plan, Condition ready, Instant now) {
        boolean isStopOrStart = Reason.Stopping.isOf(ready) || Reason.Starting.isOf(ready);
        Optional<RingOperation> ring = RingOperation.of(store, seen, plan.ring());
        if (plan.refused().isPresent()
                || ring.isEmpty() && plan.stuck().isPresent()
                || plan.isAtRest() && !isStopOrStart) {
            return null;
        }
        @Nullable KeyValueStoreStatus before = store.getStatus();
        String type = "Create";
        String phase = "Settling";
        String node = null;
        String progress = "";
        if (isStopOrStart) {
            type = Reason.Stopping.isOf(ready) ? "Stop" : "Start";
            phase = ready.getReason();
            progress = ready.getMessage();
        } else if (plan.rollout() instanceof RolloutDecision.Replace replace) {
            type = "RollingUpdate";
            phase = "Replacing";
            node = replace.pods().size() == 1 ? replace.pods().get(0).name() : null;
            progress = replace.progress();
        } else if (ring.isPresent()) {
            type = ring.get().type();
            phase = ring.get().phase().name();
            node = ring.get().node();
            progress = ring.get().moved();
        } else if (plan.rollout() instanceof RolloutDecision.Wait wait) {
            type = "RollingUpdate";
            phase = wait.hold().reason().name();
            progress = wait.progress();
        } else if (plan.rollout().heldBy().isPresent()) {
            type = "RollingUpdate";
            phase = plan.rollout().heldBy().get().reason().name();
            progress = plan.rollout().heldBy().get().message();
        } else if (plan.ring() instanceof RingDecision.Wait wait) {
            phase = wait.hold().reason().name();
            progress = wait.hold().message();
        } else if (plan.ring() instanceof RingDecision.Send send) {
            type = "PublishRing";
            progress = send.nodes().size() + " nodes do not have it yet";
        } else if (plan.ring() instanceof RingDecision.Publish publish) {
            type = "PublishRing";
            progress = publish.story();
        } else if (!(plan.rollback() instanceof RollbackDecision.None)) {
            type = "AcceptRollback";
            if (plan.rollback() instanceof RollbackDecision.Wait wait) {
                phase = wait.hold().reason().name();
                progress = wait.hold().message();
            }
        } else {
            type = "GrowVolumes";
            progress = plan.growth().growths().size() + plan.growth().growing().size() + " volumes";
        }
        String since = now.truncatedTo(ChronoUnit.SECONDS).toString();
        if (before != null
                && before.operation() != null
                && type.equals(before.operation().type())) {
            since = Optional.ofNullable(before.operation().startedAt()).orElse(since);
        }
        return new KeyValueStoreStatus.Operation(type, phase, node, progress, since);
    }

    private static List<KeyValueStoreStatus.Pool> pools(KeyValueStore store, Observed seen, StorePlan plan) {
        List<KeyValueStoreStatus.Pool> pools = new ArrayList<>();
        plan.sizes().forEach((pool, size) -> {
            boolean isNamed = store.getSpec().nodePools().stream()
                    .anyMatch(wanted -> wanted.name().equals(pool));
            if (size == 0 && !isNamed) {
                return;
            }
            long ready = seen.pods().values().stream()
                    .filter(pod -> pod.pool().equals(pool) && pod.isReady())
                    .count();
            pools.add(new KeyValueStoreStatus.Pool(pool, size, (int) ready));
        });
        return pools;
    }

    /** Impaired members are the last to be left out, since a person may need their disk IDs to remove them. */
    private static List<KeyValueStoreStatus.Member> members(
            KeyValueStore store, RingState ring, RingHealth live, Observed seen, Set<String> impaired) {
        Comparator<Member> byName = Comparator.comparing((Member member) -> PoolSizes.poolOf(member.name()))
                .thenComparingInt(member -> PoolSizes.ordinalOf(member.name()));
        Set<String> weightless = store.nodes().stream()
                .filter(node -> node.capacityWeight() == 0)
                .map(NodeSlot::name)
                .collect(Collectors.toSet());
        return ring.members().values().stream()
                .filter(member -> member.state() != Member.State.LEFT)
                .sorted(Comparator.comparing((Member member) -> !impaired.contains(member.name()))
                        .thenComparing(member -> ring.removed().contains(member.id()))
                        .thenComparing(byName))
                .limit(MEMBERS_MAX)
                .sorted(byName)
                .map(member -> new KeyValueStoreStatus.Member(
                        member.name(),
                        member.id().toString(),
                        ring.removed().contains(member.id())
                                ? "REMOVED"
                                : weightless.contains(member.name()) && live.actualShare(member.id()) == 0
                                        ? "EMPTY"
                                        : member.state().name(),
                        Location.of(member.zone()).zone(),
                        weightless.contains(member.name()) ? Integer.valueOf(0) : member.weight(),
                        live.targetShare(member.id()),
                        live.actualShare(member.id()),
                        hinted(seen, member)))
                .toList();
    }

    private static @Nullable Long hinted(Observed seen, Member member) {
        NodeReport report = seen.reports().get(member.name());
        return report == null
                        || !report.diskId().equals(member.id())
                        || report.hintedBytes().isEmpty()
                ? null
                : report.hintedBytes().getAsLong();
    }
}
