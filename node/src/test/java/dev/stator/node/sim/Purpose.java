package dev.stator.node.sim;

import static dev.stator.node.sim.RequestKind.DELETE;
import static dev.stator.node.sim.RequestKind.DELETE_WITH_CONTEXT;
import static dev.stator.node.sim.RequestKind.GET;
import static dev.stator.node.sim.RequestKind.PUT;
import static dev.stator.node.sim.RequestKind.PUT_IF;
import static dev.stator.node.sim.RequestKind.PUT_WITH_CONTEXT;
import static dev.stator.node.sim.RequestKind.PUT_WITH_EMPTY_CONTEXT;
import static dev.stator.node.sim.RequestKind.REPEAT;
import static dev.stator.node.sim.RequestKind.REPEAT_OLD;
import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.kernel.Lifetimes;
import dev.stator.node.kernel.StoreSettings;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The subject of a swarm. Most swarms have none, since mistakes may be anywhere. But some mistakes show only after a
 * sequence of events that hundreds of thousands of random swarms do not bring about.
 */
enum Purpose {
    NONE,
    /**
     * Purges of deleted keys (PROTOCOL rules 14 to 16): users put and delete keys for some seconds and then pause for
     * as long as a purge takes, while {@link LateDataFaults} keep deleted values.
     */
    DELETION,
    /** Retries (PROTOCOL rule 12): no user names a context, and many writes are repeated, at any node. */
    RETRIES,
    /**
     * Refused writes (PROTOCOL rules 8, 13, 18): most writes have conditions or add siblings, and few siblings are
     * allowed.
     */
    REFUSALS,
    /**
     * Purges and forgotten versions, as in {@link #DELETION}: users delete some keys at the end and overwrite others.
     * Data is late at random: links and fsyncs take many seconds, and some nodes do not reach each other.
     */
    STRAGGLERS,
    /** Versions with a TTL, on nodes with wrong clocks (PROTOCOL rule 21). */
    EXPIRY,
    /**
     * Writes during which the ring changes or another node tries them too (PROTOCOL rules 8, 12 and 17, §3): replicas
     * move and owners change their order all the time. In some swarms nothing else happens than slow links and disks.
     * In many the last write wins.
     */
    MOVING,
    /** The last steps of purges: each busy phase ends with one of the {@link PurgeRaces}, and no fault strikes. */
    PURGE_RACES,

    /**
     * Keys with few writes, which remember each of them (PROTOCOL rules 8, 12 and 48): each user soon goes on to other
     * keys, and {@link Outages} are the only fault.
     */
    QUIET_KEYS,

    /** {@link DamagedBlobs} on all disks are the only fault, while users read, write and list quiet keys. */
    DAMAGE,

    /** Objects of fields (PROTOCOL §7): the users are {@link Shopper}s, under the faults that the swarm has drawn. */
    PATCHES,

    /**
     * Renewals (PROTOCOL §8): the users are {@link Visitor}s. Owners miss renewals for long, disks fill up, and clocks
     * are right, nearly right, or off.
     */
    RENEWALS;

    private static final List<int[]> FOR_DELETION =
            List.of(new int[] {3, 2, 2}, new int[] {3, 2, 2}, new int[] {3, 1, 2});
    private static final List<int[]> FOR_RETRIES =
            List.of(new int[] {3, 2, 2}, new int[] {3, 2, 2}, new int[] {3, 1, 3}, new int[] {5, 3, 3});
    private static final List<int[]> FOR_REFUSALS = List.of(
            new int[] {3, 3, 1}, new int[] {3, 3, 1}, new int[] {3, 2, 2}, new int[] {5, 4, 2}, new int[] {5, 3, 3});

    private static final double DELETIONS = 0.05;
    private static final double RETRIED = 0.03;
    private static final double REFUSED = 0.03;
    private static final double RACING = 0.02;
    private static final double STRAGGLING_FROM = 0.2;
    private static final double STRAGGLING = 0.05;
    private static final double EXPIRING = 0.05;
    private static final double MOVED = 0.12;
    private static final double DAMAGE_FROM = 0.83;
    private static final double QUIET_FROM = 0.84;
    private static final double RENEWING_FROM = 0.86;
    private static final double PATCHING_FROM = 0.9;

