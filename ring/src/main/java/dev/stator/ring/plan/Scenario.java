package dev.stator.ring.plan;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A sequence of cluster states. The planner plans each step from the table of the one before, without a real cluster.
 * The name identifies a node; a node that a step does not list has left, and its replicas move to others.
 *
 * @param factor N
 * @param partitions Q
 */
public record Scenario(String name, int factor, int partitions, List<Step> steps) {

    /** The nodes of one step. */
    public record Step(List<Node> nodes) {
        public Step {
            nodes = List.copyOf(nodes);
        }
    }

    /** One node of a step. */
    public record Node(String name, String zone, int weight) {}

    /** Checks all steps, so that a mistake is found before planning starts. */
    public Scenario {
        steps = List.copyOf(steps);
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("a scenario has at least one step");
        }
        Map<String, DiskId> ids = ids(steps);
        for (int i = 0; i < steps.size(); i++) {
            Set<String> names = new HashSet<>();
            for (Node node : steps.get(i).nodes()) {
                if (!names.add(node.name())) {
                    throw new IllegalArgumentException("step " + (i + 1) + ": a node is listed twice: " + node.name());
                }
            }
            try {
                PlanRequest.initial(capacities(steps.get(i), ids), factor, partitions);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("step " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
    }

    /**
     * Plans all steps, and passes on each report at once.
     *
     * @param nanoTime the caller's clock, in nanoseconds, since this module reads no clock
     */
    public void run(LongSupplier nanoTime, Consumer<StepReport> reports) {
        Map<String, DiskId> ids = ids(steps);
        List<List<DiskId>> table = List.of();
        for (int i = 0; i < steps.size(); i++) {
            long start = nanoTime.getAsLong();
            Plan plan =
                    PlacementPlanner.plan(new PlanRequest(capacities(steps.get(i), ids), factor, partitions, table));
            double seconds = (nanoTime.getAsLong() - start) / 1e9;
            table = plan.table();
            reports.accept(StepReport.of(i + 1, plan, seconds));
        }
    }

    /** Makes a disk ID for each node, from the rank of its name among all names. */
    private static Map<String, DiskId> ids(List<Step> steps) {
        Set<String> names = new TreeSet<>();
        for (Step step : steps) {
            step.nodes().forEach(node -> names.add(node.name()));
        }
        Map<String, DiskId> ids = new TreeMap<>();
        for (String name : names) {
            ids.put(name, new DiskId(0, ids.size() + 1L));
        }
        return ids;
    }

    private static List<WeightedDisk> capacities(Step step, Map<String, DiskId> ids) {
        List<WeightedDisk> capacities = new ArrayList<>();
        for (Node node : step.nodes()) {
            DiskId id = ids.get(node.name());
            if (id == null) {
                throw new IllegalStateException("no id for " + node.name());
            }
            if (node.weight() < 1 || node.weight() > Member.MAX_WEIGHT) { // WeightedDisk would report the disk ID
                throw new IllegalArgumentException(
                        node.name() + ": the weight must be 1.." + Member.MAX_WEIGHT + ", not " + node.weight());
            }
            if (node.zone().isEmpty()) {
                throw new IllegalArgumentException(node.name() + ": a node needs a zone");
            }
            capacities.add(new WeightedDisk(id, node.zone(), node.weight()));
        }
        return capacities;
    }
}
