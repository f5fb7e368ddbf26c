package dev.stator.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemorySharesTest {
    private static final long MIB = 1 << 20;

    @ParameterizedTest(name = "{0} processors, {1} MiB of heap, {2} wanted: {3}")
    @CsvSource({
        "32, 247, 0, 4", // a heap of 256 MiB without one survivor space
        "2, 247, 0, 2",
        "32, 64, 0, 1",
        "32, 10, 0, 1",
        "32, 8192, 0, 32",
        "32, 8192, 3, 3",
        "2, 8192, 3, 3",
        "2, 247, 16, 4",
    })
    void shardsFollowProcessorsAndHeap(int processors, long heapMebibytes, int wanted, int shards) {
        assertThat(new MemoryShares(processors, heapMebibytes * MIB).shards(wanted))
                .isEqualTo(shards);
    }

    /** The rest is for code, classes, threads and malloc. */
    @ParameterizedTest
    @ValueSource(longs = {512, 1024, 4096, 65536})
    void memoryLimitsFitIntoTheContainer(long containerMebibytes) {
        long container = containerMebibytes * MIB;
        MemoryShares capacity = new MemoryShares(32, container * 40 / 100);

        long planned = capacity.heapBytes()
                + capacity.directBytes()
                + capacity.blockCacheBytes()
                + 3 * capacity.writeBufferBytes();

        assertThat(planned).isBetween(container / 2, container * 85 / 100);
    }

    @ParameterizedTest
    @ValueSource(longs = {64, 256, 4096})
    void sharedLimitsFitIntoTheHeap(long heapMebibytes) {
        MemoryShares capacity = new MemoryShares(32, heapMebibytes * MIB);

        long held = 2 * capacity.bodyBytes()
                + capacity.valueBytes()
                + capacity.siblingBytes()
                + capacity.copyBytes()
                + capacity.recordCacheBytes();

        assertThat(held).isLessThan(capacity.heapBytes());
    }
}
