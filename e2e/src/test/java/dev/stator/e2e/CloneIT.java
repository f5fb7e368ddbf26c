package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.stator.client.StatorClient;
import dev.stator.e2e.large.Proc;
import dev.stator.testkit.Eventually;
import dev.stator.testkit.TestPorts;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** FAILURES 6 with real processes: a stopped node's disk is copied, and two processes run on both copies under load. */
@Tag("long")
@Tag("alone")
class CloneIT {
    private static final long LATE_NANOS = 7_000_000_000L;
    private static final long STARTING_NANOS = 8_000_000_000L;
    private static final int ENDED_BROKEN = 3; // docs/OPERATIONS.md
    private static final int COPIED = 0;

    @TempDir
    private Path directory;

    @Test
    void olderOfTwoProcessesOnCopiesOfOneDiskEndsItselfAndNothingAcknowledgedIsLost() throws Exception {
        assumeThat(Proc.isThere()).as("the system shows command lines in /proc").isTrue();
        Tally alone = new Tally(LATE_NANOS);
        Tally both = new Tally(LATE_NANOS);
        Tally after = new Tally(LATE_NANOS);
        Path log = directory.resolve("copy.log");
        try (Cluster cluster = Cluster.up(directory, "");
                StatorClient client = cluster.client();
                Crowd crowd = new Crowd(client, new SplittableRandom(6))) {
            Cluster.Node node = cluster.node(COPIED);
            List<String> command = Proc.command(node.pid());
            File workingDirectory = Proc.workingDirectory(node.pid()).toFile();
            crowd.startAtFullPace(alone);
            Thread.sleep(2_000);
            crowd.stop();
            cluster.stator("stop", node.name()).orFail();
            int admin = TestPorts.free();
            List<String> copyCommand = commandOnCopy(command, Path.of(node.data()), admin);
            // The process that was started more often counts as the later one.
            writeStartCount(Path.of(node.data()).resolve("boots"), 100);

            Process copy = new ProcessBuilder(copyCommand)
                    .directory(workingDirectory)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                Eventually.await("readiness of the node on the copied disk")
                        .until(() -> cluster.bash("curl -fsS -m 2 http://127.0.0.1:" + admin + "/readyz")
                                        .exit()
                                == 0);
                writeWhileStarting(crowd, both);
                assertThat(copy.isAlive()).as("the node on the copy runs").isTrue();
                CompletableFuture<Shell.Result> start =
                        CompletableFuture.supplyAsync(() -> cluster.stator("start", node.name()));
                crowd.put(20, both);
                System.out.println("start: " + start.join());

                assertThat(copy.waitFor(30, TimeUnit.SECONDS))
                        .as("the older process ends")
                        .isTrue();
            } finally {
                copy.destroyForcibly();
            }
            crowd.put(5, both);

            System.out.println("one process: " + alone + "\ntwo processes: " + both);
            assertThat(copy.exitValue()).isEqualTo(ENDED_BROKEN);
            assertThat(Files.readString(log))
                    .contains("the node exits: it cannot continue safely")
                    .contains("a newer process runs on a copy of this node's disk, so this process exits");
            assertThat(alone.notDone()).isEmpty();
            assertThat(both.late()).isEmpty();
            acceptRollbackAndCheck(cluster, crowd, after);
        }
    }

    /**
     * Writes for longer than a process counts as just started. A process that has just started would take the next
     * generation instead of ending.
     */
    private static void writeWhileStarting(Crowd crowd, Tally tally) throws Exception {
        long until = System.nanoTime() + STARTING_NANOS;
        while (System.nanoTime() < until) {
            crowd.put(10, tally);
        }
    }

    /**
     * The process that is left finds out that the other one had acknowledged writes that it lacks. It waits for a
     * human.
     */
    private static void acceptRollbackAndCheck(Cluster cluster, Crowd crowd, Tally after) throws Exception {
        String name = cluster.node(COPIED).name();
        Eventually.within(60, "the remaining process is in quarantine")
                .ignoreExceptions() // a process that has already served starts again
                .until(() -> cluster.statusOf(COPIED).has("inDoubt"));
        System.out.println("the remaining process is in quarantine");
        crowd.put(5, after);
        cluster.stator("stop", name).orFail();
        cluster.stator("start", name, "--accept-rollback").orFail();
        cluster.awaitFullReplication(90);
        crowd.startAtFullPace(after);
        Thread.sleep(2_000);
        crowd.stop();
        System.out.println("after: " + after);
        assertThat(after.notDone()).isEmpty();
        cluster.awaitFullReplication(60);
        assertThat(crowd.violations()).isEmpty();
        assertThat(crowd.atLastEverywhere(cluster)).isEmpty();
    }

    /** Returns the command line for a node on a copy of this data directory, with ports of its own. */
    private List<String> commandOnCopy(List<String> command, Path data, int admin) throws IOException {
        Path copy = directory.resolve("copy");
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(data.relativize(file).toString()));
            }
        }
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of(command.getLast()))) {
            properties.load(reader);
        }
        properties.setProperty("data", copy.toString());
        properties.setProperty("http.port", Integer.toString(TestPorts.free()));
        properties.setProperty("internode.port", Integer.toString(TestPorts.free()));
        properties.setProperty("admin.port", Integer.toString(admin));
        Path file = directory.resolve("copy.properties");
        try (Writer writer = Files.newBufferedWriter(file)) {
            properties.store(writer, null);
        }
        List<String> other = new ArrayList<>(command.subList(0, command.size() - 1));
        other.add(file.toString());
        return other;
    }

    /** Writes how often a process has started on this disk. The file's last four bytes are a CRC32C. */
    private static void writeStartCount(Path boots, long starts) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(starts);
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 0, Long.BYTES);
        Files.write(boots, bytes.putInt((int) crc.getValue()).array());
    }
}
