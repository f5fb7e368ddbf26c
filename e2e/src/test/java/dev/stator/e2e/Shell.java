package dev.stator.e2e;

import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Runs commands as a user would in a terminal, in one directory that has the {@code stator} launcher in it. */
public final class Shell {
    /** The result of a command. */
    public record Result(int exit, String out, String err) {
        public Result orFail() {
            if (exit != 0) {
                throw new AssertionError("exit " + exit + "\n" + out + "\n" + err);
            }
            return this;
        }

        /** Returns the lines of standard error without the warning of retries, which a busy machine may cause. */
        List<String> errWithoutRetries() {
            return err.lines()
                    .filter(line -> !line.startsWith("stator: warning: the store is unavailable, retrying: "))
                    .toList();
        }
    }

    /** Nodes live for a minute, so their JVMs compile quickly rather than well, and do not warm up. */
    public static final String QUICK_START = "-XX:TieredStopAtLevel=1 -Dstator.warmUpMillis=0";

    private final Path directory;

    private final Map<String, String> environment = new TreeMap<>(Map.of("STATOR_NODE_JAVA_OPTS", QUICK_START));

    /** Makes a shell without the launcher. */
    public Shell(Path directory) {
        this.directory = directory;
    }

    static Shell in(Path directory) {
        return in(directory, Path.of(".."));
    }

    /** Makes a shell whose launcher is that of this checkout. */
    public static Shell in(Path directory, Path checkout) {
        try {
            Path launcher = checkout.resolve("stator").toRealPath();
            Path here = Files.writeString(directory.resolve("stator"), "#!/bin/sh\nexec '" + launcher + "' \"$@\"\n");
            if (!here.toFile().setExecutable(true)) {
                throw new IllegalStateException("cannot make executable: " + here);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Shell(directory);
    }

    /** Sets an environment variable for all later commands. */
    public void set(String variable, String value) {
        environment.put(variable, value);
    }

    Path directory() {
        return directory;
    }

    Result stator(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add("./stator");
        command.addAll(List.of(arguments));
        return run(command, Eventually.GUARD_SECONDS);
    }

    /** Runs a script. It may take so many seconds, or as long as the usual guard against hangs if that is longer. */
    Result bash(String script, int seconds) {
        return run(List.of("bash", "-c", script), Math.max(seconds, Eventually.GUARD_SECONDS));
    }

    public Result run(List<String> command, int seconds) {
        try {
            Path out = Files.createTempFile("stator-e2e", ".out");
            Path err = Files.createTempFile("stator-e2e", ".err");
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().putAll(environment);
            Process process = builder.directory(directory.toFile())
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new AssertionError(command + " did not end within " + seconds + " s:\n" + Files.readString(out)
                        + Files.readString(err));
            }
            Result result = new Result(process.exitValue(), Files.readString(out), Files.readString(err));
            Files.delete(out);
            Files.delete(err);
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }
}
