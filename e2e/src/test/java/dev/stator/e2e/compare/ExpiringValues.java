package dev.stator.e2e.compare;

import dev.stator.client.StatorClient;
import dev.stator.client.TouchResult;
import dev.stator.client.WriteOptions;
import dev.stator.e2e.large.DataSet;
import dev.stator.e2e.large.JobFailure;
import dev.stator.ring.Key;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Renews values with a TTL. Each number has one such value. */
record ExpiringValues(StatorClient client) {
    private static final Duration TTL = Duration.ofDays(1);
    private static final WriteOptions EXPIRING = WriteOptions.PLAIN.withTtl(TTL);
    private static final int LOAD_STEP_KEYS = 1_000;

    void load(DataSet data) {
        Map<Key, byte[]> values = new HashMap<>();
        for (long number = 0; number < data.keys(); number++) {
            values.put(key(number), data.value(number));
            if (values.size() == LOAD_STEP_KEYS || number == data.keys() - 1) {
                client.putAll(values, EXPIRING).join().values().forEach(StatorServers::requireWritten);
                values.clear();
            }
        }
    }

    CompletionStage<?> touch(long number) {
        return client.touch(key(number), TTL).thenAccept(result -> {
            if (!(result instanceof TouchResult.Renewed)) {
                throw new JobFailure(result.toString());
            }
        });
    }

    /** Gets the value, and puts it with the context and a new TTL. Of siblings, the first one counts. */
    CompletionStage<?> rewrite(long number) {
        return client.update(key(number), versions -> versions.get(0), value -> value.orElseThrow(), EXPIRING)
                .thenAccept(StatorServers::requireWritten);
    }

    private static Key key(long number) {
        return Key.of("expiring-" + number);
    }
}
