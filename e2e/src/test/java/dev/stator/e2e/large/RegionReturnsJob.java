package dev.stator.e2e.large;

import dev.stator.client.StatorClient;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Starts a linked store that has missed 2,000 keys, beside a user of the other store, until it serves them all. */
final class RegionReturnsJob {
    private RegionReturnsJob() {}

    static void run(Run run) throws IOException, InterruptedException {
        try (Workspace workspace = Workspace.open(run, "region-returns")) {
            Link link = new Link(
                    workspace,
                    workspace.copy(FillJob.FILLED, LoadJob.STORE),
                    workspace.copy(FillJob.FILLED, Link.OTHER_STORE));
            link.upAsOriginals();
            link.eu().settle();
            link.us().settle();
            run.waiting().until("the link to be in step", link::lag);
            link.us().down();
            run.waiting().until("the link to be lost", () -> link.eu().linkStateOtherThan("Unreachable"));
            try (StatorClient client = link.eu().client()) {
                new Loader(client, run.data()).put(run.data().keys(), DataSet.MISSED_KEYS);
            }

            try (StatorClient client = link.eu().client();
                    Users users = Users.trickle(client, run.data())) {
                Map<String, Object> details = new LinkedHashMap<>();
                Meter meter = new Meter(link.eu(), link.us());
                link.us().up();
                details.put("startSeconds", Report.rounded(meter.seconds()));
                awaitMissedKeys(run, link.us());
                Cost cost = meter.cost();
                details.put("failed", users.takeWindow().failed());
                run.report().row("region-returns", cost, details);
            }
        }
    }

    /** Each look goes on at the first key that was missing, so the reads cost little. */
    private static void awaitMissedKeys(Run run, MeasuredStore store) throws IOException, InterruptedException {
        AtomicLong found = new AtomicLong();
        try (StatorClient client = store.client()) {
            run.waiting().until("the missed keys", () -> {
                while (found.get() < DataSet.MISSED_KEYS) {
                    if (!run.data().isReadable(client, run.data().keys() + found.get())) {
                        return Optional.of("the first missing key is number " + (found.get() + 1));
                    }
                    found.incrementAndGet();
                }
                return Optional.empty();
            });
        }
    }
}
