package dev.stator.e2e.large;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Deletes nine tenths of the keys, and measures the largest database before, and for twenty phases afterwards. */
final class DeleteJob {
    private static final int KEPT_EACH = 10;
    private static final int STEP_KEYS = 100;
    private static final int PHASES = 20;

    private DeleteJob() {}

    static void run(Run run) throws IOException, InterruptedException {
        try (Workspace workspace = Workspace.open(run, "delete")) {
            MeasuredStore store = workspace.loaded();
            Map<String, Object> details = new LinkedHashMap<>();
            details.put("beforeMB", largestMegabytes(store));
            Meter meter = new Meter(store);
            try (StatorClient client = store.client()) {
                for (long first = 0; first < run.data().keys(); first += STEP_KEYS) {
                    delete(client, run.data(), first);
                }
            }
            details.put("deleteSeconds", Math.round(meter.seconds()));
            List<Long> after = new ArrayList<>(List.of(largestMegabytes(store)));
            for (int phase = 0; phase < PHASES; phase++) {
                Progress.say("the largest database has %,d MB", after.get(phase));
                Thread.sleep(run.phase().toMillis());
                after.add(largestMegabytes(store));
            }
            details.put("afterMB", after);
            run.report().row("delete", meter.cost(), details);
        }
    }

    private static void delete(StatorClient client, DataSet data, long first) {
        var answers = LongStream.range(first, Math.min(data.keys(), first + STEP_KEYS))
                .filter(number -> number % KEPT_EACH != 0)
                .mapToObj(number -> client.delete(data.key(number)))
                .toList();
        for (var answer : answers) {
            if (!(answer.join() instanceof WriteResult.Written)) {
                throw new JobFailure("a delete has ended with " + answer.join());
            }
        }
    }

    private static long largestMegabytes(MeasuredStore store) throws IOException {
        return store.nodes().stream()
                .mapToLong(node -> FileTrees.bytes(node.data().resolve("db")) / 1_000_000)
                .max()
                .orElseThrow();
    }
}
