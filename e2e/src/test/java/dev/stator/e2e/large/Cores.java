package dev.stator.e2e.large;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Divides the cores of this process, as lists for {@code taskset}.
 *
 * @param own the core of the node that is measured
 * @param shared the cores of the other nodes and of the clients
 */
record Cores(String own, String shared) {
    private static final int ATTEMPTS = 3;

    static Cores ofThisProcess() throws IOException {
        return of(Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("Cpus_allowed_list:"))
                .map(line -> line.replaceFirst(".*\\s", ""))
                .findFirst()
                .orElseThrow());
    }

    /** @param allowed a list such as {@code 0-2,5} */
    static Cores of(String allowed) {
        List<String> cores = Stream.of(allowed.split(",", -1))
                .map(range -> range.split("-", -1))
                .flatMapToInt(ends ->
                        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])))
                .mapToObj(Integer::toString)
                .toList();
        if (cores.size() < 2) {
            throw new JobFailure("this job needs two cores, and may use only core " + allowed);
        }
        return new Cores(cores.getLast(), cores.stream().limit(cores.size() - 1).collect(Collectors.joining(",")));
    }

    String all() {
        return shared + "," + own;
    }

    /** Lets the optimizing compiler of this process take only the CPU that clients and nodes leave. */
    static void compileLast() throws IOException, InterruptedException {
        for (String thread : Proc.threads(ProcessHandle.current().pid(), List.of("C2 Compiler"))) {
            new ProcessBuilder("renice", "-n", "19", "-p", thread)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        }
    }

    /** Moves all threads of a process. A thread that ends meanwhile fails the command, which is then repeated. */
    static void move(long pid, String cores) throws IOException, InterruptedException {
        ProcessBuilder taskset = new ProcessBuilder("taskset", "-a", "-c", "-p", cores, Long.toString(pid))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (taskset.start().waitFor() == 0) {
                return;
            }
        }
        throw new JobFailure("taskset cannot move the process " + pid + " to the cores " + cores);
    }
}
