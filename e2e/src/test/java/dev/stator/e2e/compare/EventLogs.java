package dev.stator.e2e.compare;

import dev.stator.e2e.large.Interval;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the events of a node from the logs of its JVM and of RocksDB. */
final class EventLogs {
    private static final Pattern SAFEPOINT = Pattern.compile("^\\[(\\d+)ms] Safepoint .* Total: (\\d+) ns");
    private static final Pattern JOB = Pattern.compile(
            "\"time_micros\": (\\d+), \"job\": (\\d+), \"event\": \"(flush|compaction)_(started|finished)\"");

    private EventLogs() {}

    /** Returns the option that makes a JVM log its pauses into this directory. */
    static String pauseOption(Path directory) {
        return "-Xlog:safepoint:file=" + directory.resolve("pauses-%p.log") + ":timemillis:filecount=0";
    }

    static List<Event> pauses(int node, Path directory, long pid) throws IOException {
        return pauses(node, lines(directory.resolve("pauses-" + pid + ".log")));
    }

    /** A line has the time at which its pause ended. */
    static List<Event> pauses(int node, List<String> lines) {
        return lines.stream()
                .map(SAFEPOINT::matcher)
                .filter(Matcher::find)
                .map(line -> {
                    long end = 1_000 * Long.parseLong(line.group(1));
                    long begin = end - Long.parseLong(line.group(2)) / 1_000;
                    return new Event(Event.Kind.PAUSE, node, new Interval(begin, end));
                })
                .toList();
    }

    /** The names of RocksDB's older logs end with their time. */
    static List<Event> jobs(int node, Path database) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(database)) {
            for (Path older : files.filter(file -> file.getFileName().toString().startsWith("LOG.old."))
                    .sorted()
                    .toList()) {
                lines.addAll(lines(older));
            }
        }
        lines.addAll(lines(database.resolve("LOG")));
        return jobs(node, lines);
    }

    /** Returns the flushes and compactions that have ended. */
    static List<Event> jobs(int node, List<String> lines) {
        List<Event> events = new ArrayList<>();
        Map<String, Long> begins = new HashMap<>();
        for (Matcher line :
                lines.stream().map(JOB::matcher).filter(Matcher::find).toList()) {
            long time = Long.parseLong(line.group(1));
            if (line.group(4).equals("started")) {
                begins.put(line.group(2), time);
            } else if (begins.containsKey(line.group(2))) {
                Event.Kind kind = line.group(3).equals("flush") ? Event.Kind.FLUSH : Event.Kind.COMPACTION;
                events.add(new Event(kind, node, new Interval(begins.remove(line.group(2)), time)));
            }
        }
        return events;
    }

    private static List<String> lines(Path file) throws IOException {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) { // RocksDB deletes its oldest log
            return List.of();
        }
    }
}
