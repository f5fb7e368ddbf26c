package dev.stator.e2e.large;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what Linux tells about processes and the machine in {@code /proc}. */
public final class Proc {
    private static final Path ROOT = Path.of("/proc");
    private static final double TICKS_PER_SECOND = 100;
    private static final Pattern ADDRESS_RANGE = Pattern.compile("\\p{XDigit}+-(\\p{XDigit}+) ");
    private static final long HEAP_END = 4L << 30;

    // These count the fields of a process's stat from its state on. The system time follows each user time.
    private static final int USER_TICKS = 11;
    private static final int CHILDREN_USER_TICKS = 13;

    /**
     * Processor time since the start of the machine.
     *
     * @param stolenSeconds what the host has withheld from this virtual machine
     */
    public record MachineTimes(double busySeconds, double stolenSeconds) {}

    private Proc() {}

    public static MachineTimes machineTimes() throws IOException {
        // The columns are user, nice, system, idle, iowait, irq, softirq and steal.
        long[] ticks = Stream.of(Files.readAllLines(ROOT.resolve("stat")).get(0).split(" +", -1))
                .skip(1)
                .mapToLong(Long::parseLong)
                .toArray();
        return new MachineTimes(
                (ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6]) / TICKS_PER_SECOND, ticks[7] / TICKS_PER_SECOND);
    }

    /**
     * Returns what the machine has written to its disks since its start. The {@code write_bytes} of a process counts a
     * whole folio of the page cache whenever a part of it becomes dirty. For a recycled log file, that can be 80 times
     * what reaches the disk.
     */
    public static long machineWrittenBytes() throws IOException {
        return 1024 * field(Files.readString(ROOT.resolve("vmstat")), "pgpgout ");
    }

    /** Returns empty if the process has ended. */
    public static Optional<ProcessUsage> usage(long pid) {
        return usage(file(pid, ""));
    }

    /** Returns empty if the thread has ended. */
    public static Optional<ProcessUsage> usage(long pid, String thread) {
        return usage(file(pid, "task").resolve(thread));
    }

    private static Optional<ProcessUsage> usage(Path directory) {
        try {
            return Optional.of(usage(
                    Files.readString(directory.resolve("stat")),
                    Files.readString(directory.resolve("io")),
                    Files.readString(directory.resolve("status"))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static ProcessUsage usage(String stat, String io, String status) {
        return new ProcessUsage(
                cpuSeconds(stat, USER_TICKS),
                field(io, "rchar:"),
                field(io, "write_bytes:"),
                1024 * field(status, "VmRSS:"),
                1024 * field(status, "VmHWM:"));
    }

    /**
     * Returns the resident memory of a JVM without that of its heap, or 0 if it has ended. HotSpot lets a heap of up to
     * 2 GiB end at the address 4 GiB. A larger one lies elsewhere, and is not left out.
     */
    public static long residentBytesOutsideOfHeap(long pid, long heapBytesMax) {
        return residentBytesOutsideOfHeap(textOf(file(pid, "smaps")), heapBytesMax);
    }

    /** Each mapping has a line with its range of addresses, and then one for each of its figures. */
    static long residentBytesOutsideOfHeap(String smaps, long heapBytesMax) {
        long bytes = 0;
        boolean isHeap = false;
        for (String line : smaps.lines().toList()) {
            Matcher range = ADDRESS_RANGE.matcher(line);
            if (range.lookingAt()) {
                long end = Long.parseUnsignedLong(range.group(1), 16);
                isHeap = end > HEAP_END - heapBytesMax && end <= HEAP_END;
            } else if (!isHeap && line.startsWith("Rss:")) {
                bytes += 1024 * field(line, "Rss:");
            }
        }
        return bytes;
    }

    /** Returns the processor time of this process's children that have ended. */
    static double cpuSecondsOfEndedChildren() throws IOException {
        return cpuSeconds(Files.readString(ROOT.resolve("self/stat")), CHILDREN_USER_TICKS);
    }

    /** Returns whether the command line of a process has this path. A pid from a file may be another process's. */
    public static boolean names(long pid, Path path) {
        return textOf(file(pid, "cmdline")).contains(path.toString());
    }

    public static boolean isThere() {
        return Files.exists(ROOT.resolve("self/cmdline"));
    }

    /** Returns the program and the arguments of a process. */
    public static List<String> command(long pid) throws IOException {
        return List.of(Files.readString(file(pid, "cmdline")).split("\0"));
    }

    public static Path workingDirectory(long pid) throws IOException {
        return file(pid, "cwd").toRealPath();
    }

    /** Returns what the open descriptors of a process name, such as a path or {@code socket:[1234]}. */
    public static List<String> descriptors(long pid) {
        List<String> targets = new ArrayList<>();
        File[] links = file(pid, "fd").toFile().listFiles();
        for (File link : links == null ? new File[0] : links) {
            try {
                targets.add(Files.readSymbolicLink(link.toPath()).toString());
            } catch (IOException e) {
                // the process has closed it meanwhile
            }
        }
        return targets;
    }

    /** Returns the local ports of a process's TCP connections to this port. */
    public static List<Integer> portsConnectedTo(int port, long pid) throws IOException {
        Set<String> own = Set.copyOf(descriptors(pid));
        return tcpSockets().stream()
                .filter(socket -> socket.remotePort() == port && own.contains(socket.descriptor()))
                .map(TcpSocket::localPort)
                .toList();
    }

    /** Counts the established TCP connections that have this local port. */
    public static long connectionsAt(int port) throws IOException {
        return tcpSockets().stream()
                .filter(socket -> socket.isEstablished() && socket.localPort() == port)
                .count();
    }

    private record TcpSocket(int localPort, int remotePort, boolean isEstablished, String descriptor) {}

    /** The columns are the slot, both addresses, the state, five others, and the inode. */
    private static List<TcpSocket> tcpSockets() throws IOException {
        List<TcpSocket> sockets = new ArrayList<>();
        for (Path table : List.of(ROOT.resolve("net/tcp"), ROOT.resolve("net/tcp6"))) {
            if (Files.exists(table)) { // the host may have no IPv6
                Files.readAllLines(table).stream()
                        .skip(1)
                        .map(line -> line.strip().split(" +", -1))
                        .map(row -> new TcpSocket(
                                port(row[1]), port(row[2]), row[3].equals("01"), "socket:[" + row[9] + "]"))
                        .forEach(sockets::add);
            }
        }
        return sockets;
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1), 16);
    }

    /** Returns the ids of a process's threads that have one of these texts in their names. */
    public static List<String> threads(long pid, List<String> texts) throws IOException {
        try (Stream<Path> threads = Files.list(file(pid, "task"))) {
            return threads.filter(thread -> texts.stream().anyMatch(textOf(thread.resolve("comm"))::contains))
                    .map(thread -> thread.getFileName().toString())
                    .toList();
        }
    }

    private static Path file(long pid, String name) {
        return ROOT.resolve(Long.toString(pid)).resolve(name);
    }

    private static String textOf(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) { // the process or thread has ended
            return "";
        }
    }

    private static double cpuSeconds(String stat, int userField) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1); // the name may have spaces
        return (Long.parseLong(fields[userField]) + Long.parseLong(fields[userField + 1])) / TICKS_PER_SECOND;
    }

    private static long field(String text, String label) {
        return text.lines()
                .filter(line -> line.startsWith(label))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }
}
