package dev.stator.node.sim;

import static dev.stator.node.kernel.StoreSettings.ConflictResolution.SIBLINGS;
import static dev.stator.node.sim.Scheduler.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.Lifetimes;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.Operation;
import dev.stator.node.message.Request;
import dev.stator.node.port.Table;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The purge of expired values with the default times (PROTOCOL rule 46). Each story begins at midnight. */
class EarlyPurgeStoriesTest extends LinkStories {
    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final Operation PUT = new Operation.Put("text/plain");
    private static final Operation TOUCH = new Operation.Touch();

    private record Purge(Key key, long millis) {}

    private final List<Purge> purges = new ArrayList<>();
    private int writes;

    @Test
    void valuesLeaveWithinThreeHoursAndEachHalfHourHasItsShare() {
        SimCluster store = store(3);
        Map<Key, Long> expiries = new HashMap<>();
        for (int i = 0; i < 90; i++) {
            long ttl = (1 + 2L * i) * MINUTE;
            expiries.put(Key.of("k" + i), millis(store) + ttl);
            send(store, Key.of("k" + i), PUT, ttl, "v");
        }

        pass(6 * HOUR);

        Map<Long, Integer> byHalfHour = new TreeMap<>();
        purges.forEach(purge -> byHalfHour.merge(purge.millis() / (HOUR / 2), 1, Integer::sum));
        List<Long> stays = purges.stream()
                .map(purge -> (purge.millis() - expiries.getOrDefault(purge.key(), 0L)) / MINUTE)
                .sorted()
                .toList();
        assertThat(stays).hasSize(3 * 90).allMatch(minutes -> minutes >= 60 && minutes <= 180);
        assertThat(byHalfHour.values()).allMatch(count -> count <= 3 * 30);
        System.out.println("minutes from expiry to purge: " + stays.get(0) + " to " + stays.getLast()
                + "; purges by half hour: " + byHalfHour);
    }

    @Test
    void sessionLeavesWithItsFieldTombstonesWhileDeletesAndRenewedValuesStay() {
        SimCluster store = store(3);
        Key deleted = Key.of("deleted");
        Key renewed = Key.of("renewed");
        send(store, CART, new Operation.MergePatch(true), MINUTE, "{\"tea\":1,\"jam\":1}");
        send(store, CART, new Operation.MergePatch(true), MINUTE, "{\"tea\":2,\"jam\":null}");
        send(store, deleted, new Operation.MergePatch(true), MINUTE, "{\"tea\":1}");
        write(store, ClientWrite.delete(deleted, "logout", Optional.empty(), Condition.NONE));
        send(store, renewed, PUT, MINUTE, "v");
        send(store, renewed, TOUCH, 5 * HOUR, "");

        pass(3 * HOUR);

        assertThat(purges).extracting(Purge::key).containsExactly(CART, CART, CART);
        assertThat(records(store, deleted)).noneMatch(record -> record.state().isAbsent() || isMarked(record));
        assertThat(shown(store, renewed)).isEqualTo(3);
    }

    @Test
    void storeWithoutExpiredValuesSweepsNoFaster() {
        SimCluster store = store(3);
        send(store, CART, PUT, 5 * HOUR, "v");

        pass(HOUR);

        assertThat(store.nodes()).allMatch(node -> node.kernel().sweep().adopted() == 0);
    }

    @Test
    void renewalThatOnlyHintsHoldOutlastsTheAgreementOfTheOwners() {
        SimCluster store = store(5);
        List<SimNode> owners = store.owners(CART);
        List<SimNode> others = store.remainingExcept(owners);
        send(store, CART, PUT, 2 * MINUTE, "v");
        List<Runnable> cutOnce = new ArrayList<>();
        others.forEach(from ->
                owners.forEach(to -> cutOnce.add(() -> store.network().cut(from, to))));
        owners.forEach(owner -> owner.fillDisk(0.97));
        regions.run(10);
        store.history().add(new Checker() {
            @Override
            public void onQueue(SimNode from, Message message) {
                if (message instanceof Request.Write || message instanceof Request.Hint) {
                    cutOnce.forEach(Runnable::run);
                    cutOnce.clear();
                }
            }
        });
        send(store, CART, TOUCH, 9 * HOUR, "");
        owners.forEach(owner -> owner.fillDisk(0));
        pass(3 * HOUR);
        assertThat(records(store, CART)).allMatch(EarlyPurgeStoriesTest::isMarked);

        store.network().heal();
        pass(HOUR);

        assertThat(purges).isEmpty();
        assertThat(shown(store, CART)).isEqualTo(3);
    }

    @Test
    void slowestClockOfTheOwnersDecides() {
        SimCluster store = store(3);
        send(store, CART, PUT, MINUTE, "v");
        setClock(store.nodes().get(0), 5 * HOUR);
        setClock(store.nodes().get(1), -HOUR);

        pass(2 * HOUR);
        assertThat(purges).isEmpty();

        pass(2 * HOUR);
        assertThat(purges).hasSize(3);
    }

    @Test
    void clocksThatAreAllLessThanAnHourAheadDestroyNothing() {
        SimCluster store = store(3);
        send(store, CART, PUT, 3 * HOUR, "v");
        store.nodes().forEach(node -> setClock(node, 59 * MINUTE));
        pass(2 * HOUR + 58 * MINUTE);

        store.nodes().forEach(node -> setClock(node, 0));

        assertThat(shown(store, CART)).isEqualTo(3);
        assertThat(records(store, CART)).noneMatch(EarlyPurgeStoriesTest::isMarked);
    }

