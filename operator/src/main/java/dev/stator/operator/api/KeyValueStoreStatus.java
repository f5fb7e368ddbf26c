package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The state that the operator saw last. It is for users and their tools; the operator decides nothing from it. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record KeyValueStoreStatus(
        @JsonPropertyDescription("metadata.generation that this status speaks of.") @Nullable
        Long observedGeneration,

        @JsonPropertyDescription(
                "UID of the resource that first made the data. Volumes that were kept bear it as the label "
                        + "stator.dev/cluster-id.")
        @Nullable
        String clusterId,

        @JsonPropertyDescription("Where clients inside the Kubernetes cluster reach the store.") @Nullable
        String endpoint,

        @JsonPropertyDescription("N/R/W, such as 3/2/2.") @Nullable
        String quorum,

        @JsonPropertyDescription("Nodes over all pools.") @Nullable
        Integer nodes,

        @JsonPropertyDescription("Nodes that are ready.") @Nullable
        Integer readyNodes,

        @JsonPropertyDescription("Version of Stator that the nodes run.") @Nullable
        String version,

        @JsonPropertyDescription("Value of the annotation stator.dev/restart whose restart has ended last.") @Nullable
        String restarted,

        @JsonPropertyDescription("Who owns which partitions, in short.") @Nullable
        Ring ring,

        @JsonPropertyDescription("What the operator is doing now. Absent at rest.") @Nullable
        Operation operation,

        @JsonPropertyDescription("What is about to move, or moves now.") @Nullable
        Plan plan,

        @JsonPropertyDescription("The pools as they are.") List<Pool> pools,

        @JsonPropertyDescription("The first 200 members of the ring.")
        List<Member> members,

        @JsonPropertyDescription("What this store still has to send to each linked store.")
        List<Link> links,

        @JsonPropertyDescription("The results of spec.backup.") @Nullable
        BackupStatus backup,

        @JsonPropertyDescription("How far spec.restoreFrom is.") @Nullable
        RestoreStatus restore,

        @JsonPropertyDescription(
                "What is true of the store now: Ready, Progressing, Degraded, QuorumAvailable, RingStable,"
                        + " FullyReplicated, HandoffDrained, CapacityWeightsEffective, QuorumOverlap,"
                        + " PartitionsSufficient, TLSServing, Paused, with links LinksInStep, and with backups"
                        + " BackedUp.")
        List<Condition> conditions) {

    public KeyValueStoreStatus {
        pools = pools == null ? List.of() : List.copyOf(pools);
        members = members == null ? List.of() : List.copyOf(members);
        links = links == null ? List.of() : List.copyOf(links);
        conditions = conditions == null ? List.of() : List.copyOf(conditions);
    }

    /** Returns this status with links and their condition. */
    public KeyValueStoreStatus with(List<Link> linked, Condition inStep) {
        return with(linked, backup, restore, conditions).with(inStep);
    }

    public KeyValueStoreStatus with(BackupStatus backups) {
        return with(links, backups, restore, conditions);
    }

    public KeyValueStoreStatus with(RestoreStatus restored) {
        return with(links, backup, restored, conditions);
    }

    /** Returns this status with a condition in place of the one of its type, or else after all others. */
    public KeyValueStoreStatus with(Condition condition) {
        Map<String, Condition> all = new LinkedHashMap<>();
        conditions.forEach(known -> all.put(known.getType(), known));
        all.put(condition.getType(), condition);
        return with(links, backup, restore, List.copyOf(all.values()));
    }

    private KeyValueStoreStatus with(
            List<Link> linked, @Nullable BackupStatus backups, @Nullable RestoreStatus restored, List<Condition> all) {
        return new KeyValueStoreStatus(
                observedGeneration,
                clusterId,
                endpoint,
                quorum,
                nodes,
                readyNodes,
                version,
                restarted,
                ring,
                operation,
                plan,
                pools,
                members,
                linked,
                backups,
                restored,
                all);
    }

    /** The link to another store. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Link(
            @JsonPropertyDescription("Name of the other store.")
            String name,

            @JsonPropertyDescription("InStep, CatchingUp, Unreachable, Refused or Paused.")
            String state,

            @JsonPropertyDescription("Age of the oldest write or comparison that waits for the other store.")
            long lagSeconds,

            @JsonPropertyDescription("The reason of the state, and what to do.")
            String message) {
        public Link {
            message = message == null ? "" : message;
        }
    }

    /** A summary of the ring. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Ring(
            @JsonPropertyDescription("Version of the ring. Each change makes the next.") @Nullable
            Long epoch,

            @JsonPropertyDescription("Partitions of the key space.") @Nullable
            Integer partitions,

            @JsonPropertyDescription("Replicas of partitions that are moving to another node.") @Nullable
            Integer moving,

            @JsonPropertyDescription("How near the fullest node is to its weighted share, in percent: 100 is exact.")
            @Nullable
            Integer balancePercent) {}

    /** A change under way. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Operation(
            @JsonPropertyDescription("What kind of change.") @Nullable
            String type,

            @JsonPropertyDescription("How far it is.") @Nullable
            String phase,

            @JsonPropertyDescription("Name of the node that it is about.") @Nullable
            String node,

            @JsonPropertyDescription("What is done and what is left, in words.") @Nullable
            String progress,

            @JsonPropertyDescription("When it began.") @Nullable
            String startedAt) {}

    /** Data that has not arrived at its new nodes. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Plan(
            @JsonPropertyDescription(
                    "With this id the annotation stator.dev/approve-plan lets the plan begin. Absent when nothing"
                            + " waits for that.")
            @Nullable
            String id,

            @JsonPropertyDescription("Replicas of partitions that will move.") @Nullable
            Integer moves,

            @JsonPropertyDescription("Bytes that will move, as far as known.") @Nullable
            Long bytes) {}

    /** The current state of a pool. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Pool(
            @JsonPropertyDescription("Name of the pool.") @Nullable
            String name,

            @JsonPropertyDescription("Nodes that it has.") @Nullable
            Integer replicas,

            @JsonPropertyDescription("Nodes of it that are ready.") @Nullable
            Integer readyReplicas) {}

    /** A member of the ring as the nodes report it. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Member(
            @JsonPropertyDescription("Name of the node's pod.") @Nullable
            String name,

            @JsonPropertyDescription("Identity of the node's data. A wiped disk gets a new one.") @Nullable
            String storeId,

            @JsonPropertyDescription(
                    "State in the ring, such as ACTIVE. EMPTY: the node runs and holds nothing, as its weight is 0.")
            @Nullable
            String state,

            @JsonPropertyDescription("Failure domain that the node is in.") @Nullable
            String zone,

            @JsonPropertyDescription("Capacity relative to the others'.") @Nullable
            Integer capacityWeight,

            @JsonPropertyDescription("Fraction of all replicas that the node should hold.") @Nullable
            Double targetShare,

            @JsonPropertyDescription("Fraction of all replicas that the node holds.") @Nullable
            Double actualShare,

            @JsonPropertyDescription("Bytes that the node keeps for others until they are back.") @Nullable
            Long hintedBytes) {}
}
