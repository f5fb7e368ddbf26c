package dev.stator.e2e.soak;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;

/** Orders the faults by a seed, in rounds that each have all of them. Pure. */
final class Schedule {
    /** @param seed decides the node and the duration */
    record Step(Fault fault, long seed) {}

    private final Settings settings;
    private final SplittableRandom random;

    Schedule(Settings settings, SplittableRandom random) {
        this.settings = settings;
        this.random = random;
    }

    /** A round ends with as many nodes as it begins with. */
    List<Step> nextRound() {
        List<Step> round = new ArrayList<>();
        for (Fault fault : EnumSet.copyOf(settings.faults())) {
            for (int count = timesPerRound(fault); count > 0; count--) {
                round.add(random.nextInt(round.size() + 1), new Step(fault, random.nextLong()));
            }
        }
        return round;
    }

    private int timesPerRound(Fault fault) {
        return switch (fault) {
            case KILL, PAUSE -> settings.killsPerRound();
            case CUT -> Cut.values().length;
            case SCALE, BACKUP -> 2;
            case FILL, WIPE, WEIGHT -> 1;
        };
    }
}
