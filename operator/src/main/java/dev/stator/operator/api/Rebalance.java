package dev.stator.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** Controls how data moves when nodes join or leave, or when their weights change. */
public record Rebalance(
        @JsonPropertyDescription(
                "mode decides when data moves. With Automatic, it moves at once. With Manual, it moves when"
                        + " you approve status.plan with the annotation stator.dev/approve-plan. Both modes replace"
                        + " the replicas of a lost disk at once.")
        @Default("Automatic")
        RebalanceMode mode,

        @JsonPropertyDescription(
                "Each node transfers at most this many partitions at a time, 1 to 1000. A higher number"
                        + " moves data faster, and slows requests. A change restarts no node.")
        @Min(1)
        @Max(1000)
        @Default("2")
        int maxConcurrentTransfers,

        @JsonPropertyDescription(
                "Moves and other background work slow down, but never stop, while the p99 latency of client"
                        + " requests exceeds this many milliseconds, or exceeds its usual value by this many percent."
                        + " A change restarts no node.")
        @Min(1)
        @Max(10_000)
        @Default("50")
        int targetP99Millis) {
    static final Rebalance DEFAULT = new Rebalance(RebalanceMode.Automatic, 2, 50);
}
