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

/** Puts each process of a node into the control groups of that node, soon after its start. */
final class ControlGroups {
    private record Groups(MemoryLimit memory, CpuShare cpu) {}

    private final long bytes;
    private final Path directory;
    private final Map<String, Groups> byNode = new HashMap<>();
    private final Set<Long> limited = new HashSet<>();

    ControlGroups(long bytes, Path directory) {
        this.bytes = bytes;
        this.directory = directory;
    }

    /** Returns whether this process may make such groups. */
    boolean arePossible() throws IOException {
        try {
            of("probe");
            return true;
        } catch (JobFailure e) {
            return false;
        }
    }

    synchronized void limit(List<Node> nodes) throws IOException {
        for (Node node : nodes) {
            if (node.pid() != 0 && limited.add(node.pid())) {
                Groups groups = of(node.name());
                try {
                    groups.memory().add(node.pid());
                    groups.cpu().add(node.pid());
                } catch (IOException e) {
                    if (Proc.usage(node.pid()).isPresent()) { // else it has ended meanwhile
                        throw e;
                    }
                }
            }
        }
    }

    private synchronized Groups of(String node) throws IOException {
        Groups groups = byNode.get(node);
        if (groups == null) {
            Path own = Files.createDirectories(directory.resolve(node));
            groups = new Groups(new MemoryLimit(own), new CpuShare(own));
            byNode.put(node, groups);
            groups.memory().create(bytes);
        }
        return groups;
    }

    /** Call it after the nodes have ended. */
    synchronized void delete() throws IOException {
        for (Groups groups : byNode.values()) {
            groups.memory().delete();
            groups.cpu().delete();
        }
    }
}
