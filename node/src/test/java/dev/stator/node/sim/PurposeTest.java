package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PurposeTest {
    private static final int SEEDS = 4_000;

    @Test
    void halfOfTheSwarmsHaveNoPurposeAndEachPurposeHasSomeSwarms() {
        Map<Purpose, Integer> drawn = new EnumMap<>(Purpose.class);

        for (long seed = 1; seed <= SEEDS; seed++) {
            drawn.merge(Simulation.swarmOf(seed).purpose, 1, Integer::sum);
        }

        assertThat(drawn.get(Purpose.NONE)).isBetween(SEEDS * 46 / 100, SEEDS * 50 / 100);
        assertThat(drawn.get(Purpose.QUIET_KEYS)).isBetween(SEEDS / 100, SEEDS * 3 / 100);
        assertThat(drawn.get(Purpose.DAMAGE)).isBetween(SEEDS / 200, SEEDS * 2 / 100);
        assertThat(drawn.get(Purpose.RENEWALS)).isBetween(SEEDS * 3 / 100, SEEDS * 5 / 100);
        assertThat(drawn.get(Purpose.PATCHES)).isBetween(SEEDS * 8 / 100, SEEDS * 12 / 100);
        assertThat(drawn.get(Purpose.DELETION)).isBetween(SEEDS * 4 / 100, SEEDS * 6 / 100);
        assertThat(drawn.get(Purpose.RETRIES)).isBetween(SEEDS * 2 / 100, SEEDS * 4 / 100);
        assertThat(drawn.get(Purpose.REFUSALS)).isBetween(SEEDS * 2 / 100, SEEDS * 4 / 100);
        assertThat(drawn.get(Purpose.STRAGGLERS)).isBetween(SEEDS * 4 / 100, SEEDS * 6 / 100);
        assertThat(drawn.get(Purpose.EXPIRY)).isBetween(SEEDS * 4 / 100, SEEDS * 6 / 100);
        assertThat(drawn.get(Purpose.MOVING)).isBetween(SEEDS * 10 / 100, SEEDS * 14 / 100);
        assertThat(drawn.get(Purpose.PURGE_RACES)).isBetween(SEEDS / 100, SEEDS * 3 / 100);
    }

    @Test
    void pausesOfUsersAreLongEnoughForPurges() {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Swarm swarm = Simulation.swarmOf(seed);
            LoadPhases load = swarm.load;

            if (Set.of(Purpose.DELETION, Purpose.STRAGGLERS, Purpose.PURGE_RACES)
                    .contains(swarm.purpose)) {
                assertThat(load.periodNanos() - load.busyNanos()).isGreaterThan(36 * SECONDS);
                assertThat(swarm.chaosNanos).isGreaterThanOrEqualTo(2 * load.periodNanos());
            } else {
                assertThat(load.untilBusy(seed)).isZero();
            }
        }
    }

    @Test
    void usersWaitForTheNextBusyPhase() {
        LoadPhases load = new LoadPhases(10, 3, 50);

        assertThat(load.untilBusy(109)).isZero();
        assertThat(load.untilBusy(110)).isEqualTo(40);
        assertThat(load.untilBusy(149)).isEqualTo(1);
        assertThat(load.untilBusy(150)).isZero();
        assertThat(load.isDeleting(106)).isFalse();
        assertThat(load.isDeleting(107)).isTrue();
        assertThat(load.isDeleting(110)).isFalse();
    }
}
