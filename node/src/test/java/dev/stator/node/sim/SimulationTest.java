package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.TestProfile;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Runs whole clusters in virtual time with all faults (docs/internals/TESTING.md). Without properties it always runs
 * the same seeds, so that it fails only by a change of the code. The build without {@code -Pfaults} runs only the first
 * of them ({@code -Dtest.quick}).
 *
 * <p>{@code -Dsim.seed=N} runs one seed, {@code -Dsim.trace=true} prints its events, and {@code -Dsim.without=...}
 * leaves parts of it out ({@link Trim}). {@code -Dsim.seeds=N} or {@code -Dsim.minutes=N} run more seeds, each day
 * others, or from {@code -Dsim.from=N} on. {@code -Dsim.swarms=PATTERN} runs only seeds whose swarm matches, such as
 * {@code moves}.
 */
class SimulationTest {
    private static final long SEEDS = TestProfile.size(12, 200);
    private static final long SEEDS_FOR_RARE_MAX = 600;
    private static final long SEEDS_A_DAY = 100_000_000;
    private static final String SWARMS = System.getProperty("sim.swarms", "");

    /** Events that must appear in a few hundred seeds; otherwise the simulator tests too little. */
    private static final List<String> RARE = List.of(
            "HEDGE",
            "READ_REPAIR",
            "FORWARD",
            "STALE_EPOCH",
            "NEED_WHOLE",
            "SAME_WRITE",
            "WRITE_ABANDONED",
            "sent Confirm",
            "READ_ERROR",
            "WRITE_ERROR",
            "SHED",
            "RING_REFUSED",
            "TREE_DIFFERENCE",
            "LEAF_COUNTED",
            "RECORD_HEALED",
            "damaged metadata read",
            "blob damaged",
            "metadata of a damaged record read",
            "PEER_SLOW",
            "DISK_SCARCE",
            "DISK_FULL",
            "refused for full disks",
            "checked a write while disks were full",
            "sent ReadHint",
            "PURGED",
            "PRUNED",
            "written during its purge",
            "HINT_WEAK",
            "HINT_EXPIRED",
            "seen SUSPECT",
            "seen DEAD",
            "ended Lost",
            "ended Indeterminate",
            "ended Rejected",
            "ended ConditionFailed",
            "ended TooManySiblings",
            "ended NothingToDelete",
            "message too old",
            "connection ended for flipped bits",
            "value damaged in a buffer",
            "CORRUPT",
            "store lost",
            "in doubt",
            "checked a restored disk",
            "disks exchanged",
            "disk copied",
            "fault latecomers",
            "fault releases",
            "ring change",
            "partition dropped",
            "checked a deleted hint",
            "shown before it expired",
            "expired",
            "checked a renewal",
            "checked a delete beside renewals",
            "field tombstone dropped",
            "checked a nested member",
            "another owner took over nested patches",
            "checked a list",
            "checked a list with valuesSince",
            "checked for one version",
            "decided without an earlier write",
            "stored an attempt of a replaced write",
            "checked a write after the return of owners",
            "checked a condition that held");

    @Test
    void storeKeepsItsPromisesUnderAllFaults() throws InterruptedException {
        Long one = Long.getLong("sim.seed");
        if (one != null) {
            Simulation.Verdict verdict = Simulation.run(
                    one,
                    Trim.parse(System.getProperty("sim.without", "")),
                    Boolean.getBoolean("sim.trace"),
                    System.out::println);
            System.out.println("seed " + one + ": " + verdict.swarm() + "; trace "
                    + Long.toHexString(verdict.traceHash()) + ", " + verdict.events() + " events");
            assertThat(Campaign.describe(List.of(verdict))).isEmpty();
            return;
        }

        Campaign campaign = new Campaign(Long.getLong("sim.from", isUsual() ? 1 : today()), SWARMS);
        run(campaign);

        System.out.println(campaign.report());
        if (!campaign.failures().isEmpty()) {
            System.out.println(Campaign.shrink(campaign.failures().get(0).seed()));
        }
        assertThat(Campaign.describe(campaign.failures())).isEmpty();
        if (isForRareEvents() || campaign.seeds() >= SEEDS_FOR_RARE_MAX) {
            assertThat(unseen(campaign)).as("events that no seed caused").isEmpty();
        }
    }

    /** Returns the rare events that are still missing. A choice of swarms need not cause any. */
    private static List<String> unseen(Campaign campaign) {
        return SWARMS.isEmpty()
                ? RARE.stream().filter(what -> campaign.count(what) == 0).toList()
                : List.of();
    }

    private static boolean isUsual() {
        return Long.getLong("sim.seeds") == null && Long.getLong("sim.minutes") == null;
    }

    private static boolean isForRareEvents() {
        return isUsual() && !Boolean.getBoolean("test.quick");
    }

    private static long today() {
        return LocalDate.now(ZoneOffset.UTC).toEpochDay() * SEEDS_A_DAY;
    }

    private static void run(Campaign campaign) throws InterruptedException {
        Long minutes = Long.getLong("sim.minutes");
        if (minutes != null) {
            long until = System.nanoTime() + minutes * 60 * SECONDS;
            campaign.runUntil(begun -> System.nanoTime() > until);
            return;
        }
        long seeds = Long.getLong("sim.seeds", SEEDS);
        campaign.runUntil(begun -> begun >= seeds);
        while (isForRareEvents()
                && campaign.failures().isEmpty()
                && !unseen(campaign).isEmpty()
                && campaign.seeds() < SEEDS_FOR_RARE_MAX) {
            long more = campaign.seeds() + 10;
            campaign.runUntil(begun -> begun >= more);
        }
    }

    @Test
    void sameSeedGivesTheSameTrace() {
        for (long seed = 1; seed <= TestProfile.size(1, 2); seed++) {
            Simulation.Verdict first = Simulation.run(seed, false, line -> {});
            Simulation.Verdict again = Simulation.run(seed, false, line -> {});

            assertThat(again.traceHash()).as("trace of seed " + seed).isEqualTo(first.traceHash());
            assertThat(again.events()).isEqualTo(first.events());
        }
    }
}
