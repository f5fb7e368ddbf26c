package dev.stator.operator.reconcile;

import dev.stator.operator.plan.model.NodeReport;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import dev.stator.ring.change.SilentDisks;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when each node answered last, and what. So it knows which nodes are silent and which missed one question.
 * All is in memory only: an operator that has just started counts from zero, which only delays a change. Passes of
 * several threads call it.
 */
final class LastAnswers {
    /** For so long a report may stand in for a new one. */
    private static final Duration RECENT = Duration.ofSeconds(15);

    /** @param version of all that makes the report outdated when it changes */
    private record Answer(NodeReport report, @Nullable String version, Instant at) {}

    private final Map<String, Map<String, Answer>> answers = new HashMap<>(); // by cluster and node
    private final Map<String, SilentDisks> clusters = new HashMap<>();

    synchronized Set<DiskId> silent(RingState ring, Set<DiskId> answering, Instant now) {
        return clusters.computeIfAbsent(ring.clusterId(), cluster -> new SilentDisks())
                .of(ring, answering, now);
    }

    /** Returns the recent reports of the nodes whose version is still the same, by name. */
    synchronized Map<String, NodeReport> recent(String clusterId, Map<String, String> versions, Instant now) {
        Map<String, NodeReport> recent = new HashMap<>();
        answers.getOrDefault(clusterId, Map.of()).forEach((node, answer) -> {
            boolean isRecent = Duration.between(answer.at(), now).abs().compareTo(RECENT) < 0;
            if (isRecent && Objects.equals(answer.version(), versions.get(node))) {
                recent.put(node, answer.report());
            }
        });
        return recent;
    }

    /** Notes new reports. Of the earlier ones it keeps only those of the nodes that were not asked. */
    synchronized void answered(
            String clusterId,
            Map<String, NodeReport> reports,
            Set<String> notAsked,
            Map<String, String> versions,
            Instant now) {
        Map<String, Answer> known = answers.computeIfAbsent(clusterId, cluster -> new HashMap<>());
        known.keySet().retainAll(notAsked);
        reports.forEach((node, report) -> known.put(node, new Answer(report, versions.get(node), now)));
    }

    synchronized void forget(String clusterId) {
        answers.remove(clusterId);
        clusters.remove(clusterId);
    }
}
