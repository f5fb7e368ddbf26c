package dev.stator.node.rocks.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.rocks.encoding.Family;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RocksOptionsTest {
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;

    @Test
    void tablesFollowTheDisk() {
        assertThat(RocksOptions.of("n", 64 * MIB, 16 * MIB, 2, GIB).tableBytes())
                .isEqualTo(4 * MIB);
        assertThat(RocksOptions.of("n", 64 * MIB, 16 * MIB, 2, 10 * GIB).tableBytes())
                .isEqualTo(16 * MIB);
        assertThat(RocksOptions.of("n", 64 * MIB, 16 * MIB, 2, 4096 * GIB).tableBytes())
                .isEqualTo(256 * MIB);
    }

    @Test
    void neighboursInAPoolFlushAtDifferentSizes() {
        for (int first = 0; first < 8; first++) {
            double[] staggers = IntStream.range(first, first + 3)
                    .mapToDouble(ordinal -> RocksOptions.of("cart-std-" + ordinal, GIB, 16 * MIB, 2, GIB)
                            .stagger())
                    .sorted()
                    .toArray();

            assertThat(staggers[0]).isGreaterThanOrEqualTo(0.75);
            assertThat(staggers[1]).isBetween(staggers[0] + 0.05, staggers[2] - 0.05);
            assertThat(staggers[2]).isLessThan(1);
        }
    }

    @Test
    void threadsFollowTheProcessors() {
        RocksOptions small = RocksOptions.of("n", GIB, 16 * MIB, 1, GIB);
        RocksOptions large = RocksOptions.of("n", GIB, 16 * MIB, 64, GIB);

        assertThat(small.backgroundJobs()).isEqualTo(2);
        assertThat(small.readThreads()).isEqualTo(8);
        assertThat(large.backgroundJobs()).isEqualTo(8);
        assertThat(large.readThreads()).isEqualTo(64);
    }

    @Test
    void hintsHaveRoomForASteadyStreamOfLargeValues() {
        assertThat(Memtables.of(Family.HINTS, 16 * MIB, 3)).isEqualTo(new Memtables(4 * MIB, 2, 4));
        assertThat(Memtables.of(Family.HINTS, MIB, 3)).isEqualTo(new Memtables(MIB, 1, 3));
    }

    @Test
    void memtablesOfAllFamiliesButHintsFitIntoTheWriteBuffers() {
        for (long buffer = 8 * MIB; buffer <= 256 * MIB; buffer += MIB) {
            long bytes = buffer;

            assertThat(Stream.of(Family.RECORDS, Family.NOTES, Family.LEAVES)
                            .map(family -> Memtables.of(family, bytes, 3))
                            .mapToLong(memtables -> memtables.bytes() * memtables.most())
                            .sum())
                    .isLessThanOrEqualTo(3 * buffer);
        }
    }
}
