package dev.stator.e2e.sessions;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.stator.e2e.Shell;
import dev.stator.testkit.Eventually;
import dev.stator.testkit.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One Valkey server on loopback, without persistence. It stops with the test. */
record Valkey(int port, Process process) implements AutoCloseable {
    /** Starts {@code valkey-server} from the PATH, or skips the test without it. */
    static Valkey start(Path directory) throws IOException {
        Shell.Result version = new Shell(directory).run(List.of("bash", "-c", "valkey-server --version"), 60);
        assumeThat(version.exit()).as("valkey-server on the PATH").isZero();
        System.out.print(version.out());

        int port = TestPorts.free();
        Path log = directory.resolve("valkey-" + port + ".log");
        Process process = new ProcessBuilder("valkey-server", "--bind", "127.0.0.1", "--port", "" + port, "--save", "")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Eventually.await("the start of Valkey")
                .until(() -> !process.isAlive() || Files.readString(log).contains("Ready to accept connections"));
        if (!process.isAlive()) {
            throw new AssertionError("Valkey has exited:\n" + Files.readString(log));
        }
        return new Valkey(port, process);
    }

    String url() {
        return "redis://127.0.0.1:" + port;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
