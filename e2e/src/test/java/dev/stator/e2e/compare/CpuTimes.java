package dev.stator.e2e.compare;

import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.ProcessUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Processor time in seconds, from {@code /proc}.
 *
 * @param clock the time that has passed
 * @param nodes what the nodes of one system have used
 * @param generator what this process has used
 * @param busy what the whole machine has used
 * @param stolen what the host has withheld from this virtual machine
 */
record CpuTimes(double clock, double nodes, double generator, double busy, double stolen) {
    private static final double TICKS_PER_SECOND = 100;

    static CpuTimes read(List<Long> nodePids) throws IOException {
        String line = Files.readAllLines(Path.of("/proc/stat")).get(0);
        // The columns are user, nice, system, idle, iowait, irq, softirq and steal.
        long[] ticks = Stream.of(line.split(" +", -1))
                .skip(1)
                .mapToLong(Long::parseLong)
                .toArray();
        return new CpuTimes(
                System.nanoTime() / 1e9,
                nodePids.stream().mapToDouble(CpuTimes::secondsOf).sum(),
                secondsOf(ProcessHandle.current().pid()),
                (ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6]) / TICKS_PER_SECOND,
                ticks[7] / TICKS_PER_SECOND);
    }

    CpuTimes minus(CpuTimes earlier) {
        return add(earlier, -1);
    }

    CpuTimes plus(CpuTimes other) {
        return add(other, 1);
    }

    /** Returns what other processes and the kernel's threads have used, which includes the systems that wait. */
    double others() {
        return Math.max(0, busy - nodes - generator);
    }

    private CpuTimes add(CpuTimes other, int sign) {
        return new CpuTimes(
                clock + sign * other.clock,
                nodes + sign * other.nodes,
                generator + sign * other.generator,
                busy + sign * other.busy,
                stolen + sign * other.stolen);
    }

    private static double secondsOf(long pid) {
        return ProcessUsage.of(pid)
                .orElseThrow(() -> new JobFailure("the node with the pid " + pid + " has ended; see its log in --dir"))
                .cpuSeconds();
    }
}
