package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.Eventually;
import dev.stator.testkit.ManualPage;
import dev.stator.testkit.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The gateway of docs/operate/GATEWAY.md: the files that its commands make, and nginx on a free port. */
final class Nginx {
    static final Path PROGRAM = Path.of("/usr/sbin/nginx");
    private static final String PORT_OF_THE_PAGE = "9443";

    private final Shell shell;
    private final Path directory;
    private final int port = TestPorts.free();
    private @Nullable Process process;

    /** @param shell has the documentation and a running cluster in its directory */
    Nginx(Shell shell) throws IOException {
        this.shell = shell;
        directory = shell.directory().resolve("gateway");
        shell.bash(
                        "set -e\n"
                                + withPort(ManualPage.of("operate/GATEWAY.md").block("bash"))
                                + "mv gateway gateway.new",
                        60)
                .orFail();
    }

    /** Starts nginx with the files as the page has made them, and without earlier logs. */
    void start() throws IOException {
        shell.bash("rm -rf gateway && cp -a gateway.new gateway", 60).orFail();
        process = new ProcessBuilder(
                        PROGRAM.toString(), "-p", directory.toString(), "-c", "nginx.conf", "-g", "daemon off;")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output.log").toFile())
                .start();
        Eventually.await("the start of nginx")
                .until(() -> !process().isAlive() || !workers().isEmpty());
        assertThat(process().isAlive()).as(read("output.log")).isTrue();
    }

    /** Puts the port of this gateway into a text of the page. */
    String withPort(String text) {
        return text.replace(PORT_OF_THE_PAGE, Integer.toString(port));
    }

    String url() {
        return "https://127.0.0.1:" + port;
    }

    String read(String file) throws IOException {
        return Files.readString(directory.resolve(file)).strip();
    }

    String logs() throws IOException {
        return String.join("\n", read("access.log"), read("error.log"), read("output.log"));
    }

    /** Changes a file, and returns once only workers with the new configuration are left. */
    void change(String file, String pattern, String replacement) throws IOException {
        String before = read(file);
        String after = before.replaceAll(pattern, replacement);
        assertThat(after).as(pattern + " in " + file).isNotEqualTo(before);
        Files.writeString(directory.resolve(file), after + "\n");
        List<ProcessHandle> old = workers();
        shell.bash(PROGRAM + " -p \"$PWD/gateway\" -c nginx.conf -s reload", 30).orFail();
        Eventually.await("the reload of nginx").until(() -> old.stream().noneMatch(ProcessHandle::isAlive));
    }

    private List<ProcessHandle> workers() {
        return process().children().toList();
    }

    private Process process() {
        return Objects.requireNonNull(process, "nginx has not been started");
    }

    void stop() {
        List<ProcessHandle> workers = workers();
        process().destroy();
        process()
                .onExit()
                .completeOnTimeout(process(), 60, TimeUnit.SECONDS)
                .join()
                .destroyForcibly();
        workers.forEach(ProcessHandle::destroyForcibly);
    }
}
