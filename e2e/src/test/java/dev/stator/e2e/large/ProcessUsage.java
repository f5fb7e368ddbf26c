package dev.stator.e2e.large;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What one process has used since its start, and the memory that it holds, from {@code /proc}. */
public record ProcessUsage(
        double cpuSeconds, long readBytes, long writtenBytes, long residentBytes, long residentBytesMax) {
    static final ProcessUsage NONE = new ProcessUsage(0, 0, 0, 0, 0);

    static final double TICKS_PER_SECOND = 100;

    /** Returns empty if the process has ended. */
    public static Optional<ProcessUsage> of(long pid) {
        Path directory = Path.of("/proc", Long.toString(pid));
        try {
            return Optional.of(parse(
                    Files.readString(directory.resolve("stat")),
                    Files.readString(directory.resolve("io")),
                    Files.readString(directory.resolve("status"))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static ProcessUsage parse(String stat, String io, String status) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1); // the name may have spaces
        return new ProcessUsage(
                (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND,
                field(io, "rchar"),
                field(io, "write_bytes"),
                1024 * field(status, "VmRSS"),
                1024 * field(status, "VmHWM"));
    }

    private static long field(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }
}
