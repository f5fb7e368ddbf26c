package dev.stator.cli.command.cluster;

import dev.stator.ring.status.MemberStatus;
import dev.stator.ring.status.StatusDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Sums up what the nodes of a cluster report about each other's liveness, connections and pace. Pure. */
final class PeerViews {
    private final Map<String, Map<String, Integer>> wordsByMember = new TreeMap<>(); // by disk ID, and by name

    /** @param status the {@code /status} of one node */
    void add(StatusDocument status) {
        for (MemberStatus member : status.members()) {
            String name = member.name;
            if (name.equals(status.name)) {
                continue;
            }
            count(member.storeId, member);
            if (!member.state.equals("LEFT")) { // a replaced disk has the name of its successor
                count(name, member);
            }
        }
    }

    private void count(String key, MemberStatus member) {
        wordsByMember.computeIfAbsent(key, first -> new TreeMap<>()).merge(wordFor(member), 1, Integer::sum);
    }

    private static String wordFor(MemberStatus member) {
        String liveness = member.liveness.toLowerCase(Locale.ROOT);
        if (!liveness.equals("alive")) {
            return liveness.isEmpty() ? "unknown" : liveness;
        }
        if (member.disk.equals("in_doubt")) {
            return "in doubt";
        }
        return !member.reachable ? "unreachable" : member.slow ? "slow" : "alive";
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
