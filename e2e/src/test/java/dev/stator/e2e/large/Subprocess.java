package dev.stator.e2e.large;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A command that runs, with the file that gets its output. */
public record Subprocess(List<String> words, Process process, Path output, Waiting waiting) {
    /** Waits for the end of the command, which must succeed. */
    public void await() throws IOException, InterruptedException {
        waiting.until(name(), this::obstacle);
    }

    /** Returns the last line of the command while it runs, and empty once it has succeeded. */
    Optional<String> obstacle() throws IOException {
        if (process.isAlive()) {
            return Optional.of(Files.readString(output).lines().reduce("it runs", (earlier, later) -> later));
        }
        if (process.exitValue() != 0) {
            throw new JobFailure(name() + " ended with " + process.exitValue() + ":\n"
                    + Files.readString(output).strip());
        }
        return Optional.empty();
    }

    /** Leaves out the variables of the environment, and the directories of paths. */
    private String name() {
        return words.stream()
                .filter(word -> !word.equals("env") && !word.matches("[A-Z_]+=.*"))
                .map(word -> word.replaceFirst("^/.*/", ""))
                .collect(Collectors.joining(" ", "'", "'"));
    }
}
