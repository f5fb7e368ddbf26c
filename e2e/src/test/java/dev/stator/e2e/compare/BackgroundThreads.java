package dev.stator.e2e.compare;

import dev.stator.e2e.large.Proc;
import dev.stator.e2e.large.ProcessUsage;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the threads that flush and compact, from its construction on. Cassandra ends such a thread after an idle
 * minute, so each must be sampled within that time. Any thread.
 */
final class BackgroundThreads {
    /** Linux keeps the first 15 characters of a name. */
    private static final List<String> NAMES =
            List.of("rocksdb:", "CompactionExecu", "MemtableFlushWr", "PerDiskMemtable");

    private final List<Long> pids;
    private final Map<String, ProcessUsage> latest = new HashMap<>();
    private final Background before;

    BackgroundThreads(List<Long> pids) throws IOException {
        this.pids = pids;
        sample();
        this.before = sum();
    }

    synchronized void sample() throws IOException {
        for (long pid : pids) {
            for (String thread : Proc.threads(pid, NAMES)) {
                Proc.usage(pid, thread).ifPresent(usage -> latest.put(thread, usage));
            }
        }
    }

    synchronized Background take(double writes) throws IOException {
        sample();
        Background now = sum();
        return new Background(now.seconds() - before.seconds(), now.writtenBytes() - before.writtenBytes(), writes);
    }

    private Background sum() {
        return latest.values().stream()
                .map(usage -> new Background(usage.cpuSeconds(), (double) usage.writtenBytes(), 0))
                .reduce(Background.NONE, Background::plus);
    }
}
