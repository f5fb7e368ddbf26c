package dev.stator.e2e;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A real file system of a few MiB for one node's data, and a program that fills all of it. The file system is mounted
 * in a mount namespace of the cluster's processes and disappears with the last of them. Needs Linux, and the right to
 * mount.
 */
final class SmallDisk {
    static final long BYTES = 128L << 20;

    private final Path where;
    private final boolean isPossible;

    private SmallDisk(Path where, boolean isPossible) {
        this.where = where;
        this.isPossible = isPossible;
    }

    /** Describes the disk of the first node of the cluster that will start in this directory. */
    static SmallDisk ofFirstNode(Path directory) {
        String probe = "command -v nsenter && unshare -m mount -t tmpfs none '" + directory + "'";
        Shell.Result probed = new Shell(directory).bash(probe, Eventually.GUARD_SECONDS);
        return new SmallDisk(Cluster.dataOfFirstNode(directory, "std"), probed.exit() == 0);
    }

    boolean isPossible() {
        return isPossible;
    }

    void assumePossible() {
        assumeThat(isPossible)
                .as("a file system for one node needs Linux, unshare, nsenter, and the right to mount (root)")
                .isTrue();
    }

    /** Returns a command that runs these words with the disk mounted. */
    String mountedFor(List<String> stator) {
        String words = stator.stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        return "mkdir -p '" + where + "' && unshare -m bash -c \"mount -t tmpfs -o size=" + BYTES + ",mode=700 none '"
                + where + "' && exec ./stator " + words + "\"";
    }

    /** Takes all space, including space that becomes free later. Closing the hog frees all of it. */
    Hog hog(Cluster cluster) throws IOException {
        return new Hog(cluster.supervisor());
    }

    final class Hog {
        private final long supervisor;
        private final Process process;

        private Hog(long supervisor) throws IOException {
            this.supervisor = supervisor;
            this.process =
                    inside("while :; do dd if=/dev/zero bs=4k of=ballast oflag=append conv=notrunc; sleep 0.1; done");
        }

        /** Runs a script in the nodes' mount namespace, since other processes do not see the disk. */
        private Process inside(String script) throws IOException {
            List<String> command = List.of(
                    "nsenter", "-t", Long.toString(supervisor), "-m", "bash", "-c", "cd '" + where + "' && " + script);
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        }

        void release() throws IOException {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
            if (inside("rm -f ballast").onExit().join().exitValue() != 0) {
                throw new IllegalStateException("the ballast file cannot be deleted");
            }
        }
    }
}
