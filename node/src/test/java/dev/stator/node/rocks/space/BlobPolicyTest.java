package dev.stator.node.rocks.space;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.DiskUse;
import dev.stator.node.rocks.database.RocksOptions;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlobPolicyTest {
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;
    private static final RocksOptions OPTIONS =
            new RocksOptions(64 * MIB, 16 * MIB, 256 * MIB, 3, 2, 8, 1024, MIB, Duration.ZERO, 1);

    @Test
    void tablesAreSmallerOnlyWhereBlobsHoldMostOfTheData() {
        assertThat(new BlobPolicy(OPTIONS, 100 * GIB, 100 * GIB, 0, 0, disk(0)).bytesPerTable())
                .isEqualTo(256 * MIB);
        assertThat(new BlobPolicy(OPTIONS, GIB, 100 * GIB, 0, 0, disk(0)).bytesPerTable())
                .isEqualTo(64 * MIB);
    }

    @Test
    void fullerDiskAllowsLessGarbage() {
        assertThat(withGarbage(25, 0.2).urgency(false, () -> 0)).isEqualTo(Urgency.NOT_DUE);
        assertThat(withGarbage(30, 0.2).urgency(false, () -> 0)).isEqualTo(Urgency.URGENT);
        assertThat(withGarbage(9, 0.8).urgency(false, () -> 0)).isEqualTo(Urgency.NOT_DUE);
        assertThat(withGarbage(11, 0.8).urgency(false, () -> 0)).isEqualTo(Urgency.URGENT);
        assertThat(withGarbage(1, 0.99).urgency(false, () -> 0)).isEqualTo(Urgency.NOT_DUE);
        assertThat(withGarbage(3, 0.99).urgency(false, () -> 0)).isEqualTo(Urgency.URGENT);
    }

    @Test
    void thoroughCollectionLeavesLittleGarbageOnAnyDisk() {
        assertThat(withGarbage(4, 0.2).urgency(true, () -> 0)).isEqualTo(Urgency.NOT_DUE);
        assertThat(withGarbage(6, 0.2).urgency(true, () -> 0)).isEqualTo(Urgency.CAN_WAIT);
        assertThat(withGarbage(6, 0.86).urgency(true, () -> 0)).isEqualTo(Urgency.URGENT);
        assertThat(withGarbage(30, 0.2).urgency(true, () -> 0)).isEqualTo(Urgency.URGENT);
    }

    @Test
    void overwritesInUpperLevelsCountBeforeRocksDbKnowsTheirGarbage() {
        BlobPolicy policy = new BlobPolicy(OPTIONS, GIB, 100 * GIB, 20 * GIB, 1_000, disk(0.2));

        assertThat(policy.urgency(false, () -> GIB / 20)).isEqualTo(Urgency.NOT_DUE);
        assertThat(policy.urgency(false, () -> GIB / 10)).isEqualTo(Urgency.URGENT);
    }

    @Test
    void storeThatOnlyGrowsCollectsNothingEvenOnAFullDisk() {
        assertThat(new BlobPolicy(OPTIONS, GIB, 100 * GIB, 0, 1_000, disk(0.99)).urgency(false, () -> GIB))
                .isEqualTo(Urgency.NOT_DUE);
    }

    @Test
    void collectionTakesAThirdOfTheFreeSpaceAndAtLeastOneFile() {
        NavigableMap<Long, Long> files = equalFiles(1_000, 2 * GIB);

        assertThat(new BlobPolicy(OPTIONS, 0, 2 * GIB, GIB, 1_000, withFree(600 * MIB)).newestCollected(files))
                .isEqualTo(97);
        assertThat(new BlobPolicy(OPTIONS, 0, 2 * GIB, GIB, 1_000, withFree(0)).newestCollected(files))
                .isOne();
    }

    @Test
    void otherFilesOnALargeVolumeDoNotMakeACollectionSmall() {
        BlobPolicy policy = new BlobPolicy(OPTIONS, 0, 2 * GIB, GIB, 1_000, disk(0.85));

        assertThat(policy.newestCollected(equalFiles(1_000, 2 * GIB))).isEqualTo(500);
    }

    @Test
    void collectionThatRewritesLargeTablesTakesAllBlobFiles() {
        BlobPolicy policy = new BlobPolicy(OPTIONS, 2 * GIB, 2 * GIB, GIB, 1_000, disk(0.2));

        assertThat(policy.newestCollected(equalFiles(1_000, 2 * GIB))).isEqualTo(1_000);
    }

    @Test
    void collectionCountsTheBytesOfFilesAndNotTheirNumber() {
        NavigableMap<Long, Long> files = new TreeMap<>(Map.of(3L, MIB, 5L, MIB, 8L, 40 * MIB, 9L, 38 * MIB));

        assertThat(new BlobPolicy(OPTIONS, MIB, 80 * MIB, 0, 4, disk(0)).newestCollected(files))
                .isEqualTo(5);
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "1, 4000", "30, 300", "100, 2000"})
    void stepOfACollectionCopiesAFewGibibytesAtAnySize(long tableGibibytes, long blobGibibytes) {
        long tables = tableGibibytes * GIB;
        long blobs = blobGibibytes * GIB;
        BlobPolicy policy = new BlobPolicy(OPTIONS, tables, blobs, blobs / 2, 1_000, new DiskUse(blobs, 3 * blobs));

        long collected = blobs / 1_000 * policy.newestCollected(equalFiles(1_000, blobs));

        assertThat(collected).as("worth a rewrite of the tables").isGreaterThan(Math.min(40 * tables, blobs / 2) - GIB);
        assertThat(collected / policy.steps()).isLessThan(7 * GIB);
    }

    @Test
    void manySmallFilesAreCollectedInALargeStoreToo() {
        assertThat(new BlobPolicy(OPTIONS, GIB, 100 * GIB, 0, 100_000, disk(0.2)).urgency(false, () -> 0))
                .isEqualTo(Urgency.URGENT);
    }

    @Test
    void manySmallFilesAreCollectedWithoutGarbage() {
        assertThat(new BlobPolicy(OPTIONS, GIB, 50 * MIB, 0, 1_000, disk(0.8)).urgency(false, () -> 0))
                .isEqualTo(Urgency.NOT_DUE);
        assertThat(new BlobPolicy(OPTIONS, GIB, 50 * MIB, 0, 1_100, disk(0.8)).urgency(false, () -> 0))
                .isEqualTo(Urgency.URGENT);
    }

    /** The files have the numbers from 1 on. */
    private static NavigableMap<Long, Long> equalFiles(int count, long bytes) {
        NavigableMap<Long, Long> files = new TreeMap<>();
        for (long number = 1; number <= count; number++) {
            files.put(number, bytes / count);
        }
        return files;
    }

    private static DiskUse disk(double usedShare) {
        return new DiskUse((long) (usedShare * 1024 * GIB), 1024 * GIB);
    }

    private static DiskUse withFree(long bytes) {
        return new DiskUse(4 * GIB - bytes, 4 * GIB);
    }

    private static BlobPolicy withGarbage(int percent, double usedShare) {
        return new BlobPolicy(OPTIONS, 0, 100 * GIB, percent * GIB, 1_000, disk(usedShare));
    }
}
