package dev.stator.operator.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.change.DiskReport;
import dev.stator.ring.change.TransferRate;
import dev.stator.ring.link.LinkReport;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Asks a node's admin port. An unreachable node gives no answer, which never means "no". */
public final class NodeAdmin {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int ANSWER_BYTES_MAX = 32 << 20;

    private NodeAdmin() {}

    /** Returns the status that the node reports about itself. */
    public static Optional<JsonNode> status(String adminUrl) {
        return json(adminUrl + "/status");
    }

    /** Returns the status without the list of all members. Nodes of older releases return the whole one. */
    static Optional<JsonNode> briefStatus(String adminUrl) {
        return json(adminUrl + "/status?brief=true");
    }

    private static Optional<JsonNode> json(String url) {
        Optional<String> page = get(url);
        try {
            return page.isEmpty() ? Optional.empty() : Optional.of(JSON.readTree(page.get()));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    public static boolean isReady(String adminUrl) {
        return get(adminUrl + "/readyz").isPresent();
    }

    /**
     * Returns why the node serves nothing, with its advice, if its disk seems to be an older copy (PROTOCOL rule 20).
     */
    public static Optional<String> quarantine(String adminUrl) {
        return status(adminUrl).flatMap(NodeAdmin::quarantineAndAdvice);
    }

    public static Optional<String> quarantineAndAdvice(JsonNode status) {
        return quarantine(status)
                .map(why -> status.has("inDoubtAdvice")
                        ? why + "; " + status.path("inDoubtAdvice").asText()
                        : why);
    }

    /** Returns why the node serves nothing, without its advice: the operator knows more than one node. */
    static Optional<String> quarantine(JsonNode status) {
        return Optional.of(status.path("inDoubt")).filter(JsonNode::isTextual).map(JsonNode::asText);
    }

    /** Returns the size of the hints that the node keeps for other nodes, by its report. */
    public static OptionalLong hintedBytes(JsonNode status) {
        JsonNode hints = status.path("hints");
        if (!hints.isObject()) {
            return count(status.path("hintedBytes"));
        }
        long bytes = 0;
        for (JsonNode target : hints) {
            OptionalLong kept = count(target.path("bytes"));
            if (kept.isEmpty()) {
                return kept;
            }
            bytes += kept.getAsLong();
        }
        return OptionalLong.of(bytes);
    }

    /** For a node of an older release, each hint is needed until it is best-effort. */
    static boolean holdsNeededHints(JsonNode status) {
        return status.path("hintsNeeded")
                .asBoolean(status.path("hints")
                        .valueStream()
                        .anyMatch(kept -> kept.path("count").asLong()
                                > kept.path("bestEffort").asLong()));
    }

    /** Returns how many comparisons with other owners the node still has to make, by its report. */
    public static OptionalLong treePairsDue(JsonNode status) {
        return count(status.path("treePairsDue"));
    }

    /** Returns about how many bytes an owned partition takes on the node, by its report. */
    static OptionalLong replicaBytes(JsonNode status) {
        return count(status.path("partitionBytes"));
    }

    /** Returns how fast replicas are copied to the node, by its report. Older releases report no rate. */
    public static TransferRate transferRate(JsonNode status) {
        return new TransferRate(
                status.path("transferBytesPerSecond").asLong(),
                status.path("transferReplicasPerSecond").asDouble());
    }

    /** Returns the members of the ring that the node cannot reach, by its report. */
    static Set<DiskId> unreachable(JsonNode status) {
        Set<DiskId> unreachable = new HashSet<>();
        status.path("unreachable").forEach(disk -> unreachable.add(DiskId.parse(disk.asText())));
        for (JsonNode member : status.path("members")) {
            if (!member.path("reachable").asBoolean(true)) {
                unreachable.add(DiskId.parse(member.path("storeId").asText()));
            }
        }
        return Set.copyOf(unreachable);
    }

    /** Returns the progress of the node with changes of the ring, by its report; empty if a part of that is missing. */
    public static Optional<DiskReport> diskReport(JsonNode status) {
        OptionalLong settled = count(status.path("settled"));
        Optional<Set<Integer>> unfilled = partitions(status.path("unfilledPartitions"));
        OptionalLong hints = count(status.path("hintsTotal"));
        JsonNode sealed = status.path("sealed");
        Optional<DiskReport.Disk> disk = disk(status.path("disk").path("state").asText());
        if (settled.isEmpty() || unfilled.isEmpty() || hints.isEmpty() || !sealed.isBoolean() || disk.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new DiskReport(
                new RingEpoch(settled.getAsLong()),
                unfilled.get(),
                sealed.asBoolean(),
                hints.getAsLong(),
                quarantine(status).isPresent(),
                disk.get()));
    }

    /** Returns the node's links to other stores, by its report; empty if its release knows no links. */
    public static Optional<List<LinkReport>> links(JsonNode status) {
        return Optional.of(status.path(LinkReport.STATUS_FIELD))
                .filter(JsonNode::isArray)
                .map(links -> links.valueStream()
                        .map(link -> LinkReport.fromMap(JSON.convertValue(link, Object.class)))
                        .toList());
    }

    private static Optional<Set<Integer>> partitions(JsonNode said) {
        Set<Integer> partitions = new HashSet<>();
        for (JsonNode partition : said) {
            if (!partition.isInt()) {
                return Optional.empty();
            }
            partitions.add(partition.asInt());
        }
        return said.isArray() ? Optional.of(partitions) : Optional.empty();
    }

    private static Optional<DiskReport.Disk> disk(String state) {
        return Arrays.stream(DiskReport.Disk.values())
                .filter(disk -> disk.name().equalsIgnoreCase(state))
                .findFirst();
    }

    /** Returns the number. A value that is not a number is missing: it must not count as zero. */
    private static OptionalLong count(JsonNode said) {
        return said.isIntegralNumber() && said.asLong() >= 0 ? OptionalLong.of(said.asLong()) : OptionalLong.empty();
    }

    private static Optional<String> get(String url) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            int status = connection.getResponseCode();
            try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
                byte[] bytes = body == null ? new byte[0] : body.readNBytes(ANSWER_BYTES_MAX);
                return status == 200 ? Optional.of(new String(bytes, StandardCharsets.UTF_8)) : Optional.empty();
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
