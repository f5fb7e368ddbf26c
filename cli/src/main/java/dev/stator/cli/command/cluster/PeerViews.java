package dev.stator.cli.command.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Sums up what the nodes of a cluster report about each other's liveness, connections and pace. Pure. */
final class PeerViews {
    private final Map<String, Map<String, Integer>> wordsByMember = new TreeMap<>(); // by disk ID, and by name

    /** @param status the {@code /status} of one node */
    void add(JsonNode status) {
        for (JsonNode member : status.path("members")) {
            String name = member.path("name").asText();
            if (name.equals(status.path("name").asText())) {
                continue;
            }
            count(member.path("storeId").asText(), member);
            if (!member.path("state").asText().equals("LEFT")) { // a replaced disk has the name of its successor
                count(name, member);
            }
        }
    }

    private void count(String key, JsonNode member) {
        wordsByMember.computeIfAbsent(key, first -> new TreeMap<>()).merge(wordFor(member), 1, Integer::sum);
    }

    private static String wordFor(JsonNode member) {
        String liveness = member.path("liveness").asText("").toLowerCase(Locale.ROOT);
        if (!liveness.equals("alive")) {
            return liveness.isEmpty() ? "unknown" : liveness;
        }
        if (member.path("disk").asText("").equals("in_doubt")) {
            return "in doubt";
        }
        return !member.path("reachable").asBoolean()
                ? "unreachable"
                : member.path("slow").asBoolean() ? "slow" : "alive";
    }

    /**
     * Returns one word where all nodes agree, such as "alive" or "dead", else a count for each: "alive to 1, suspect to
     * 2". Returns "-" when no other node has answered.
     *
     * @param member the disk ID, or the name of a node that does not say it
     */
    String of(String member) {
        Map<String, Integer> words = wordsByMember.getOrDefault(member, Map.of());
        if (words.size() == 1) {
            return words.keySet().iterator().next();
        }
        List<String> parts = new ArrayList<>();
        words.forEach((word, count) -> parts.add(word + " to " + count));
        return parts.isEmpty() ? "-" : String.join(", ", parts);
    }
}
