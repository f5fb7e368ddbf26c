package dev.stator.node.handoff;

import dev.stator.node.message.Message;
import dev.stator.node.port.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/**
 * How far the hints of one shard are in the proof that nothing old is left anywhere (PROTOCOL rule 14):
 *
 * <ol>
 *   <li>A hint belongs to the sweep number that was adopted when its oldest part was taken in. It counts until its
 *       deletion is synced, since a power cut could bring it back.
 *   <li>A number is drained once no hint of a smaller one is left, and {@value #REPLAY_MILLIS} ms have passed since one
 *       was sent: the message may be on its way for so long.
 *   <li>The shard must also have been awake for {@value #MEMORY_MILLIS} ms since it adopted the number, so that no
 *       request or repair still holds older data in memory. A loop that stood still forgets nothing meanwhile.
 * </ol>
 *
 * Pure.
 */
final class HintDrain {
    /** How long a sent message may be on its way. */
    static final long REPLAY_MILLIS = Message.AGE_MILLIS_MAX;

    /** Twice the longest duration of a request or a repair. */
    static final long MEMORY_MILLIS = 20_000;

    private static final long AWAKE_MILLIS_MAX = 1_000; // between two ticks; a longer time is a standstill

    private static final class Cohort {
        private int hints;
        private Clock.Ticks replayed;
        private boolean isReplayed;

        Cohort(Clock.Ticks now) {
            replayed = now;
        }

        boolean isGone(Clock.Ticks now) {
            return hints == 0 && (!isReplayed || replayed.millisUntil(now) >= REPLAY_MILLIS);
        }
    }

    private record Adoption(long sweep, long awakeMillis) {}

    private final TreeMap<Long, Cohort> cohorts = new TreeMap<>();
    private final Deque<Adoption> unripe = new ArrayDeque<>();
    private long adopted;
    private long ripe;
    private long awakeMillis;
    private Clock.Ticks ticked;

    HintDrain(Clock.Ticks now) {
        this.ticked = now;
    }

    long adopted() {
        return adopted;
    }

    /** Adopts a sweep number. Smaller ones change nothing. */
    void adopt(long sweep) {
        if (sweep > adopted) {
            adopted = sweep;
            unripe.add(new Adoption(sweep, awakeMillis));
        }
    }

    void taken(long born) {
        cohort(born).hints++;
    }

    void gone(long born) {
        cohort(born).hints--;
    }

    /** The count of hints begins again. Sent messages still count. */
    void recount() {
        cohorts.values().forEach(cohort -> cohort.hints = 0);
    }

    void replayed(long born, Clock.Ticks now) {
        Cohort cohort = cohort(born);
        cohort.replayed = now;
        cohort.isReplayed = true;
    }

    private Cohort cohort(long born) {
        return cohorts.computeIfAbsent(born, _ -> new Cohort(ticked));
    }

    /** @return how long the loop has been awake since the last tick, in milliseconds */
    long tick(Clock.Ticks now) {
        long awake = Math.clamp(ticked.millisUntil(now), 0, AWAKE_MILLIS_MAX);
        ticked = now;
        awakeMillis += awake;
        while (!unripe.isEmpty() && awakeMillis - unripe.element().awakeMillis() >= MEMORY_MILLIS) {
            ripe = unripe.remove().sweep();
        }
        return awake;
    }

    long drained(Clock.Ticks now) {
        while (!cohorts.isEmpty()
                && cohorts.firstKey() < ripe
                && cohorts.firstEntry().getValue().isGone(now)) {
            cohorts.pollFirstEntry();
        }
        Map.Entry<Long, Cohort> oldest = cohorts.firstEntry();
        return oldest == null ? ripe : Math.min(ripe, oldest.getKey());
    }
}
