package dev.stator.cli.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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

    @Test
    @Timeout(60)
    void keysThatExceedTheRoomTogetherAreAllBegun() throws InterruptedException {
        Batch.Work large = new Batch.Work(() -> "a key", 20 << 20, () -> result(KeyResult.Done.WRITTEN));

        batch.addAll(List.of(large, large, large));

        assertThat(batch.end().written()).isEqualTo(3);
    }

    @Test
    @Timeout(60)
    void eachClientMayHaveAThousandSmallKeysUnderWay() throws InterruptedException {
        batch.shareAmong(4);
        CompletableFuture<KeyResult> pending = new CompletableFuture<>();

        batch.addAll(Collections.nCopies(4_000, new Batch.Work(() -> "a key", 1_024, () -> pending)));
        pending.complete(KeyResult.Done.WRITTEN);

        assertThat(batch.end().written()).isEqualTo(4_000);
    }

    private static CompletableFuture<KeyResult> result(KeyResult result) {
        return CompletableFuture.completedFuture(result);
    }
}
