package dev.stator.node.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Change;
import dev.stator.node.port.Table;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.ring.Key;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.rocksdb.RocksDBException;

/** Replicas get the same writes, so only different sizes keep them from flushing and compacting together. */
class StaggerTest extends OpenEngine {
    private static final long MIB = 1 << 20;

    private double stagger = 0.832;

    @Override
    RocksOptions options() {
        return new RocksOptions(MIB, 96 * MIB, 96 * MIB, 3, 2, 1, 100, MIB, Duration.ZERO, stagger);
    }

    @Test
    void largeMemtablesOfNeighbouringNodesAreFullAfterDifferentNumbersOfWrites() throws Exception {
        int ofOne = writesUntilFull();
        stagger = 0.89;
        reopen();

        assertThat(writesUntilFull()).isGreaterThan(ofOne * 103 / 100);
    }

    /** Each commit group adds its number to the memtable, so the groups must not depend on the timing of threads. */
    private int writesUntilFull() throws RocksDBException {
        engine.database().flush();
        int writes = 0;
        while (engine.database().number("num-immutable-mem-table") == 0) {
            List<Change> group = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                group.add(new Change.Put(Table.RECORDS, Key.of("k" + writes++), TestRecords.record(new byte[1_000])));
            }
            shard.write(group).awaitSettled();
        }
        return writes;
    }
}