    @Test
    void ownersWaitForTheUpgradeOfTheLastOne() {
        SimCluster store = store(3);
        SimNode last = store.nodes().get(2);
        last.restartAs(true, SECONDS);
        send(store, CART, PUT, MINUTE, "v");
        pass(2 * HOUR);
        assertThat(records(store, CART)).noneMatch(EarlyPurgeStoriesTest::isMarked);
        assertThat(purges).isEmpty();

        last.restartAs(false, SECONDS);
        pass(HOUR);

        assertThat(purges).hasSize(3);
    }

    @Test
    void ownersMarkNothingWhileOneIsDown() {
        SimCluster store = store(3);
        send(store, CART, PUT, MINUTE, "v");
        regions.run(1);

        store.nodes().get(2).crash(false);
        pass(2 * HOUR);

        assertThat(records(store, CART)).noneMatch(EarlyPurgeStoriesTest::isMarked);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void treesAreEqualSoonAfterADowngradeBetweenTheMarksOfTwoOwners(boolean hasMarked) {
        SimCluster store = store(3);
        SimNode first = untilOneOwnerHasMarked(store);
        SimNode downgraded =
                hasMarked ? first : store.remainingExcept(List.of(first)).get(0);

        downgraded.restartAs(true, SECONDS);
        store.network().heal();
        pass(5 * MINUTE);

        assertThat(records(store, CART)).allMatch(record -> isMarked(record) == hasMarked);
        pass(HOUR);
        assertThat(purges).isEmpty();
    }

    @Test
    @Tag("ci")
    void storeThatIsLinkedLaterGetsEqualTreesAndTheTimesOfLinkedStores() {
        SimCluster eu = store(3);
        Key later = Key.of("later");
        send(eu, later, PUT, 2 * HOUR, "v");
        untilOneOwnerHasMarked(eu);

        SimCluster us = regions.add("us", 3, QUORUM, 1, SIBLINGS);
        eu.network().heal();
        pass(5 * MINUTE);

        for (SimCluster store : List.of(eu, us)) {
            assertThat(records(store, CART))
                    .allMatch(record -> LeafSum.of(CART, record).equals(LeafSum.ZERO));
        }
        awaitInStep(eu, us, 60);
        pass(3 * HOUR);
        assertThat(purges).isEmpty();
        assertThat(records(eu, later)).noneMatch(EarlyPurgeStoriesTest::isMarked);
        assertThat(eu.nodes()).allMatch(node -> node.kernel().sweep().adopted() == 0);

        regions.lose(us);
        pass(HOUR);
        assertThat(purges).hasSize(6);
    }

    @Test
    void linkedStoresSweepNoFasterForValuesThatExpiredDaysAgo() {
        SimCluster eu = store(3);
        regions.add("us", 3, QUORUM, 1, SIBLINGS);
        regions.run(5);
        send(eu, CART, PUT, MINUTE, "v");
        regions.stores.forEach(store -> store.nodes().forEach(node -> setClock(node, 48 * HOUR)));

        pass(20 * MINUTE);

        assertThat(records(eu, CART)).allMatch(EarlyPurgeStoriesTest::isMarked);
        assertThat(eu.nodes()).allMatch(node -> node.kernel().sweep().adopted() == 0);
    }

    private SimCluster store(int nodes) {
        regions.lifetimes = Lifetimes.USUAL;
        SimCluster store = regions.add("eu", nodes, QUORUM, 1, SIBLINGS);
        store.history().add(new Purges(store.history(), store));
        store.history().add(new Checker() {
            @Override
            public void onDrop(SimNode node, Table table, Key key, StoredRecord before) {
                if (table == Table.RECORDS) {
                    purges.add(new Purge(key, millis(store)));
                }
            }
        });
        regions.run(5);
        return store;
    }

    /** The first owner that finds the value old is cut off before it has asked the others. */
    private SimNode untilOneOwnerHasMarked(SimCluster store) {
        List<SimNode> askers = new ArrayList<>();
        store.history().add(new Checker() {
            @Override
            public void onQueue(SimNode from, Message message) {
                if (message instanceof MerkleRequest.CompareTombstones && askers.isEmpty()) {
                    askers.add(from);
                    store.remainingExcept(askers).forEach(to -> store.network().cut(from, to));
                }
            }
        });
        send(store, CART, PUT, MINUTE, "v");
        pass(HOUR);
        while (askers.isEmpty() && millis(store) < 2 * HOUR) {
            store.run(10 * Scheduler.MILLIS);
        }
        assertThat(records(store, CART))
                .filteredOn(EarlyPurgeStoriesTest::isMarked)
                .hasSize(1);
        return askers.get(0);
    }

    private void send(SimCluster store, Key key, Operation operation, long ttlMillis, String body) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        write(
                store,
                ClientWrite.of(key, operation, ttlMillis, bytes, "id" + writes++, Optional.empty(), Condition.NONE));
    }

    /** A running node would ignore a clock that is set forward. */
    private void setClock(SimNode node, long offsetMillis) {
        node.clock().setWall(offsetMillis);
        node.restart(false, SECONDS);
        regions.run(5);
    }

    private void pass(long millis) {
        regions.run((int) (millis / 1_000));
    }

    private static long millis(SimCluster store) {
        return store.now() / Scheduler.MILLIS;
    }

    private static List<StoredRecord> records(SimCluster store, Key key) {
        return store.owners(key).stream()
                .map(owner -> owner.disk().durable(Table.RECORDS, key))
                .toList();
    }

    /** Returns how many owners have a value that has not expired. */
    private static long shown(SimCluster store, Key key) {
        long now = store.nodes().get(0).clock().wall().millis();
        return records(store, key).stream()
                .filter(record -> record.state().at(now).hasValues())
                .count();
    }

    private static boolean isMarked(StoredRecord record) {
        return record.mark() instanceof Mark.OldTombstones;
    }
}
