package dev.stator.e2e.soak;

import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.MemoryLimit;
import dev.stator.e2e.large.Node;
import dev.stator.e2e.large.Proc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Puts each process of a node into the control group of that node, soon after its start. */
final class MemoryLimits {
    private final long bytes;
    private final Path directory;
    private final Map<String, MemoryLimit> groups = new HashMap<>();
    private final Set<Long> limited = new HashSet<>();

    MemoryLimits(long bytes, Path directory) {
        this.bytes = bytes;
        this.directory = directory;
    }

    /** Returns whether this process may make such groups. */
    boolean arePossible() throws IOException {
        try {
            group("probe");
            return true;
        } catch (JobFailure e) {
            return false;
        }
    }

    synchronized void limit(List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            if (node.pid() != 0 && limited.add(node.pid())) {
                MemoryLimit group = group(node.name());
                try {
                    group.add(node.pid());
                } catch (IOException e) {
                    if (Proc.usage(node.pid()).isPresent()) { // else it has ended meanwhile
                        throw e;
                    }
                }
            }
        }
    }

    private synchronized MemoryLimit group(String name) throws IOException {
        MemoryLimit group = groups.get(name);
        if (group == null) {
            group = new MemoryLimit(Files.createDirectories(directory.resolve(name)));
            groups.put(name, group);
            group.create(bytes);
        }
        return group;
    }

    /** Call it after the nodes have ended. */
    synchronized void delete() throws IOException {
        for (MemoryLimit group : groups.values()) {
            group.delete();
        }
    }
}
