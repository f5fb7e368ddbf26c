package dev.stator.e2e.large;

import java.util.Optional;
import java.util.stream.DoubleStream;

/** The metrics of one node, in the text format of Prometheus. */
public record Metrics(String text) {
    /** Returns the sum over all labels; 0 if the node has no such metric. */
    public double sum(String name) {
        return samples(name, "").sum();
    }

    /** Returns what the last collection of G1's old generation has left in it; 0 before the first. */
    public long oldGenerationBytes() {
        return (long)
                samples("jvm_memory_pool_collection_used_bytes", "G1 Old Gen").sum();
    }

    int reachableMembers() {
        return (int) samples("stator_members", "\"reachable\"").sum();
    }

    /** Returns why the copies of this node may differ from those of the others; empty if they are equal. */
    public Optional<String> difference(int members) {
        if (reachableMembers() < members) {
            return Optional.of("reaches " + reachableMembers() + " of " + members + " members");
        }
        long due = (long) sum("stator_tree_pairs_due");
        return Waiting.unless(due == 0, "has " + due + " comparisons due");
    }

    /** Returns the background work of this node; empty if it is settled. A release without an index builds none. */
    Optional<String> work(int members) {
        double built = samples("stator_index_built_ratio", "").min().orElse(1);
        return difference(members)
                .or(() -> Waiting.unless(built >= 1, "has built " + (int) (100 * built) + " % of its index"))
                .or(() -> Waiting.unless(sum("stator_rocksdb_num_running_compactions") == 0, "compacts"));
    }

    private DoubleStream samples(String name, String label) {
        return text.lines()
                .filter(line -> (line.startsWith(name + " ") || line.startsWith(name + "{")) && line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
    }
}
