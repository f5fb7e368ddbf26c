package dev.stator.node.rocks;

import dev.stator.node.kernel.DiskUse;
import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.kernel.StoreSettings.ConflictResolution;
import dev.stator.node.kernel.StoreSettings.Durability;
import dev.stator.node.kernel.StoreSettings.QuorumMode;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import dev.stator.testkit.Eventually;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Creates small values for the tests of this package. */
public final class TestRecords {
    static final RocksOptions OPTIONS =
            new RocksOptions(48 << 20, 32 << 20, 32 << 20, 3, 2, 2, 1024, 4 << 20, Duration.ofMillis(800), 1);
    public static final StoreSettings SETTINGS = settings(Durability.FSYNC);

    private static final Actor ACTOR = new Actor(7, 1);

    private TestRecords() {}

    public static StoreSettings settings(Durability durability) {
        return new StoreSettings("cluster-1", 3, 2, 2, QuorumMode.SLOPPY, 64, ConflictResolution.SIBLINGS, durability);
    }

    static StoredRecord record(String value) {
        return record(value.getBytes(StandardCharsets.UTF_8));
    }

    static StoredRecord record(byte[] bytes) {
        return record(bytes, 1_000);
    }

    static StoredRecord record(byte[] bytes, long time) {
        long hash = WriteIdentity.hash(bytes);
        Sibling sibling = Spelled.value(
                Spelled.identity("write", Sibling.Kind.VALUE, hash, "text/plain"), time, "text/plain", hash, bytes);
        return new StoredRecord(
                KeyState.EMPTY.put(CausalContext.EMPTY, sibling, ACTOR).state(), ACTOR);
    }

    static String valueOf(StoredRecord record) {
        return new String(record.state().live().get(0).sibling().bytes(), StandardCharsets.UTF_8);
    }

    /** Returns once the blob files have no more garbage than the engine allows. */
    static void collectBlobs(RocksEngine engine) {
        engine.blobs().steer(); // notices dropped partitions
        Eventually.await("the end of the collection of blobs")
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> !engine.blobs().steer()
                        && engine.property("rocksdb.num-running-compactions").orElseThrow() == 0);
    }

    /** A disk of 1 TiB that is so full. */
    static DiskUse disk(double usedShare) {
        long capacity = 1L << 40;
        return new DiskUse((long) Math.ceil(usedShare * capacity), capacity);
    }

    public static RingState ring(long epoch) {
        DiskId diskId = new DiskId(1, 2);
        return new RingState(
                "cluster-1",
                new RingEpoch(epoch),
                1,
                List.of(new Member(
                        diskId, "n1", "z1", 100, Member.State.ACTIVE, new Endpoint("127.0.0.1", 8443, 7000))),
                List.of(Placement.stable(1, List.of(diskId)), Placement.stable(1, List.of(diskId))),
                Set.of());
    }
}