    static Purpose drawn(Chance chance) {
        double dice = chance.fork("apart").fraction();
        if (dice >= RENEWING_FROM) {
            return dice >= PATCHING_FROM ? PATCHES : RENEWALS;
        }
        if (dice >= DAMAGE_FROM) {
            return dice >= QUIET_FROM ? QUIET_KEYS : DAMAGE;
        }
        if (dice >= STRAGGLING_FROM) {
            double beyond = dice - STRAGGLING_FROM - STRAGGLING;
            return beyond < 0 ? STRAGGLERS : beyond < EXPIRING ? EXPIRY : beyond < EXPIRING + MOVED ? MOVING : NONE;
        }
        if (dice < DELETIONS) {
            return DELETION;
        } else if (dice < DELETIONS + RETRIED) {
            return RETRIES;
        } else if (dice < DELETIONS + RETRIED + REFUSED) {
            return REFUSALS;
        } else {
            return dice < DELETIONS + RETRIED + REFUSED + RACING ? PURGE_RACES : NONE;
        }
    }

    /** Returns the request that most users send for this key at the end of a busy phase. */
    RequestKind lastRequest(int key) {
        return (this == STRAGGLERS || this == PURGE_RACES) && key % 2 == 1 ? PUT : DELETE;
    }

    /** Returns whether a {@link Lister} may run beside the users. */
    boolean allowsLists() {
        return this == NONE || this == EXPIRY || this == MOVING;
    }

    /** Gives the swarm this purpose, and keeps the parameters that do not matter to it. */
    void applyTo(Swarm swarm, Chance chance) {
        if (this == NONE) {
            return;
        }
        swarm.purpose = this;
        if (this == MOVING) {
            moving(swarm, chance);
            return;
        }
        swarm.hasPrivateKeys = false;
        if (this == PATCHES) {
            swarm.keys = chance.between(1, 3);
            swarm.setConflictResolution(StoreSettings.ConflictResolution.SIBLINGS);
            if (chance.happens(0.25)) {
                patchesInTurn(swarm, chance);
            }
            return;
        }
        swarm.isGentle = false;
        swarm.siblingsMax = 100;
        switch (this) {
            case DELETION -> deletion(swarm, chance);
            case RETRIES -> retries(swarm, chance);
            case REFUSALS -> refusals(swarm, chance);
            case STRAGGLERS -> stragglers(swarm, chance);
            case PURGE_RACES -> purgeRaces(swarm, chance);
            case QUIET_KEYS -> quietKeys(swarm, chance);
            case DAMAGE -> damage(swarm, chance);
            case EXPIRY -> expiry(swarm, chance);
            case RENEWALS -> renewals(swarm, chance);
            default -> throw new IllegalStateException("no swarm is defined for " + this);
        }
    }

    /** The users are many and quick, so that a key has patches under way whenever its first owner changes. */
    private static void patchesInTurn(Swarm swarm, Chance chance) {
        swarm.appliesPatchesInTurn = true;
        swarm.isGentle = false;
        swarm.faults = some(chance, 0.6, 2 * SECONDS, Faults.BRIEF_PAUSES);
        swarm.faults.put(chance.happens(0.6) ? Faults.GRACEFUL_RESTARTS : Faults.MOVES, 2 * SECONDS);
        ofQuorums(swarm, List.of(new int[] {3, 2, 2}), chance);
        swarm.nodes = chance.between(swarm.hasMoves() ? 4 : 3, 5);
        swarm.keys = 1;
        swarm.users = chance.between(4, 8);
        swarm.thinkNanos = 200 * MILLIS;
        swarm.chaosNanos = 40 * SECONDS;
        swarm.operationsMax = 1000;
        swarm.delayNanos = chance.logarithmic(MILLIS / 2, 10 * MILLIS);
        swarm.timeoutMillisMax = 5_000;
        swarm.faults.putAll(some(chance, 0.4, 2 * SECONDS, Faults.SCARCE_DISKS));
        if (chance.happens(0.3)) {
            swarm.faults = some(chance, 1, SECONDS, Faults.FREED_DISKS);
            swarm.thinkNanos = 40 * MILLIS;
            swarm.chaosNanos = 15 * SECONDS;
            swarm.hintBytesMax = Swarm.HINT_BYTES_USUALLY;
        }
    }

