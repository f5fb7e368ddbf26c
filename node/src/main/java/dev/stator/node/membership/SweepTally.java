package dev.stator.node.membership;

import dev.stator.node.message.Sweep;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Counts how many members have reached which sweep number. Members share few numbers, so the least and the largest are
 * found fast in large clusters too.
 */
final class SweepTally {
    private final NavigableMap<Long, Integer> adopted = new TreeMap<>();
    private final NavigableMap<Long, Integer> drained = new TreeMap<>();

    void add(Sweep sweep) {
        adopted.merge(sweep.adopted(), 1, Integer::sum);
        drained.merge(sweep.drained(), 1, Integer::sum);
    }

    void change(Sweep before, Sweep now) {
        if (!before.equals(now)) {
            remove(adopted, before.adopted());
            remove(drained, before.drained());
            add(now);
        }
    }

    private static void remove(Map<Long, Integer> counts, long number) {
        counts.merge(number, -1, (count, less) -> count + less == 0 ? null : count + less);
    }

    long largest() {
        return adopted.isEmpty() ? 0 : adopted.lastKey();
    }

    Sweep least() {
        return adopted.isEmpty() ? Sweep.NONE : new Sweep(adopted.firstKey(), drained.firstKey());
    }
}
