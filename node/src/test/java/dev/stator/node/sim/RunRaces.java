package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MICROS;
import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.port.NoTelemetry;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.record.RecordCompanion;
import dev.stator.node.record.RecordReader;
import dev.stator.node.record.Records;
import dev.stator.node.version.Actor;
import dev.stator.node.version.Dot;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Runs one seed of a single shard's records on a simulated disk. Runs of keys (PROTOCOL §3) race with writes, purges,
 * drops of partitions and crashes, and {@link TakenRecords} checks each taker. In a whole cluster these races are rare,
 * since a scan takes milliseconds.
 */
public final class RunRaces {
    private static final int PARTITIONS = 2;
    private static final long LENGTH_NANOS = 2 * SECONDS;
    private static final List<Key> KEYS = IntStream.range(0, 16)
            .mapToObj(i -> Key.of("k" + i))
            .sorted(Storage.SCAN_ORDER)
            .toList();

    private final Chance chance;
    private final SimCluster cluster;
    private final SimNode node;
    private final TakenRecords taken;
    private SimLoop loop;
    private Records records;
    private long versions;

    RunRaces(long seed) {
        this.chance = new Chance(seed);
        Swarm swarm = Swarm.drawn(chance.fork("swarm"));
        swarm.setStore(
                new int[] {1, 1, 1}, StoreSettings.QuorumMode.STRICT, PARTITIONS, StoreSettings.Durability.FSYNC);
        this.cluster = SimCluster.of(swarm, chance.fork("cluster"));
        this.node = cluster.nodes().get(0);
        this.taken = new TakenRecords(cluster.history());
        this.loop = newLoop();
        this.records = newRecords();
        node.disk().trouble().unreadable = 0.05;
        node.disk().trouble().answerNanosMax = 5 * MILLIS;
        cluster.history().started(node);
    }

    /** Runs a seed, and returns its first violation or an empty text. It has no parts to leave out. */
    public static String firstViolation(long seed, String trim) {
        return new RunRaces(seed).run().violations().stream().findFirst().orElse("");
    }

    History run() {
        long meanNanos = chance.logarithmic(200 * MICROS, 3 * MILLIS);
        while (cluster.now() < LENGTH_NANOS) {
            if (chance.happens(0.01)) {
                crash();
            } else {
                loop.execute(this::step);
            }
            cluster.run(chance.exponential(meanNanos));
        }
        return cluster.history();
    }

    private SimLoop newLoop() {
        return new SimLoop(node, cluster.scheduler(), chance);
    }

    private Records newRecords() {
        Storage storage = new SimStorage(node, loop, cluster, chance);
        return new Records(storage, Table.RECORDS, new NoTelemetry(), cluster.swarm().cacheBytes, RecordCompanion.NONE);
    }

    private void crash() {
        loop.end();
        node.disk().crash(chance.happens(0.7));
        taken.crashed(node.disk());
        loop = newLoop();
        records = newRecords();
    }

    private void step() {
        int partition = chance.below(PARTITIONS);
        List<Key> keys = KEYS.stream()
                .filter(key -> key.partition(PARTITIONS) == partition)
                .toList();
        double dice = chance.fraction();
        if (dice < 0.3) {
            takeRun(keys);
        } else if (dice < 0.75) {
            write(chance.oneOf(keys));
        } else if (dice < 0.95) {
            Key key = chance.oneOf(keys);
            take(key, () -> records.drop(key, taken.dropped(List.of(key), "a purge")));
        } else {
            records.dropPartition(partition, PARTITIONS, List.of(), taken.dropped(keys, "a drop"));
        }
    }

    /** Takes some neighbouring keys. The limit of the scan often ends it before the last of them. */
    private void takeRun(List<Key> keys) {
        int first = chance.below(keys.size());
        List<Key> run = keys.subList(first, chance.between(first + 1, keys.size()));
        Storage.PageLimit limit = new Storage.PageLimit(chance.between(1, 2 * run.size()), 1 << 20);
        taken.runBegins(run);
        records.takeRun(run.get(0), run.getLast(), limit, () -> {
            taken.runEnds(run);
            run.forEach(this::write);
        });
    }

    private void write(Key key) {
        take(key, () -> {
            StoredRecord record = newRecord(key);
            records.write(key, record, chance.happens(0.5), taken.written(key, record));
        });
    }

    private void take(Key key, Runnable then) {
        records.takeWhole(key, RecordReader.ifFound(record -> {
            taken.check(key, record);
            then.run();
        }));
    }

    private StoredRecord newRecord(Key key) {
        ClientWrite write = ClientWrite.delete(key, "id" + ++versions, Optional.empty(), Condition.NONE);
        Dot dot = new Dot(Actor.ofRegisters(1), versions);
        return new StoredRecord(
                KeyState.register(dot, Sibling.tombstone(write.identity(), versions))
                        .state(),
                null);
    }
}