    private static void quietKeys(Swarm swarm, Chance chance) {
        swarm.faults = some(chance, 1, SECONDS / 2, Faults.OUTAGES);
        swarm.nodes = chance.between(4, 5);
        swarm.setStore(new int[] {3, 2, 2}, StoreSettings.QuorumMode.SLOPPY, 4, StoreSettings.Durability.FSYNC);
        swarm.hasPrivateKeys = true;
        swarm.users = 8;
        swarm.keys = 160;
        swarm.thinkNanos = 400 * MILLIS;
        swarm.chaosNanos = 60 * SECONDS;
        swarm.operationsMax = 1000;
        swarm.hintBytesMax = Swarm.HINT_BYTES_USUALLY;
        swarm.delayNanos = chance.logarithmic(MILLIS / 2, 10 * MILLIS);
        swarm.fsyncNanos = chance.logarithmic(MILLIS, 5 * MILLIS);
        swarm.skewMillis = 0;
        swarm.timeoutMillisMax = 10_000;
        swarm.requestKinds = new EnumMap<>(Map.of(PUT, 4, PUT_WITH_CONTEXT, 1, DELETE, 3, DELETE_WITH_CONTEXT, 1));
        swarm.lifetimes = Lifetimes.USUAL;
    }

    private static void damage(Swarm swarm, Chance chance) {
        quietKeys(swarm, chance);
        swarm.faults = some(chance, 1, 3 * SECONDS, Faults.DAMAGED_BLOBS);
        swarm.nodes = chance.between(3, 5);
        swarm.requestKinds.put(GET, 6);
    }

    private static void deletion(Swarm swarm, Chance chance) {
        swarm.faults = some(
                chance,
                0.15,
                40 * SECONDS,
                Faults.CRASHES,
                Faults.POWER_CUTS,
                Faults.PARTITIONS,
                Faults.CLOGS,
                Faults.PAUSES,
                Faults.BAD_WEATHER,
                Faults.SLOW_DISKS);
        swarm.faults.put(Faults.LATECOMERS, chance.logarithmic(SECONDS, 4 * SECONDS));
        swarm.nodes = chance.between(5, 7);
        swarm.setStore(
                chance.oneOf(FOR_DELETION),
                StoreSettings.QuorumMode.SLOPPY,
                1 << chance.below(2),
                StoreSettings.Durability.FSYNC);
        swarm.keys = chance.between(1, 4);
        swarm.users = chance.between(2, 3);
        swarm.thinkNanos = chance.logarithmic(300 * MILLIS, 1500 * MILLIS);
        swarm.hintBytesMax = Swarm.HINT_BYTES_USUALLY;
        swarm.requestKinds = new EnumMap<>(Map.of(
                PUT, 6,
                DELETE, 7,
                GET, 1,
                PUT_WITH_EMPTY_CONTEXT, 1,
                PUT_WITH_CONTEXT, 1,
                REPEAT, 1,
                REPEAT_OLD, 4));
        untilProven(swarm, chance);
        swarm.lifetimes = new Lifetimes(
                chance.between(500, 1_500),
                chance.between(300, 2_000),
                chance.happens(0.5) ? 1_000 : Lifetimes.USUAL.hintMillis(),
                chance.between(1, 6));
        swarm.load = withPauses(chance);
    }

    private static void stragglers(Swarm swarm, Chance chance) {
        swarm.faults = some(
                chance,
                0.2,
                20 * SECONDS,
                Faults.CRASHES,
                Faults.POWER_CUTS,
                Faults.PAUSES,
                Faults.BAD_WEATHER,
                Faults.SLOW_DISKS,
                Faults.READ_ERRORS,
                Faults.LATECOMERS);
        swarm.faults.putAll(some(chance, 0.8, 2 * SECONDS, Faults.RIFTS));
        swarm.faults.putAll(some(chance, 0.5, 2 * SECONDS, Faults.MUTES, Faults.BLIND_SPOTS));
        swarm.faults.putAll(some(chance, 0.5, 8 * SECONDS, Faults.SLOW_LINKS, Faults.STALLED_FSYNCS));
        swarm.faults.put(Faults.ABSENCES, chance.logarithmic(SECONDS, 4 * SECONDS));
        swarm.nodes = chance.between(5, 7);
        swarm.setStore(
                chance.oneOf(FOR_DELETION),
                StoreSettings.QuorumMode.SLOPPY,
                1 << chance.below(2),
                chance.happens(0.2) ? StoreSettings.Durability.BUFFERED : StoreSettings.Durability.FSYNC);
        swarm.keys = chance.between(2, 16);
        swarm.users = chance.between(3, 8);
        swarm.thinkNanos = chance.logarithmic(100 * MILLIS, 500 * MILLIS);
        swarm.hintBytesMax = chance.happens(0.2) ? 1_000 : Swarm.HINT_BYTES_USUALLY;
        swarm.requestKinds = new EnumMap<>(Map.of(
                PUT, 6,
                DELETE, 3,
                GET, 2,
                PUT_WITH_EMPTY_CONTEXT, 1,
                PUT_WITH_CONTEXT, 1,
                REPEAT_OLD, 2));
        untilProven(swarm, chance);
        swarm.lifetimes = new Lifetimes(
                chance.between(500, 1_500),
                chance.between(300, 2_000),
                chance.happens(0.7) ? chance.between(1_000, 20_000) : Lifetimes.USUAL.hintMillis(),
                chance.between(1, 3));
        swarm.load = withPauses(chance);
    }

