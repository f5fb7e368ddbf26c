package dev.stator.e2e.large;

import dev.stator.client.StatorClient;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives a fourth node its share of a store that is idle, or that serves users. */
final class MoveJob {
    private static final int LIGHT_PER_SECOND = 100;
    private static final long POLL_MILLIS = 1_000;

    /** Beside users, a move is watched for so many phases at most. */
    private static final int PHASES_MAX = 9;

    /** What the fourth node has received between its first byte and the end of the move, or of the watch. */
    private record Copy(double seconds, double bytes) {
        double megabytesPerSecond() {
            return Report.rounded(bytes / 1e6 / seconds);
        }
    }

    private MoveJob() {}

    /** Runs until {@code stator apply} reports equal copies. */
    static void run(Run run) throws IOException, InterruptedException {
        try (Workspace workspace = Workspace.open(run, "move")) {
            MeasuredStore store = workspace.loaded();
            Meter meter = new Meter(store);
            Subprocess apply = begin(run, store);
            Copy copy = watch(store, apply, run.waiting().limit().toSeconds());
            apply.await();
            Cost cost = meter.cost();
            Map<String, Object> details = new LinkedHashMap<>();
            details.put("movedMB", Math.round(received(store) / 1e6));
            details.put("MBPerSecond", copy.megabytesPerSecond());
            details.put("peakMiB", meter.largestMebibytes(ProcessUsage::residentBytesMax));
            run.report().row("move", cost, details);
        }
    }

    /** @param isSaturated whether users send as fast as the store answers, and not 100 requests a second */
    static void besideUsers(Run run, boolean isSaturated) throws IOException, InterruptedException {
        String row = isSaturated ? "move-saturated" : "move-light";
        try (Workspace workspace = Workspace.open(run, row)) {
            MeasuredStore store = workspace.loaded();
            try (StatorClient client = store.client();
                    Users users = isSaturated
                            ? Users.atFullSpeed(client, run.data())
                            : Users.atRate(client, run.data(), LIGHT_PER_SECOND)) {
                Thread.sleep((isSaturated ? 4 : 1) * run.phase().toMillis());
                var warmUp = users.takeWindow();
                Thread.sleep(run.phase().toMillis());
                Users.Window before = users.takeWindow();
                Subprocess apply = begin(run, store);
                long failed =
                        warmUp.failed() + before.failed() + users.takeWindow().failed();
                Meter meter = new Meter(store);
                Copy copy = watch(store, apply, PHASES_MAX * run.phase().toSeconds());
                Map<String, Object> details = users.takeWindow().details(meter.seconds());
                details.put("perSecondBefore", before.requests() / run.phase().toSeconds());
                details.put("p99MillisBefore", Report.rounded(before.p99Millis()));
                details.put("failedBefore", failed);
                details.put("MBPerSecond", copy.megabytesPerSecond());
                run.report().row(row, meter.cost(), details);
            }
        }
    }

    private static Subprocess begin(Run run, MeasuredStore store) throws IOException, InterruptedException {
        Subprocess apply = store.addNode();
        run.waiting().until("the first transfer", () -> {
            var _ = apply.obstacle(); // throws if the command has failed
            return Waiting.unless(received(store) > 0, "nothing has arrived");
        });
        return apply;
    }

    private static Copy watch(MeasuredStore store, Subprocess apply, long secondsMax)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        double first = received(store);
        Copy copy = new Copy(0, 0);
        for (double seconds = 0; seconds < secondsMax && apply.obstacle().isPresent(); ) {
            Thread.sleep(POLL_MILLIS);
            seconds = (System.nanoTime() - begun) / 1e9;
            double bytes = received(store) - first;
            if (bytes > copy.bytes()) {
                copy = new Copy(seconds, bytes);
            } else if (apply.obstacle().orElse("").contains("converge")) {
                break;
            }
        }
        return copy;
    }

    private static double received(MeasuredStore store) throws IOException {
        List<Node> nodes = store.nodes();
        return nodes.size() > 3 ? nodes.get(3).metrics().sum("stator_transfer_bytes_total") : 0;
    }
}
