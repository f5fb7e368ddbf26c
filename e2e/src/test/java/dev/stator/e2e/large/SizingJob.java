package dev.stator.e2e.large;

import dev.stator.client.StatorClient;
import java.io.IOException;
import java.util.Map;

/** Measures what docs/operate/SIZING.md computes with: the disk of a key, and the cost of a request. */
final class SizingJob {
    private SizingJob() {}

    static void run(Run run) throws IOException, InterruptedException {
        try (Workspace workspace = Workspace.open(run, "sizing")) {
            MeasuredStore store = workspace.loaded();
            disk(run, store);
            try (StatorClient client = store.client()) {
                Users.warmUp(client, run);
                requests(run, store, client, "sizing-reads", 1);
                requests(run, store, client, "sizing-writes", 0);
            }
        }
    }

    private static void disk(Run run, MeasuredStore store) throws IOException {
        Metrics metrics = store.nodes().get(0).metrics();
        double bytes =
                metrics.sum("stator_rocksdb_total_sst_files_size") + metrics.sum("stator_rocksdb_total_blob_file_size");
        long perReplica = Math.round(bytes / run.data().keys());
        run.report().row("sizing-disk", new Meter(store).cost(), Map.of("bytesPerReplica", perReplica));
    }

    /** The CPU time and the bytes include the compaction that the requests leave behind. */
    private static void requests(Run run, MeasuredStore store, StatorClient client, String row, double readShare)
            throws IOException, InterruptedException {
        store.settle();
        Meter meter = new Meter(store);
        Users.Window window;
        double seconds;
        try (Users users = Users.atFullSpeed(client, run.data(), readShare)) {
            Thread.sleep(2 * run.phase().toMillis());
            window = users.takeWindow();
            seconds = meter.seconds();
        }
        store.settle();
        Cost cost = meter.cost();
        Map<String, Object> details = window.details(seconds);
        details.put("cpuMicros", Math.round(1e6 * cost.cpuSeconds() / window.requests()));
        details.put("peakMiB", meter.largestMebibytes(ProcessUsage::residentBytesMax));
        run.report().row(row, cost, details);
    }
}
