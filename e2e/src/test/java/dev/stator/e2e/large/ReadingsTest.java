package dev.stator.e2e.large;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What the benchmark reads from a node's metrics and from {@code /proc}. */
class ReadingsTest {
    private static final String IDLE = """
            stator_members{state="reachable",} 3.0
            stator_members{state="unreachable",} 0.0
            stator_members_seen{state="alive",} 3.0
            stator_tree_pairs_due 0.0
            stator_rocksdb_num_running_compactions 0.0
            """;

    @Test
    void nodeWithoutAnIndexIsSettledWhenItIsIdle() {
        assertThat(new Metrics(IDLE).work(3)).isEmpty();
    }

    @Test
    void nodeIsNotSettledBeforeItsIndexIsBuilt() {
        assertThat(new Metrics(IDLE + "stator_index_built_ratio 0.5\n").work(3))
                .contains("has built 50 % of its index");
        assertThat(new Metrics(IDLE + "stator_index_built_ratio 1.0\n").work(3)).isEmpty();
    }

    @Test
    void nodeThatIsSilentOrMissesAMemberMayDiffer() {
        assertThat(new Metrics("").difference(3)).isPresent();
        assertThat(new Metrics(IDLE).difference(4)).contains("reaches 3 of 4 members");
    }

    @Test
    void usageAddsUserAndSystemTimeAndIgnoresCancelledWrites() {
        ProcessUsage usage = Proc.usage(
                "7 (a (b) c) S 1 7 7 0 -1 4194304 90 0 0 0 150 50 9 9 20 0",
                "rchar: 11\nwchar: 12\nwrite_bytes: 13\ncancelled_write_bytes: 14\n",
                "VmHWM:\t    3 kB\nVmRSS:\t    2 kB\n");

        assertThat(usage).isEqualTo(new ProcessUsage(2.0, 11, 13, 2048, 3072));
    }

    @Test
    void memoryOutsideOfTheHeapHasTheMappingsBelowAndAboveIt() {
        String smaps = """
                7c000000-7d000000 rw-p 00000000 00:00 0
                Rss:                   1 kB
                f0000000-f5000000 rw-p 00000000 00:00 0
                Rss:                  20 kB
                ffc00000-100000000 rw-p 00000000 00:00 0
                Rss:                 300 kB
                7f2c00000000-7f2c04000000 rw-p 00000000 00:00 0
                Size:              65536 kB
                Rss:                4000 kB
                ffffffffff600000-ffffffffff601000 --xp 00000000 00:00 0 [vsyscall]
                Rss:                   0 kB
                """;

        assertThat(Proc.residentBytesOutsideOfHeap(smaps, 256 << 20)).isEqualTo(4001 * 1024);
    }
}
