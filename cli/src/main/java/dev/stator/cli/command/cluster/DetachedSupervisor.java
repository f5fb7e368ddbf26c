package dev.stator.cli.command.cluster;

import dev.stator.cli.command.CurrentProcess;
import dev.stator.cli.local.ClusterDirectory;
import dev.stator.cli.local.Failure;
import dev.stator.cli.local.StartOptions;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Starts a supervisor that outlives this command: the same program in a session of its own, its output in {@code
 * logs/supervisor.log}. Shows that output until it says that the cluster serves, or ends.
 */
final class DetachedSupervisor {
    /** The line by which the supervisor reports that the cluster serves. Users do not see it. */
    static final String SERVING = "@serving";

    private static final String FAILED = "stator: ";
    private static final String SETSID = "/usr/bin/setsid";
    private static final long POLL_MILLIS = 20;

    private DetachedSupervisor() {}

    /** Returns whether Ctrl-C and a closed terminal do not reach a supervisor. */
    static boolean hasOwnSession() {
        return Files.isExecutable(Path.of(SETSID));
    }

    /** @param launched gets the supervisor's process before the cluster serves */
    static void start(ClusterDirectory directory, String yaml, PrintStream out, Consumer<Process> launched)
            throws Failure, InterruptedException {
        try {
            Path manifest = Files.createTempFile("stator", ".yaml");
            try {
                launch(directory, Files.writeString(manifest, yaml), out, launched);
            } finally {
                Files.deleteIfExists(manifest);
            }
        } catch (IOException e) {
            throw new Failure("cannot write a temporary file", e);
        }
    }

    private static void launch(ClusterDirectory directory, Path manifest, PrintStream out, Consumer<Process> launched)
            throws Failure, InterruptedException {
        Path log = directory.supervisorLog();
        try {
            Files.createDirectories(directory.root());
            Files.createDirectories(log.getParent());
        } catch (IOException e) {
            throw Failure.of("cannot use " + directory.root(), e);
        }
        try {
            long from = Files.exists(log) ? Files.size(log) : 0;
            StartOptions options = CurrentProcess.startOptions();
            StartOptions.Copied program = options.copiedInto(directory, "supervisor.jsa");
            Process supervisor = new ProcessBuilder(command(options, program, directory, manifest))
                    .directory(program.directory().toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            launched.accept(supervisor);
            follow(supervisor, log, from, out);
        } catch (IOException e) {
            throw Failure.of("cannot start the supervisor", e);
        }
    }

    private static List<String> command(
            StartOptions options, StartOptions.Copied program, ClusterDirectory directory, Path manifest) {
        List<String> command = new ArrayList<>();
        if (hasOwnSession()) {
            command.add(SETSID);
        }
        command.addAll(List.of(
                CurrentProcess.java().toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xshare:auto",
                "--enable-native-access=ALL-UNNAMED",
                "-Dio.netty.jfr.enabled=false"));
        command.addAll(program.javaOptions());
        command.addAll(options.javaOptions(StartOptions.SUPERVISOR_JAVA_OPTS));
        command.addAll(List.of(
                "dev.stator.cli.Main",
                "supervise",
                "--data",
                directory.root().toAbsolutePath().toString(),
                "-f",
                manifest.toAbsolutePath().toString()));
        return command;
    }

    private static void follow(Process supervisor, Path log, long from, PrintStream out)
            throws IOException, Failure, InterruptedException {
        long shown = from;
        List<String> lines = new ArrayList<>();
        while (true) {
            boolean isAlive = supervisor.isAlive(); // asked before the log is read, so that no line is missed
            byte[] bytes = Files.readAllBytes(log);
            int end = lastLineEnd(bytes);
            if (end > shown) {
                String text = new String(bytes, (int) shown, (int) (end - shown), StandardCharsets.UTF_8);
                shown = end;
                for (String line : text.split("\n", -1)) {
                    if (line.equals(SERVING)) {
                        return;
                    }
                    if (!line.isEmpty()) {
                        lines.add(line);
                        if (isAlive && !line.startsWith(FAILED)) {
                            out.println(line);
                        }
                    }
                }
            } else if (!isAlive) {
                throw new Failure(failure(lines, log));
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static int lastLineEnd(byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        return end;
    }

    /** Finds the error message in the supervisor's output. */
    private static String failure(List<String> lines, Path log) {
        for (String line : lines) {
            if (line.startsWith(FAILED)) {
                return line.substring(FAILED.length());
            }
        }
        return "the supervisor exited; its log is " + log;
    }
}
