package dev.stator.cli.backup.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.Manifest;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Chains end, and retention leaves them whole. */
class AncestryTest {
    private static final Instant FIRST = Instant.parse("2026-06-01T03:00:00Z");

    private final List<Summary> all = new ArrayList<>();

    @Test
    void chainEndsAfterThirtyBackups() {
        add(full(), 1_000);
        for (int i = 1; i < Ancestry.CHAIN_BACKUPS_MAX; i++) {
            assertThat(reasonForNewChain()).isEmpty();
            add(incremental(), 1);
        }

        assertThat(reasonForNewChain()).contains("the last chain has 30 backups");
    }

    @Test
    void chainEndsWhenItsIncrementsAreAsLargeAsTheFullBackup() {
        add(full(), 1_000);
        add(incremental(), 999);
        assertThat(reasonForNewChain()).isEmpty();

        add(incremental(), 1);

        assertThat(reasonForNewChain()).contains("the incremental backups have outgrown the last full one");
    }

    @Test
    void onlyChainsWithoutAKeptBackupAreDeleted() throws IOException {
        for (int chain = 0; chain < 3; chain++) {
            add(full(), 10);
            add(incremental(), 1);
        }

        Retention.Plan plan = Retention.plan(all, newest(), 3, FIRST, new CountedLosses(), "");

        assertThat(plan.unwanted()).containsExactly("b1", "b0");
        assertThat(plan.ancestors()).isEqualTo(1);
    }

    @Test
    void unreadableFolderKeepsTheChainBeforeIt() throws IOException {
        add(full(), 10);
        add(full(), 10);
        add(incremental(), 1);
        all.add(Summary.ofProblem("archived", Summary.State.UNREADABLE, Optional.empty(), full().began(), "denied"));
        add(full(), 10);

        assertThat(Retention.plan(all, newest(), 1, FIRST, new CountedLosses(), "")
                        .unwanted())
                .containsExactly("b0");
    }

    private Header full() {
        return new Header(
                1, "b" + all.size(), "cart", "id", "id", FIRST.plusSeconds(all.size()), 4, List.of(), true, List.of());
    }

    private Header incremental() {
        return full().basedOn(newest());
    }

    private Header newest() {
        return all.getLast().header().orElseThrow();
    }

    private Optional<String> reasonForNewChain() {
        return new Ancestry(all).reasonForNewChain(all.getLast());
    }

    private void add(Header header, long copiedBytes) {
        all.add(Summary.of(
                header.name(),
                Summary.State.COMPLETE,
                Optional.of(header),
                Optional.of(new Manifest.Contents(header.began(), 100, copiedBytes + 1, 1, 1, copiedBytes, true)),
                header.began(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of()));
    }
}
