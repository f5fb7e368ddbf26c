package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Runs one seed of two or three linked stores of different sizes:
 *
 * <ol>
 *   <li>Users write in all of them, also under contexts of the others. Half of the keys are deleted for good.
 *   <li>The usual faults strike each store. Links are cut, clogged and paused, also for minutes.
 *   <li>In every fourth seed a store is lost, and an empty one takes its place.
 *   <li>In every eighth seed a node is down for two minutes, and in as many replicas move slowly in all stores.
 *   <li>Faults end. All stores must become equal and purge their deleted keys: {@link LinkPromises}.
 *   <li>In every fourth seed a store is then restored from an early backup.
 * </ol>
 */
public final class FarStores {
    private static final int CHAOS_SECONDS = 160;
    private static final int CONVERGE_SECONDS = 1_200;
    private static final List<int[]> QUORUMS =
            List.of(new int[] {3, 2, 2}, new int[] {3, 1, 3}, new int[] {2, 2, 1}, new int[] {1, 1, 1});
    private static final List<Fault> FAULTS = List.of(
            Faults.CRASHES,
            Faults.POWER_CUTS,
            Faults.PAUSES,
            Faults.PARTITIONS,
            Faults.CLOGS,
            Faults.BAD_WEATHER,
            Faults.SLOW_DISKS,
            Faults.READ_ERRORS,
            Faults.WRITE_ERRORS,
            Faults.FULL_DISKS,
            Faults.MOVES);

    private final long seed;
    private final Chance chance;
    private final Regions regions;
    private final LinkPromises promises;
    private final StoreSettings.ConflictResolution conflicts;
    private final List<Key> keys =
            IntStream.range(0, 24).mapToObj(i -> Key.of("k" + i)).toList();
    private final Map<Key, CausalContext> contexts = new HashMap<>();
    private final List<History> histories = new ArrayList<>();
    private int writes;

    FarStores(long seed) {
        this.seed = seed;
        this.chance = new Chance(seed);
        this.regions = new Regions(chance.fork("regions"));
        this.promises = new LinkPromises(regions);
        this.conflicts = seed % 3 == 0
                ? StoreSettings.ConflictResolution.LAST_WRITE_WINS
                : StoreSettings.ConflictResolution.SIBLINGS;
    }

    /** Runs a seed, and returns its first violation or an empty text. It has no parts to leave out. */
    public static String firstViolation(long seed, String trim) {
        return new FarStores(seed).run().stream().findFirst().orElse("");
    }

    /** Returns the violations. */
    List<String> run() {
        for (int left = chance.between(2, 3); left > 0; left--) {
            addStore();
        }
        regions.run(2);
        repeat(300 * MILLIS, this::write);
        repeat(40 * SECONDS, this::strikeLink);
        regions.run(CHAOS_SECONDS / 8);
        SimCluster first = regions.stores.get(0);
        first.nodes().forEach(node -> node.disk().takeSnapshot());
        if (seed % 8 == 3) {
            first.ownersOf(0).get(0).restart(false, 120 * SECONDS);
        }
        regions.run(CHAOS_SECONDS / 2);
        if (seed % 4 == 1) {
            regions.lose(first);
            addStore();
        }
        regions.run(CHAOS_SECONDS * 3 / 8);
        regions.stores.forEach(SimCluster::heal);
        converge();
        if (seed % 4 == 2) {
            restore(first);
        }
        return histories.stream()
                .flatMap(history -> history.violations().stream())
                .toList();
    }

    long count(String event) {
        return histories.stream()
                .mapToLong(history -> history.counts().getOrDefault(event, new long[1])[0])
                .sum();
    }

    private void addStore() {
        int[] quorum = chance.oneOf(QUORUMS);
        SimCluster store =
                regions.add("store" + histories.size(), chance.between(3, 4), quorum, 1 << chance.below(4), conflicts);
        histories.add(store.history());
        promises.watch(store);
        store.history().add(new KeptRuns(store.history()));
        for (Fault fault : FAULTS) {
            if (chance.happens(0.4)) {
                store.swarm().faults.put(fault, chance.logarithmic(2 * fault.meanNanos(), 20 * fault.meanNanos()));
            }
        }
        boolean movesSlowly = seed % 8 == 7;
        if (movesSlowly) {
            store.swarm().faults.put(Faults.MOVES, 8 * SECONDS);
        }
        if (store.swarm().hasMoves()) {
            store.swarm().planNanos = chance.logarithmic(movesSlowly ? 8 * SECONDS : 500 * MILLIS, 10 * SECONDS);
            store.planner().start();
        }
        new FaultInjector(store, chance.fork("faults " + Regions.id(store)), CHAOS_SECONDS * SECONDS)
                .start(store.swarm().faults);
    }

    private void repeat(long meanNanos, Runnable task) {
        regions.scheduler.after(chance.exponential(meanNanos), () -> {
            if (regions.scheduler.now() < CHAOS_SECONDS * SECONDS) {
                task.run();
                repeat(meanNanos, task);
            }
        });
    }

    /** Users of the first keys stop early, and those of every other key delete it before. */
    private void write() {
        SimCluster store = chance.oneOf(regions.stores);
        SimNode node = chance.oneOf(store.nodes());
        int number = chance.below(keys.size());
        Key key = keys.get(number);
        long secondsLeft = 40 + 6L * number - store.now() / SECONDS;
        if (!node.isUp() || secondsLeft < 0) {
            return;
        }
        Optional<CausalContext> context = Optional.ofNullable(chance.happens(0.4) ? contexts.get(key) : null);
        String id = "id" + ++writes;
        int size = writes % 50 == 0 ? 100_000 : 10; // the large ones travel in chunks
        ClientWrite write = chance.happens(0.1) || number % 2 == 0 && secondsLeft < 20
                ? ClientWrite.delete(key, id, context, Condition.NONE)
                : Spelled.write(key, "text/plain", UserWrite.content(writes, size), id, context, Condition.NONE);
        node.kernel().write(write, 5_000, outcome -> {
            if (outcome instanceof WriteOutcome.Written written) {
                contexts.put(key, written.context());
                promises.acknowledged(store, key, written);
                regions.inStep.acknowledged(store, key, written);
            }
        });
    }

    private void strikeLink() {
        List<SimCluster> two = chance.shuffled(regions.stores);
        Regions.Way way = regions.way(two.get(0), two.get(1));
        long nanos = chance.logarithmic(2 * SECONDS, 150 * SECONDS);
        switch (chance.below(3)) {
            case 0 -> way.cutUntil = regions.scheduler.now() + nanos;
            case 1 -> way.cloggedUntil = regions.scheduler.now() + nanos;
            default -> {
                regions.pause(two.get(0), two.get(1), true);
                regions.scheduler.after(nanos, () -> regions.pause(two.get(0), two.get(1), false));
            }
        }
    }

    private void converge() {
        regions.run(20);
        for (int seconds = 0;
                seconds < CONVERGE_SECONDS && !promises.differences(keys).isEmpty();
                seconds += 5) {
            regions.run(5);
        }
        promises.differences(keys).forEach(what -> histories.get(0).violated("linked stores become equal", what));
        promises.finish();
    }

    /** The others still name the store. Nothing is promised of its own keys. */
    private void restore(SimCluster store) {
        if (store.history().violations().isEmpty()) {
            histories.remove(store.history());
        }
        store.nodes().forEach(SimNode::restoreSnapshot);
        store.nodes().forEach(SimNode::start);
        regions.run(60);
    }
}
