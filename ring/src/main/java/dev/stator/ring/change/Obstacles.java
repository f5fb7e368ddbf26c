package dev.stator.ring.change;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the obstacles of a change, and describes them in one sentence per reason. */
public final class Obstacles {
    private static final int NAMES_MAX = 3;

    private final Map<Obstacle.Reason, String> sentences = new EnumMap<>(Obstacle.Reason.class);
    private final Map<Obstacle.Reason, TreeMap<String, Integer>> waiting = new EnumMap<>(Obstacle.Reason.class);

    Obstacles() {}

    void add(Obstacle.Reason reason, String sentence) {
        sentences.merge(reason, sentence, (before, more) -> before + "; " + more);
    }

    /** Notes that a replica waits for this node. */
    void replicaWaits(Obstacle.Reason reason, String node) {
        waiting.computeIfAbsent(reason, _ -> new TreeMap<>()).merge(node, 1, Integer::sum);
    }

    boolean isEmpty() {
        return sentences.isEmpty() && waiting.isEmpty();
    }

    /** Returns all obstacles, the most urgent first. */
    List<Obstacle> list() {
        List<Obstacle> all = new ArrayList<>();
        for (Obstacle.Reason reason : Obstacle.Reason.values()) {
            String sentence = sentences.get(reason);
            if (sentence != null) {
                all.add(new Obstacle(reason, sentence));
            }
            TreeMap<String, Integer> nodes = waiting.get(reason);
            if (nodes != null) {
                int replicas =
                        nodes.values().stream().mapToInt(Integer::intValue).sum();
                all.add(new Obstacle(
                        reason,
                        replicas + (replicas == 1 ? " replica waits for " : " replicas wait for ")
                                + listed(nodes.keySet()) + ": " + explain(reason)));
            }
        }
        return all;
    }

    private static String explain(Obstacle.Reason reason) {
        return switch (reason) {
            case STORE_IN_DOUBT ->
                "a quarantined node neither sends nor receives replicas; replace its disk, or accept the rollback";
            case DISK_FILLING -> "a node with a nearly full disk receives no replicas; expand the disk, or add nodes";
            case STORE_SILENT -> "unreachable; restart the node, or replace it if its disk is lost";
            case STORE_BEHIND -> "the newest ring is not applied there yet";
            case MOVING -> "data is being copied";
            default -> throw new IllegalStateException("no replica waits because of " + reason);
        };
    }

    /** Returns the first names, and the number of the others. */
    public static String listed(Collection<String> names) {
        List<String> first = names.stream().limit(NAMES_MAX).toList();
        int more = names.size() - first.size();
        return String.join(", ", first) + (more == 0 ? "" : " and " + more + " more");
    }
}
