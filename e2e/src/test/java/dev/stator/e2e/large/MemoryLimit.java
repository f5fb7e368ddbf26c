package dev.stator.e2e.large;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A control group whose processes share a limit. As in a pod, the limit includes their page cache. It needs root. */
public final class MemoryLimit {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");

    private final Path note;

    /** @param directory in which a file names the group for later runs */
    public MemoryLimit(Path directory) {
        this.note = directory.resolve("cgroup");
    }

    /** Returns the words that run a command in the group, if there is one. */
    public List<String> launcher() {
        String enter = "if [ -f \"$0\" ]; then echo $$ >\"$(cat \"$0\")/cgroup.procs\" || exit; fi; exec \"$@\"";
        return List.of("sh", "-c", enter, note.toString());
    }

    /** Version 2 of control groups allows no limited group below one with processes, so the group is at its root. */
    public void create(long bytes) throws IOException {
        String name = "stator-" + Integer.toHexString(note.hashCode());
        Optional<Path> ownOfVersion1 = Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .filter(line -> line.contains(":memory:"))
                .map(line -> Path.of(ROOT + "/memory" + line.split(":", 3)[2]))
                .findFirst();
        Path group = ownOfVersion1.orElse(ROOT).resolve(name);
        try {
            Files.createDirectories(group);
            Files.writeString(note, group.toString());
            Files.writeString(
                    group.resolve(ownOfVersion1.isPresent() ? "memory.limit_in_bytes" : "memory.max"),
                    Long.toString(bytes));
        } catch (IOException e) {
            throw new JobFailure("a memory limit needs root, and the memory controller of control groups: " + e);
        }
    }

    /** Moves a running process into the group. The memory that it has taken so far may not count. */
    public void add(long pid) throws IOException {
        Files.writeString(Path.of(Files.readString(note), "cgroup.procs"), Long.toString(pid));
    }

    /** Call it after the nodes have ended. */
    public void delete() throws IOException {
        if (Files.exists(note)) {
            Files.deleteIfExists(Path.of(Files.readString(note)));
            Files.delete(note);
        }
    }
}
