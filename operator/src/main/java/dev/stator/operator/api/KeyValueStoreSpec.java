package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The spec of a store. Every field except {@code nodePools} has a default, which is written only here. */
@ValidationRule(value = Rules.ENOUGH_NODES, message = Rules.ENOUGH_NODES_MESSAGE, fieldPath = ".nodePools")
@ValidationRule(value = Rules.ENOUGH_OWNERS, message = Rules.ENOUGH_OWNERS_MESSAGE, fieldPath = ".nodePools")
@ValidationRule(value = Rules.PARTITIONS_POWER, message = Rules.PARTITIONS_POWER_MESSAGE, fieldPath = ".partitions")
@ValidationRule(
        value = Rules.PARTITIONS_FIXED,
        message = Rules.PARTITIONS_FIXED_MESSAGE,
        fieldPath = ".partitions",
        reason = Rules.FORBIDDEN)
@ValidationRule(
        value = Rules.CONFLICT_RESOLUTION_FIXED,
        message = Rules.CONFLICT_RESOLUTION_FIXED_MESSAGE,
        fieldPath = ".conflictResolution",
        reason = Rules.FORBIDDEN)
@ValidationRule(
        value = Rules.DURABILITY_FIXED,
        message = Rules.DURABILITY_FIXED_MESSAGE,
        fieldPath = ".durability",
        reason = Rules.FORBIDDEN)
@ValidationRule(
        value = Rules.RESTORE_NEW,
        message = Rules.RESTORE_NEW_MESSAGE,
        fieldPath = ".restoreFrom",
        reason = Rules.FORBIDDEN)
@ValidationRule(value = Rules.RESTORE_UNLINKED, message = Rules.RESTORE_UNLINKED_MESSAGE, fieldPath = ".links")
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ForReleasesWithout(Addition.LATER_SETTINGS)
public record KeyValueStoreSpec(
        @JsonPropertyDescription(
                "replication sets the number of replicas of each key, and the read and write quorums. It is immutable.")
        @Default("{\"factor\": 3, \"readQuorum\": 2, \"writeQuorum\": 2, \"quorum\": \"Sloppy\"}")
        Replication replication,

        @JsonPropertyDescription(
                "partitions is the number of equal ranges into which consistent hashing divides the keys, a"
                        + " power of two from 16 to 1048576. Data is placed and moved by partition. Choose about 100"
                        + " for each node that the store may ever have. It is immutable.")
        @Min(16)
        @Max(1_048_576)
        @Default("1024")
        int partitions,

        @JsonPropertyDescription(
                "conflictResolution decides between concurrent writes of a key. Siblings keeps all of them,"
                        + " and clients merge them. LastWriteWins keeps the write with the latest timestamp, and loses"
                        + " the others. It is immutable.")
        @Default("Siblings")
        ConflictResolution conflictResolution,

        @JsonPropertyDescription(
                "durability sets when a node acknowledges a write. With Fsync, the write is on disk. With"
                        + " Buffered, it is in memory and reaches the disk within a second, so a power cut can lose"
                        + " it. It is immutable.")
        @Default("Fsync")
        Durability durability,

        @JsonPropertyDescription("A node pool is a group of equal nodes. To scale, change a pool's replicas, or add or"
                + " remove a pool. The pools need at least replication.factor nodes in total.")
        @Required
        @Size(min = 1, max = 32)
        List<NodePool> nodePools,

        @JsonPropertyDescription("limits restricts what clients may store.")
        @Default("{\"maxValueBytes\": 1048576, \"maxSiblings\": 100}")
        Limits limits,

        @JsonPropertyDescription(
                "With hinted handoff, a node stores writes for an unreachable owner as hints, and delivers"
                        + " them when the owner returns.")
        @Default("{\"maxBytesPerNode\": \"2Gi\"}")
        HintedHandoff hintedHandoff,

        @JsonPropertyDescription(
                "rebalance controls how data moves when nodes join or leave, or when their weights change.")
        @Default("{\"mode\": \"Automatic\", \"maxConcurrentTransfers\": 2, \"targetP99Millis\": 50}")
        Rebalance rebalance,

        @JsonPropertyDescription(
                "After this time, such as 15m or 1h30m, the operator replaces a volume that is bound to"
                        + " one host whose Node is deleted or out of service. It deletes the volume only while the"
                        + " other owners have every acknowledged write. By default, it replaces no volume.")
        @Pattern("^([0-9]{1,6}[smhd]){1,4}$")
        @Nullable
        String replaceLostDisksAfter,

        @JsonPropertyDescription("service configures the Service through which clients reach the store.")
        @Default("{\"type\": \"ClusterIP\", \"port\": 8443}")
        ClientService service,

        @JsonPropertyDescription(
                "tls configures the certificate of port 8443. Nodes serve a changed certificate within two"
                        + " minutes, without a restart.")
        @Default("{\"type\": \"OperatorManaged\"}")
        ClientTls tls,

        @JsonPropertyDescription(
                "networkPolicy makes the operator create a NetworkPolicy that restricts connections to the"
                        + " nodes. By default, it creates none.")
        @Nullable
        NetworkAccess networkPolicy,

        @JsonPropertyDescription(
                "links configures asynchronous replication with other stores, in both directions. A change"
                        + " restarts no pod.")
        @Nullable
        Links links,

        @JsonPropertyDescription("backup schedules backups to S3-compatible object storage. A change restarts no pod.")
        @Nullable
        Backup backup,

        @JsonPropertyDescription("restoreFrom fills a new store from a backup, once. The condition Ready waits for the"
                + " restore. The field cannot be added later.")
        @Nullable
        RestoreSource restoreFrom,

        @JsonPropertyDescription(
                "deletionPolicy decides what happens to the volumes when this resource is deleted. Retain"
                        + " keeps them, and a store with the same name and settings adopts them. Delete deletes them"
                        + " with all data.")
        @Default("Retain")
        DeletionPolicy deletionPolicy,

        @JsonPropertyDescription(
                "If paused is true, the operator reports the status and changes nothing but certificates."
                        + " The nodes keep serving.")
        @Default("false")
        boolean paused,

        @JsonPropertyDescription(
                "If stopped is true, the store has no pods. It keeps its volumes, certificates and ring,"
                        + " and starts again when stopped is false.")
        @Default("false")
        boolean stopped,

        @JsonPropertyDescription(
                "image is the container image of the nodes. The default is the image of the operator's own version.")
        @Size(min = 1, max = 1024)
        @Nullable
        String image,

        @JsonPropertyDescription("commonMetadata adds labels and annotations to all objects of the store, including its"
                + " pods, claims and Jobs. A change restarts the nodes.")
        @Nullable
        ObjectMetadata commonMetadata) {

    public KeyValueStoreSpec {
        nodePools = List.copyOf(nodePools);
        tls = tls == null ? ClientTls.DEFAULT : tls; // an API server with an older resource definition sends no tls
    }

    /** Returns the setting, or its default: an API server with the definition of the first release sends none. */
    @Override
    public Rebalance rebalance() {
        return rebalance == null ? Rebalance.DEFAULT : rebalance;
    }

    /** Returns whether the API server has the definition of the first release. It drops settings that came later. */
    public boolean lacksLaterSettings() {
        return rebalance == null;
    }
}
