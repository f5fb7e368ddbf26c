package dev.stator.e2e.large;

import java.io.IOException;
import java.util.Map;

/** Gives a fourth node its share of an idle store, until {@code stator apply} reports equal copies. */
final class MoveJob {
    private MoveJob() {}

    static void run(Run run) throws IOException, InterruptedException {
        try (Workspace workspace = Workspace.open(run, "move")) {
            Store store = workspace.loaded();
            Meter meter = new Meter(store);
            store.addNode().await();
            Cost cost = meter.cost();
            double moved = store.nodes().get(3).metrics().sum("stator_transfer_bytes_total");
            run.report().row("move", cost, Map.of("movedMB", Math.round(moved / 1e6)));
        }
    }
}