    private static void purgeRaces(Swarm swarm, Chance chance) {
        swarm.faults = new LinkedHashMap<>();
        swarm.nodes = 5;
        swarm.setStore(new int[] {3, 2, 2}, StoreSettings.QuorumMode.SLOPPY, 1, StoreSettings.Durability.FSYNC);
        swarm.keys = chance.between(4, 8);
        swarm.users = 3;
        swarm.thinkNanos = 200 * MILLIS;
        swarm.operationsMax = 1000;
        swarm.hintBytesMax = Swarm.HINT_BYTES_USUALLY;
        swarm.requestKinds = new EnumMap<>(Map.of(PUT, 8, DELETE, 1, GET, 1));
        untilProven(swarm, chance);
        swarm.lifetimes = new Lifetimes(
                chance.between(500, 1_500),
                chance.between(300, 2_000),
                chance.happens(0.4) ? 1_000 : Lifetimes.USUAL.hintMillis(),
                1);
        swarm.load = new LoadPhases(10 * SECONDS, 3 * SECONDS, 90 * SECONDS);
    }

    private static void moving(Swarm swarm, Chance chance) {
        Map<Fault, Long> faults = chance.happens(0.35)
                ? some(chance, 0.7, 2 * SECONDS, Faults.SLOW_LINKS, Faults.SLOW_DISKS)
                : new LinkedHashMap<>(swarm.faults);
        faults.remove(Faults.ROLLBACKS); // a quarantined node stops all moves
        faults.remove(Faults.CLONES);
        faults.put(Faults.MOVES, chance.logarithmic(2 * SECONDS, 15 * SECONDS));
        faults.putAll(some(chance, 0.5, SECONDS, Faults.RING_UPDATES));
        swarm.faults = faults;
        swarm.isGentle = false;
        swarm.nodes = Math.max(swarm.nodes, swarm.settings.factor() + chance.between(1, 3));
        swarm.planNanos = chance.logarithmic(60 * MILLIS, 700 * MILLIS);
        if (chance.happens(0.5)) {
            swarm.thinkNanos = chance.logarithmic(100 * MILLIS, 400 * MILLIS);
        }
        if (chance.happens(0.4)) {
            swarm.setConflictResolution(StoreSettings.ConflictResolution.LAST_WRITE_WINS);
        }
    }

    /** Clocks are wrong by up to a minute, and do not jump. */
    private static void expiry(Swarm swarm, Chance chance) {
        swarm.faults.remove(Faults.CLOCK_JUMPS);
        swarm.skewMillis = chance.happens(0.5) ? 0 : 60_000;
        if (chance.happens(0.6)) {
            swarm.lifetimes = new Lifetimes(
                    chance.between(500, 8_000), chance.between(1_000, 4_000), chance.between(1_000, 20_000), 24);
        }
        earlyPurges(swarm, chance.fork("early"));
    }

    /** In half of the swarms only expired values are purged within the run, and releases may be mixed (rule 46). */
    private static void earlyPurges(Swarm swarm, Chance chance) {
        if (chance.happens(0.5)) {
            swarm.purgesOnlyEarly = true;
            swarm.lifetimes = new Lifetimes(
                    chance.between(600_000, 2_400_000),
                    chance.between(24_000, 96_000),
                    chance.between(1_000, 20_000),
                    24);
            swarm.chaosNanos *= 2;
            swarm.faults.putAll(some(chance, 0.5, 4 * SECONDS, Faults.RELEASES));
        }
    }

