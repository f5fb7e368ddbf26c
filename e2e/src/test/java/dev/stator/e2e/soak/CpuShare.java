package dev.stator.e2e.soak;

import dev.stator.e2e.large.MemoryLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A control group that gets as much CPU as any other when the machine has too little, as a pod with a CPU request does.
 * Without it, Linux divides the CPU among the sessions of {@code setsid}. Each store has one, so a starting node of the
 * linked store would take as much as all five nodes of the main store.
 *
 * <p>Only version 1 of control groups needs it. In version 2, the group of a {@link MemoryLimit} has such a share.
 */
final class CpuShare {
    private static final String ROOT = "/sys/fs/cgroup/cpu";

    private final Optional<Path> group;

    /** @param directory tells this group from those of other nodes and runs */
    CpuShare(Path directory) throws IOException {
        group = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.matches("\\d+:(cpuacct,)?cpu[,:].*"))
                .map(line -> Path.of(ROOT + line.split(":", 3)[2]))
                .filter(Files::isWritable)
                .map(own -> own.resolve("stator-" + Integer.toHexString(directory.hashCode())))
                .findFirst();
        if (group.isPresent()) {
            Files.createDirectories(group.get());
        }
    }

    void add(long pid) throws IOException {
        if (group.isPresent()) {
            Files.writeString(group.get().resolve("cgroup.procs"), Long.toString(pid));
        }
    }

    /** Call it after the node has ended. */
    void delete() throws IOException {
        if (group.isPresent()) {
            Files.deleteIfExists(group.get());
        }
    }
}
