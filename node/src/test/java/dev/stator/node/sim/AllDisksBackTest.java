package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.rollback.QuarantineAdvice;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import dev.stator.testkit.TestProfile;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * All disks of a cluster are restored from snapshots of different moments (FAILURES 94). All nodes but the one with the
 * newest snapshot are then quarantined, and that node alone is no quorum. No node drops data, and all serve again once
 * a person has accepted the loss.
 */
class AllDisksBackTest {
    private static final int STORIES = TestProfile.size(2, 6);
    private static final int KEYS = 12;
    private static final long APART_NANOS = 25 * SECONDS; // within this time peers store what they have heard

    @Test
    void noNodeDropsOrServesDataUntilAPersonAcceptsTheLoss() {
        List<Long> seeds = new ArrayList<>();
        for (long seed = 1; seeds.size() < STORIES; seed++) {
            Swarm swarm = Simulation.swarmOf(seed);
            if (swarm.settings.readQuorum() > 1 && swarm.settings.writeQuorum() > 1 && swarm.operationsMax > 10) {
                seeds.add(seed);
            }
        }

        for (long seed : seeds) {
            new Story(seed).run();
        }
    }

    private static final class Story {
        private final String name;
        private final Chance chance;
        private final SimCluster cluster;
        private int writes;

        Story(long seed) {
            name = "seed " + seed + ", " + Simulation.swarmOf(seed).described();
            chance = new Chance(seed);
            cluster = SimCluster.of(Swarm.drawn(chance.fork("swarm")), chance.fork("cluster"));
        }

        void run() {
            cluster.start();
            cluster.run(3 * SECONDS);
            for (int key = 0; key < KEYS; key++) {
                assertThat(put(key, chance.oneOf(cluster.members()))).as(name).isInstanceOf(WriteOutcome.Written.class);
            }
            List<SimNode> order = chance.shuffled(cluster.members());
            for (SimNode node : order) {
                cluster.run(APART_NANOS);
                node.disk().takeSnapshot();
                for (int key = 0; key < KEYS; key++) {
                    put(key, chance.oneOf(cluster.members()));
                }
            }
            SimNode newest = order.getLast();

            order.forEach(SimNode::restoreSnapshot);
            Map<SimNode, Map<Key, StoredRecord>> before = disks();
            order.forEach(SimNode::start);
            cluster.run(60 * SECONDS);
            quarantine(order, newest, before);

            for (SimNode node : order) {
                node.acceptLoss();
                node.start();
                cluster.run(chance.between(0, 3 * SECONDS));
            }
            cluster.run(120 * SECONDS);
            serveAgain(order);
            assertThat(cluster.history().violations()).as(name).isEmpty();
        }

        private void quarantine(List<SimNode> order, SimNode newest, Map<SimNode, Map<Key, StoredRecord>> before) {
            for (SimNode node : order) {
                assertThat(node.kernel().quarantine().isPresent())
                        .as(node + " of " + name)
                        .isEqualTo(node != newest);
                if (node != newest) {
                    assertThat(QuarantineAdvice.of(
                                            node.kernel().view().orElseThrow(),
                                            order.stream().map(SimNode::id).collect(Collectors.toSet()),
                                            cluster.swarm().settings.writeQuorum())
                                    .then())
                            .as(node + " of " + name)
                            .isEqualTo(advice(node, newest));
                }
                for (int key = 0; key < KEYS; key++) {
                    assertThat(put(key, node)).as(name).isNotInstanceOf(WriteOutcome.Written.class);
                    assertThat(get(key, node)).as(name).isNotInstanceOf(ReadOutcome.Answer.class);
                }
            }
            Map<SimNode, Map<Key, StoredRecord>> now = disks();
            for (SimNode node : order) {
                if (node != newest) {
                    assertThat(now.get(node)).as(node + " of " + name).isEqualTo(before.get(node));
                }
            }
        }

        /**
         * Returns the expected advice. It depends on the partition of this node that has the most owners in quarantine.
         */
        private QuarantineAdvice.Action advice(SimNode node, SimNode newest) {
            long worst = cluster.ring().placements().stream()
                    .filter(placement -> placement.owners().contains(node.id()))
                    .mapToLong(placement -> placement.owners().stream()
                            .filter(owner -> !owner.equals(newest.id()))
                            .count())
                    .max()
                    .orElse(1);
            return worst < cluster.swarm().settings.writeQuorum()
                    ? QuarantineAdvice.Action.MAKE_NEW
                    : QuarantineAdvice.Action.WAIT_FOR_HUMAN;
        }

        private void serveAgain(List<SimNode> order) {
            for (SimNode node : order) {
                assertThat(node.kernel().quarantine()).as(node + " of " + name).isEmpty();
                for (int key = 0; key < KEYS; key++) { // all keys were written before the first snapshot
                    ReadOutcome read = get(key, node);
                    assertThat(read).as(name).isInstanceOf(ReadOutcome.Answer.class);
                    assertThat(((ReadOutcome.Answer) read).state().live())
                            .as(node + " of " + name)
                            .isNotEmpty();
                }
            }
            for (int key = 0; key < KEYS; key++) {
                assertThat(put(key, chance.oneOf(order))).as(name).isInstanceOf(WriteOutcome.Written.class);
            }
        }

        private Map<SimNode, Map<Key, StoredRecord>> disks() {
            Map<SimNode, Map<Key, StoredRecord>> all = new HashMap<>();
            for (SimNode node : cluster.members()) {
                Map<Key, StoredRecord> records = new HashMap<>();
                for (int key = 0; key < KEYS; key++) {
                    records.put(key(key), node.disk().durable(Table.RECORDS, key(key)));
                }
                all.put(node, records);
            }
            return all;
        }

        private WriteOutcome put(int key, SimNode at) {
            int number = writes++;
            ClientWrite write = Spelled.write(
                    key(key),
                    "text/plain",
                    ("value " + number).getBytes(StandardCharsets.UTF_8),
                    "write " + number,
                    Optional.empty(),
                    Condition.NONE);
            List<WriteOutcome> outcomes = new ArrayList<>();
            at.kernel().write(write, 5_000, outcomes::add);
            passUntil(outcomes);
            return outcomes.get(0);
        }

        private ReadOutcome get(int key, SimNode at) {
            List<ReadOutcome> outcomes = new ArrayList<>();
            at.kernel().get(key(key), 5_000, outcomes::add);
            passUntil(outcomes);
            return outcomes.get(0);
        }

        private void passUntil(List<?> outcomes) {
            for (int tenths = 0; tenths < 60 && outcomes.isEmpty(); tenths++) {
                cluster.run(100 * MILLIS);
            }
            assertThat(outcomes).as(name).hasSize(1);
        }

        private static Key key(int number) {
            return Key.of("k" + number);
        }
    }
}
