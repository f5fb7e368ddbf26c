package dev.stator.e2e.compare;

import dev.stator.e2e.large.Generator;
import java.util.List;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * What one system has done under one workload, in one turn or in several together.
 *
 * @param cpu the processor time while requests were sent
 * @param deferredSeconds the nodes' processor time from the last answer until they were quiet
 * @param background the flushes and compactions that have run in this turn, which the other figures include
 * @param charged those that count in their place: see {@link #charged(Background)}
 * @param tail empty for several turns, and during the warm-up
 */
record Turn(
        Generator.Answers answers,
        CpuTimes cpu,
        double deferredSeconds,
        Disk disk,
        Background background,
        Background charged,
        Optional<Tail> tail) {
    /**
     * @param peak the largest size of a node's files, divided by that of its keys and values
     * @param writtenBytes what the whole machine has written to its disks
     */
    record Disk(double peak, long writtenBytes) {
        static final Disk UNKNOWN = new Disk(0, 0);
    }

    /**
     * Returns this turn with its share of the flushes and compactions of all turns. A large compaction runs in one
     * turn, but the writes of many have caused it.
     */
    Turn charged(Background ofAllTurns) {
        return new Turn(answers, cpu, deferredSeconds, disk, background, ofAllTurns.shareOf(background.writes()), tail);
    }

    double perSecond() {
        return answers.served() / answers.seconds();
    }

    /** Returns the nodes' processor time for each served request, with the work that they have deferred. */
    double cpuMicros() {
        return microsEach(cpu.nodes() + deferredSeconds - background.seconds() + charged.seconds());
    }

    double writtenBytesEach() {
        return (disk.writtenBytes() - background.writtenBytes() + charged.writtenBytes()) / answers.served();
    }

    double microsEach(double seconds) {
        return 1e6 * seconds / answers.served();
    }

    double latencyMillis(double percentile) {
        return answers.latencyMicros().getValueAtPercentile(percentile) / 1e3;
    }

    Turn plus(Turn other) {
        Histogram latencies = answers.latencyMicros().copy();
        latencies.add(other.answers.latencyMicros());
        return new Turn(
                new Generator.Answers(
                        answers.seconds() + other.answers.seconds(),
                        answers.served() + other.answers.served(),
                        answers.errors() + other.answers.errors(),
                        latencies,
                        List.of(),
                        (other.answers.errors() > 0 ? other.answers : answers).lastError()),
                cpu.plus(other.cpu),
                deferredSeconds + other.deferredSeconds,
                new Disk(Math.max(disk.peak(), other.disk.peak()), disk.writtenBytes() + other.disk.writtenBytes()),
                background.plus(other.background),
                charged.plus(other.charged),
                Optional.empty());
    }
}
