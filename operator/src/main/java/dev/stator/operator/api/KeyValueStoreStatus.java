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
        @JsonPropertyDescription("The status describes this metadata.generation.") @Nullable
        Long observedGeneration,

        @JsonPropertyDescription(
                "clusterId is the UID of the resource that first created the data. Retained volumes carry"
                        + " it in the label stator.dev/cluster-id.")
        @Nullable
        String clusterId,

        @JsonPropertyDescription("Clients inside the Kubernetes cluster reach the store at this endpoint.") @Nullable
        String endpoint,

        @JsonPropertyDescription("quorum shows N/R/W, such as 3/2/2.") @Nullable
        String quorum,

        @JsonPropertyDescription("nodes is the number of nodes in all pools.") @Nullable
        Integer nodes,

        @JsonPropertyDescription("readyNodes is the number of ready nodes.") @Nullable
        Integer readyNodes,

        @JsonPropertyDescription("The nodes run this version of Stator.") @Nullable
        String version,

        @JsonPropertyDescription("The nodes were built from this commit. During an upgrade it lists all their commits,"
                + " with 'unknown' for nodes that report none.")
        @Nullable
        String commit,

        @JsonPropertyDescription(
                "restarted is the value of the annotation stator.dev/restart whose rolling restart finished last.")
        @Nullable
        String restarted,

        @JsonPropertyDescription("ring summarises the assignment of partitions to nodes.") @Nullable
        Ring ring,

        @JsonPropertyDescription("operation describes the change in progress. It is absent when there is none.")
        @Nullable
        Operation operation,

        @JsonPropertyDescription("plan describes the data that is moving or about to move.") @Nullable
        Plan plan,

        @JsonPropertyDescription("pools lists the current state of each pool.")
        List<Pool> pools,

        @JsonPropertyDescription("members lists the members of the ring. Of more than 200, it lists the impaired ones"
                + " and then the first others.")
        List<Member> members,

        @JsonPropertyDescription("links lists the replication state towards each linked store.")
        List<Link> links,

        @JsonPropertyDescription("backup reports the results of spec.backup.") @Nullable
        BackupStatus backup,

        @JsonPropertyDescription("restore reports the progress of spec.restoreFrom.") @Nullable
        RestoreStatus restore,

        @JsonPropertyDescription("The conditions are Ready, Progressing, Degraded, QuorumAvailable, RingStable,"
                + " FullyReplicated, HandoffDrained, CapacityWeightsEffective, QuorumOverlap,"
                + " PartitionsSufficient, TLSServing, Paused, EvictionAllowed, SpreadOverZones and SizeSupported."
                + " A store with links"
                + " also has LinksInStep, and a store with backups has BackedUp.")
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
                commit,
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
            @JsonPropertyDescription("name identifies the other store.")
            String name,

            @JsonPropertyDescription("state is InStep, CatchingUp, Unreachable, Refused or Paused.")
            String state,

            @JsonPropertyDescription(
                    "lagSeconds is the age of the oldest write or comparison that waits for the other store.")
            long lagSeconds,

            @JsonPropertyDescription("message gives the reason for the state, and says what to do.")
            String message) {
        public Link {
            message = message == null ? "" : message;
        }
    }

    /** A summary of the ring. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Ring(
            @JsonPropertyDescription("epoch is the version of the ring. Each change increments it.") @Nullable
            Long epoch,

            @JsonPropertyDescription("The key space has this many partitions.") @Nullable
            Integer partitions,

            @JsonPropertyDescription("This many partition replicas are moving to another node.") @Nullable
            Integer moving,

            @JsonPropertyDescription(
                    "balancePercent says how close the fullest node is to its weighted share; 100 is exact.")
            @Nullable
            Integer balancePercent) {}

    /** A change under way. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Operation(
            @JsonPropertyDescription(
                    "type is the kind of change, such as Scale, Rebalance, ReplaceDisk or RollingUpdate.")
            @Nullable
            String type,

            @JsonPropertyDescription("phase is the current step of the change, or the reason why it waits.") @Nullable
            String phase,

            @JsonPropertyDescription("node names the node that the change concerns.") @Nullable
            String node,

            @JsonPropertyDescription("progress says in words what is done and what is left.") @Nullable
            String progress,

            @JsonPropertyDescription("The change began at this time.") @Nullable
            String startedAt) {}

    /** Data that has not arrived at its new nodes. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Plan(
            @JsonPropertyDescription("Setting the annotation stator.dev/approve-plan to this ID starts the plan. It is"
                    + " absent when no plan waits for approval.")
            @Nullable
            String id,

            @JsonPropertyDescription("This many partition replicas will move.") @Nullable
            Integer moves,

            @JsonPropertyDescription("bytes estimates how many bytes will move.") @Nullable
            Long bytes,

            @JsonPropertyDescription("The nodes have received this many bytes of values a second in the last minute.")
            @Nullable
            Long bytesPerSecond,

            @JsonPropertyDescription("secondsLeft estimates how long the remaining moves take at that rate.") @Nullable
            Long secondsLeft) {}

    /** The current state of a pool. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Pool(
            @JsonPropertyDescription("name is the name of the pool.") @Nullable
            String name,

            @JsonPropertyDescription("replicas is the number of nodes in the pool.") @Nullable
            Integer replicas,

            @JsonPropertyDescription("readyReplicas is the number of ready nodes in the pool.") @Nullable
            Integer readyReplicas) {}

    /** A member of the ring as the nodes report it. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Member(
            @JsonPropertyDescription("name is the name of the node's pod.") @Nullable
            String name,

            @JsonPropertyDescription(
                    "storeId is the disk ID, which identifies the node's data. A wiped disk gets a new one.")
            @Nullable
            String storeId,

            @JsonPropertyDescription("state is ACTIVE, LEAVING, REMOVED or EMPTY. An EMPTY node runs but holds no data,"
                    + " because its weight is 0.")
            @Nullable
            String state,

            @JsonPropertyDescription("zone is the failure domain of the node.") @Nullable
            String zone,

            @JsonPropertyDescription("capacityWeight is the capacity of the node relative to other nodes.") @Nullable
            Integer capacityWeight,

            @JsonPropertyDescription("The node should hold this fraction of all replicas.") @Nullable
            Double targetShare,

            @JsonPropertyDescription("The node holds this fraction of all replicas.") @Nullable
            Double actualShare,

            @JsonPropertyDescription("The node stores this many bytes of hints for other nodes.") @Nullable
            Long hintedBytes) {}
}