    /** W is a majority and no disk loses data, so the owners that a node reaches include one with each renewal. */
    private static void renewals(Swarm swarm, Chance chance) {
        swarm.faults = some(
                chance,
                0.4,
                6 * SECONDS,
                Faults.CRASHES,
                Faults.POWER_CUTS,
                Faults.PAUSES,
                Faults.PARTITIONS,
                Faults.CLOGS,
                Faults.BAD_WEATHER,
                Faults.MOVES,
                Faults.RIFTS,
                Faults.ABSENCES,
                Faults.BLIND_SPOTS);
        swarm.faults.putAll(some(chance, 0.8, 3 * SECONDS, Faults.FULL_DISKS));
        swarm.faults.putIfAbsent(Faults.PARTITIONS, 20 * SECONDS);
        ofQuorums(swarm, FOR_RETRIES, chance);
        swarm.nodes = swarm.settings.factor() + chance.between(1, 2);
        if (chance.happens(0.3)) {
            swarm.setConflictResolution(StoreSettings.ConflictResolution.LAST_WRITE_WINS);
        }
        swarm.keys = chance.between(10, 40);
        swarm.users = chance.between(3, 6);
        swarm.thinkNanos = chance.logarithmic(100 * MILLIS, 700 * MILLIS);
        swarm.skewMillis = chance.oneOf(List.of(0L, 100L, 400L, 60_000L));
        earlyPurges(swarm, chance.fork("early"));
    }

    /** Sets one shard, fast disks, right clocks, and enough time for several purges. */
    private static void untilProven(Swarm swarm, Chance chance) {
        swarm.shards = 1;
        swarm.fsyncNanos = chance.logarithmic(2 * MILLIS, 8 * MILLIS);
        swarm.delayNanos = chance.logarithmic(MILLIS / 2, 10 * MILLIS);
        swarm.drift = 0;
        swarm.skewMillis = 0;
        swarm.chaosNanos = chance.between(180, 240) * SECONDS;
    }

    private static LoadPhases withPauses(Chance chance) {
        return new LoadPhases(chance.between(6, 10) * SECONDS, 3 * SECONDS, chance.between(55, 75) * SECONDS);
    }

    private static void retries(Swarm swarm, Chance chance) {
        swarm.faults = some(
                chance,
                0.5,
                4 * SECONDS,
                Faults.CRASHES,
                Faults.PAUSES,
                Faults.PARTITIONS,
                Faults.CLOGS,
                Faults.BAD_WEATHER,
                Faults.SLOW_DISKS,
                Faults.READ_ERRORS);
        swarm.nodes = chance.between(5, 7);
        ofQuorums(swarm, FOR_RETRIES, chance);
        swarm.keys = chance.between(1, 3);
        swarm.users = chance.between(1, 4);
        swarm.thinkNanos = chance.logarithmic(400 * MILLIS, 2_000 * MILLIS);
        swarm.requestKinds = new EnumMap<>(Map.of(PUT, 8, DELETE, 1, GET, 1, REPEAT, 3, REPEAT_OLD, 6));
        swarm.lifetimes = Lifetimes.USUAL;
    }

    private static void refusals(Swarm swarm, Chance chance) {
        swarm.faults = some(
                chance,
                0.6,
                4 * SECONDS,
                Faults.CRASHES,
                Faults.PAUSES,
                Faults.PARTITIONS,
                Faults.CLOGS,
                Faults.BAD_WEATHER,
                Faults.SLOW_DISKS);
        swarm.nodes = 7;
        ofQuorums(swarm, FOR_REFUSALS, chance);
        swarm.keys = chance.between(1, 4);
        swarm.users = chance.between(2, 5);
        swarm.siblingsMax = chance.between(2, 4);
        swarm.operationsMax = 1000;
        swarm.skewMillis = 0;
        swarm.timeoutMillisMax = chance.oneOf(List.of(5_000, 10_000));
        swarm.requestKinds = new EnumMap<>(Map.of(
                PUT, 2,
                DELETE, 1,
                GET, 4,
                PUT_IF, 8,
                PUT_WITH_CONTEXT, 1,
                PUT_WITH_EMPTY_CONTEXT, chance.between(1, 6)));
    }

    private static void ofQuorums(Swarm swarm, List<int[]> quorums, Chance chance) {
        swarm.setStore(
                chance.oneOf(quorums),
                swarm.settings.quorum(),
                swarm.settings.partitions(),
                StoreSettings.Durability.FSYNC);
    }

    /** Draws each fault with this probability, and a mean time between {@code least} and five times that. */
    private static Map<Fault, Long> some(Chance chance, double probability, long least, Fault... faults) {
        Map<Fault, Long> drawn = new LinkedHashMap<>();
        for (Fault fault : faults) {
            if (chance.happens(probability)) {
                drawn.put(fault, chance.logarithmic(least, least * 5));
            }
        }
        return drawn;
    }
}
