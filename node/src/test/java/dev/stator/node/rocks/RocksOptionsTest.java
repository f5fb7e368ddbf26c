package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RocksOptionsTest {
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;

    @Test
    void tablesFollowTheDisk() {
        assertThat(RocksOptions.of(64 * MIB, 16 * MIB, 2, GIB).tableBytes()).isEqualTo(4 * MIB);
        assertThat(RocksOptions.of(64 * MIB, 16 * MIB, 2, 10 * GIB).tableBytes())
                .isEqualTo(16 * MIB);
        assertThat(RocksOptions.of(64 * MIB, 16 * MIB, 2, 4096 * GIB).tableBytes())
                .isEqualTo(256 * MIB);
    }

    @Test
    void threadsFollowTheProcessors() {
        RocksOptions small = RocksOptions.of(GIB, 16 * MIB, 1, GIB);
        RocksOptions large = RocksOptions.of(GIB, 16 * MIB, 64, GIB);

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
