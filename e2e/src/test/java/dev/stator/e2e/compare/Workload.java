package dev.stator.e2e.compare;

import java.util.List;
import java.util.stream.Stream;

/** A mix of reads and writes of uniformly chosen keys. */
record Workload(String name, double readShare, Write write) {
    /**
     * The kinds of writes. A patch and an update change one field of a JSON object, and a touch and a rewrite renew a
     * TTL. These four have keys of their own.
     */
    enum Write {
        OVERWRITE,
        PATCH,
        UPDATE,
        TOUCH,
        REWRITE
    }

    static final Workload WRITES = new Workload("writes", 0, Write.OVERWRITE);
    static final List<Workload> ON_VALUES = List.of(
            WRITES, new Workload("half-reads", 0.5, Write.OVERWRITE), new Workload("95-reads", 0.95, Write.OVERWRITE));
    static final List<Workload> ON_OBJECTS =
            List.of(new Workload("patches", 0, Write.PATCH), new Workload("updates", 0, Write.UPDATE));
    static final List<Workload> ON_EXPIRING =
            List.of(new Workload("touches", 0, Write.TOUCH), new Workload("rewrites", 0, Write.REWRITE));
    private static final List<Workload> ALL =
            Stream.of(ON_VALUES, ON_OBJECTS, ON_EXPIRING).flatMap(List::stream).toList();

    static Workload named(String name) {
        return ALL.stream()
                .filter(workload -> workload.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--workloads has no '" + name + "'; use "
                        + ALL.stream().map(Workload::name).toList()));
    }
}
