package dev.stator.cli.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BatchTest {
    private final Batch batch = new Batch();

    @Test
    void aStoreThatStaysUnavailableStopsTheBatch() throws InterruptedException {
        batch.add("line 7", 10, () -> result(new KeyResult.Unavailable("no\nnode")));

        assertThat(batch.end().stop()).contains("line 7: no\\u000anode");
        assertThat(batch.isStopped()).isTrue();
    }

    @Test
    void refusedKeysAreCountedAndTheFirstAreNamed() throws InterruptedException {
        for (int i = 1; i <= 30; i++) {
            batch.add("line " + i, 1 << 30, () -> result(new KeyResult.Refused("too large")));
        }

        BatchReport report = batch.end();
        assertThat(report.failed()).isEqualTo(30);
        assertThat(report.mistakes()).hasSize(Batch.MISTAKES_SHOWN_MAX).startsWith("line 1: too large");
    }

    private static CompletableFuture<KeyResult> result(KeyResult result) {
        return CompletableFuture.completedFuture(result);
    }
}
