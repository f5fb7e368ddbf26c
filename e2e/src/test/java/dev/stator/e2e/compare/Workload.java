package dev.stator.e2e.compare;

import java.util.List;

/** A mix of reads and overwrites of uniformly chosen keys. */
record Workload(String name, double readShare) {
    static final List<Workload> ALL =
            List.of(new Workload("writes", 0), new Workload("half-reads", 0.5), new Workload("95-reads", 0.95));

    static Workload named(String name) {
        return ALL.stream()
                .filter(workload -> workload.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--workloads has no '" + name + "'; use "
                        + ALL.stream().map(Workload::name).toList()));
    }
}
