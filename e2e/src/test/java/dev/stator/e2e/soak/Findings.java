package dev.stator.e2e.soak;

import dev.stator.e2e.large.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts findings by their kind and source, and writes the first ones of each to a file. Any thread may call it. */
final class Findings {
    private static final int PRINTED_MAX = 3;
    private static final int WRITTEN_MAX = 200;

    private final Path file;
    private final Map<Finding, Map<String, Integer>> counts = new EnumMap<>(Finding.class);

    Findings(Path file) {
        this.file = file;
    }

    synchronized void add(Finding finding, String source, String detail) {
        int count = counts.computeIfAbsent(finding, kind -> new TreeMap<>()).merge(source, 1, Integer::sum);
        String text = finding + " in " + source + ": " + detail;
        if (count <= PRINTED_MAX && finding.isFailure()) {
            Progress.say("%s", text);
        }
        if (count <= WRITTEN_MAX) {
            try {
                Files.writeString(
                        file, Instant.now() + " " + text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    synchronized boolean hasFailures() {
        return counts.keySet().stream().anyMatch(Finding::isFailure);
    }

    /** Returns a line for each kind of finding, also for those that did not occur. */
    synchronized List<String> summary() {
        List<String> lines = new ArrayList<>();
        for (Finding finding : Finding.values()) {
            Map<String, Integer> sources = counts.getOrDefault(finding, Map.of());
            int count = sources.values().stream().mapToInt(Integer::intValue).sum();
            String where = sources.entrySet().stream()
                    .map(source -> source.getValue() + " in " + source.getKey())
                    .collect(Collectors.joining(", ", ": ", ""));
            lines.add(count + " " + finding.summary() + (count == 0 ? "" : where));
        }
        return lines;
    }
}
