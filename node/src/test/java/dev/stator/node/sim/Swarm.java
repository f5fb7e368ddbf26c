package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MICROS;
import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.kernel.Lifetimes;
import dev.stator.node.kernel.StoreSettings;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parameters of one seed: the cluster, its limits, its users and its faults. Each swarm leaves some faults out,
 * since one fault often hides the effects of another. Fields change only while a swarm is drawn.
 */
final class Swarm {
    static final long HINT_BYTES_USUALLY = 1 << 20;

    private static final List<int[]> QUORUMS = List.of(
            new int[] {3, 2, 2},
            new int[] {3, 2, 2},
            new int[] {3, 2, 2},
            new int[] {3, 1, 3},
            new int[] {3, 3, 1},
            new int[] {3, 1, 1},
            new int[] {3, 1, 2},
            new int[] {3, 2, 3},
            new int[] {5, 3, 3},
            new int[] {5, 2, 2},
            new int[] {5, 2, 4},
            new int[] {2, 1, 2},
            new int[] {2, 2, 1},
            new int[] {1, 1, 1},
            new int[] {7, 4, 4});

    private static final List<int[]> GENTLE_QUORUMS =
            List.of(new int[] {3, 2, 2}, new int[] {3, 2, 2}, new int[] {3, 1, 2});

    /** The subject of the swarm. */
    Purpose purpose = Purpose.NONE;
    /**
     * Whether faults are small: one node is down at a time, no link is cut, no message is later than 40 ms. Users who
     * write in sequence must then see one version.
     */
    boolean isGentle;

    /** Whether no node is ever dead or cut off, and most patches are nested: see {@link PatchesInTurn}. */
    boolean appliesPatchesInTurn;

    int nodes;
    StoreSettings settings;
    int shards;
    int siblingsMax;
    long cacheBytes;
    int operationsMax;
    long hintBytesMax;
    /** The times for which tombstones, hints and old actors are kept. */
    Lifetimes lifetimes;
    /** Whether expired values are old within seconds, and the tombstones of deletes not within the run. */
    boolean purgesOnlyEarly;

    int keys;
    /** Whether each key has one user. */
    boolean hasPrivateKeys;

    int users;
    /** Whether a further user lists the keys. */
    boolean hasLists;
    /** The mean time between two requests of a user. */
    long thinkNanos;

    int timeoutMillisMax;
    /** The weight of each kind of request. */
    Map<RequestKind, Integer> requestKinds;
    /** The times at which users send requests. */
    LoadPhases load = LoadPhases.ALWAYS_BUSY;

    /** The share of reads that need no disk. */
    double inMemory;

    long fsyncNanos;
    /** The longest usual delay of a message. */
    long delayNanos;
    /** The largest error of a clock's rate, as a share. */
    double drift;

    long skewMillis;
    /** The mean nanoseconds between two strikes of each fault. */
    Map<Fault, Long> faults;

    long chaosNanos;
    /** The mean time between two steps of a change of the ring. */
    long planNanos = 700 * MILLIS;

    private static StoreSettings.Durability durability(Chance mode) {
        return mode.happens(0.1) ? StoreSettings.Durability.BUFFERED : StoreSettings.Durability.FSYNC;
    }

    private static StoreSettings.ConflictResolution conflictResolution(Chance mode) {
        return mode.happens(0.1)
                ? StoreSettings.ConflictResolution.LAST_WRITE_WINS
                : StoreSettings.ConflictResolution.SIBLINGS;
    }

    /** Returns whether no request has a context. */
    boolean hasNoContexts() {
        for (RequestKind kind : RequestKind.values()) {
            if (kind.namesContexts() && requestKinds.getOrDefault(kind, 0) > 0) {
                return false;
            }
        }
        return true;
    }

    boolean isLastWriteWins() {
        return settings.conflictResolution() == StoreSettings.ConflictResolution.LAST_WRITE_WINS;
    }

    boolean isBuffered() {
        return settings.durability() == StoreSettings.Durability.BUFFERED;
    }

    static Swarm drawn(Chance chance) {
        Purpose purpose = Purpose.drawn(chance);
        Swarm swarm = new Swarm(chance);
        purpose.applyTo(swarm, chance.fork("purposeful"));
        swarm.hasLists = purpose == Purpose.DAMAGE
                || purpose.allowsLists()
                        && !swarm.isLastWriteWins()
                        && chance.fork("has lists").happens(0.2);
        return swarm;
    }

    /**
     * Returns whether a write learns of all that were acknowledged before it. With W=1 a node that is down may be the
     * only one that knows such a write.
     */
    boolean promisesOneVersion() {
        return isGentle && (settings.writeQuorum() > 1 || !has(Faults.ROLLING_RESTARTS));
    }

    private Swarm(Chance chance) {
        isGentle = chance.happens(0.25);
        int[] quorum = isGentle && chance.happens(0.7) ? chance.oneOf(GENTLE_QUORUMS) : chance.oneOf(QUORUMS);
        nodes = Math.max(quorum[0], chance.between(3, 7));
        settings = new StoreSettings(
                "sim",
                quorum[0],
                quorum[1],
                quorum[2],
                chance.happens(0.6) ? StoreSettings.QuorumMode.SLOPPY : StoreSettings.QuorumMode.STRICT,
                1 << chance.below(4),
                conflictResolution(chance.fork("register")),
                durability(chance.fork("mode")));
        hasPrivateKeys = isGentle || chance.happens(0.15);
        users = chance.between(2, 5);
        shards = chance.between(1, 3);
        keys = keys(chance, hasPrivateKeys ? users : 1);
        thinkNanos = chance.logarithmic(100 * MILLIS, 1200 * MILLIS);
        siblingsMax = chance.happens(0.5) ? chance.between(2, 6) : 100;
        cacheBytes = chance.oneOf(List.of(0L, 3_000L, 100_000L));
        operationsMax = chance.happens(0.1) ? 2 : 1000;
        hintBytesMax = chance.happens(0.2) ? 1_000 : HINT_BYTES_USUALLY;
        inMemory = chance.fraction();
        fsyncNanos = chance.logarithmic(100 * MICROS, 20 * MILLIS);
        delayNanos = isGentle ? 20 * MILLIS : chance.logarithmic(500 * MICROS, 300 * MILLIS);
        drift = chance.happens(0.5) ? 0 : 0.001;
        skewMillis = chance.happens(0.5) ? 0 : 86_400_000L;
        timeoutMillisMax = chance.oneOf(List.of(1_000, 5_000, 10_000));
        requestKinds = requestKinds(chance, isGentle);
        faults = faults(chance, isGentle);
        chaosNanos = chance.between(80, 100) * SECONDS;
        lifetimes = lifetimes(chance.fork("lifetimes"));
    }

    void setConflictResolution(StoreSettings.ConflictResolution conflicts) {
        settings = new StoreSettings(
                settings.clusterId(),
                settings.factor(),
                settings.readQuorum(),
                settings.writeQuorum(),
                settings.quorum(),
                settings.partitions(),
                conflicts,
                settings.durability());
    }

    /** Changes the quorums and modes of the store, and keeps siblings. */
    void setStore(int[] quorum, StoreSettings.QuorumMode mode, int partitions, StoreSettings.Durability durability) {
        settings = new StoreSettings(
                settings.clusterId(),
                quorum[0],
                quorum[1],
                quorum[2],
                mode,
                partitions,
                StoreSettings.ConflictResolution.SIBLINGS,
                durability);
    }

    /** Half of all swarms have lifetimes of seconds, so that they purge keys within the run. */
    private static Lifetimes lifetimes(Chance chance) {
        return chance.happens(0.5)
                ? Lifetimes.USUAL
                : new Lifetimes(
                        chance.between(500, 8_000),
                        chance.between(1_000, 4_000),
                        chance.between(1_000, 20_000),
                        chance.between(2, 24));
    }

    /** In swarms with moves, nodes drop old partitions after 5 s. */
    Lifetimes nodeLifetimes() {
        return hasMoves()
                ? new Lifetimes(
                        lifetimes.tombstoneMillis(),
                        lifetimes.sweepMillis(),
                        lifetimes.hintMillis(),
                        lifetimes.clockEntriesMax(),
                        5_000)
                : lifetimes;
    }

    boolean has(Fault fault) {
        return faults.containsKey(fault);
    }

    boolean hasMoves() {
        return has(Faults.MOVES);
    }

    /** Returns whether keys may be purged within the run. */
    boolean purges() {
        return !lifetimes.equals(Lifetimes.USUAL);
    }

    /** Returns whether all deleted keys must be purged soon after the faults have ended. */
    boolean purgesSoon() {
        return purges() && !purgesOnlyEarly && skewMillis == 0 && !has(Faults.CLOCK_JUMPS);
    }

    /**
     * Returns the number of keys. Each of a few keys has many writes at once. Among many keys some are always new, or
     * stale at some node.
     */
    private static int keys(Chance chance, int users) {
        return users
                * (chance.happens(0.6) ? chance.between(1, users > 1 ? 2 : 5) : chance.between(3, users > 1 ? 8 : 40));
    }

    private static Map<RequestKind, Integer> requestKinds(Chance chance, boolean isGentle) {
        Map<RequestKind, Integer> requestKinds = new EnumMap<>(RequestKind.class);
        for (RequestKind kind : RequestKind.values()) {
            requestKinds.put(kind, chance.happens(0.25) ? 0 : chance.between(1, kind.weight()));
        }
        requestKinds.put(RequestKind.GET, chance.between(2, 10));
        requestKinds.put(RequestKind.PUT, chance.between(2, 10));
        if (isGentle && chance.happens(0.7)) { // such puts make siblings
            requestKinds.put(RequestKind.PUT_WITH_EMPTY_CONTEXT, 0);
        }
        return requestKinds;
    }

    private static Map<Fault, Long> faults(Chance chance, boolean isGentle) {
        Map<Fault, Long> faults = new LinkedHashMap<>();
        Chance disks = chance.fork(Faults.FULL_DISKS.name());
        if (disks.happens(0.04)) {
            faults.put(Faults.FULL_DISKS, disks.logarithmic(4 * SECONDS, 10 * SECONDS));
            return faults;
        }
        Chance apart = chance.fork("full disks and partitions");
        if (!isGentle && apart.happens(0.03)) {
            faults.put(Faults.FREED_DISKS, apart.logarithmic(SECONDS, 4 * SECONDS));
            faults.put(Faults.PARTITIONS, apart.logarithmic(2 * SECONDS, 6 * SECONDS));
            return faults;
        }
        for (Fault fault : isGentle ? Faults.GENTLE : Faults.USUAL) {
            draw(faults, fault, 0.5, chance);
        }
        if (!isGentle) {
            draw(faults, Faults.FULL_DISKS, 0.3, disks);
            Faults.RARE.forEach(fault -> draw(faults, fault, 0.25, chance.fork(fault.name())));
        }
        if (faults.containsKey(Faults.ROLLBACKS) || faults.containsKey(Faults.CLONES)) {
            faults.remove(Faults.MOVES); // a quarantined node stops all moves
        }
        return faults;
    }

    private static void draw(Map<Fault, Long> faults, Fault fault, double probability, Chance chance) {
        if (chance.happens(probability)) {
            faults.put(fault, chance.logarithmic(fault.meanNanos(), fault.meanNanos() * 10));
        }
    }

    /** Returns whether nodes have room for all hints of a run, even for a node that never returns. */
    boolean hasRoomForHints() {
        return hintBytesMax == HINT_BYTES_USUALLY;
    }

    boolean isSloppy() {
        return settings.quorum() == StoreSettings.QuorumMode.SLOPPY;
    }

    /** Returns whether full disks are the only fault. */
    boolean onlyFillsDisks() {
        return faults.keySet().equals(Set.of(Faults.FULL_DISKS));
    }

    boolean onlyFillsDisksAndPartitions() {
        return faults.keySet().equals(Set.of(Faults.FREED_DISKS, Faults.PARTITIONS));
    }

    /** Returns whether each read reaches a store that has the last acknowledged write. */
    boolean readsSeeWrites() {
        return settings.readQuorum() + settings.writeQuorum() > settings.factor();
    }

    String described() {
        List<String> parts = new ArrayList<>();
        if (purpose != Purpose.NONE) {
            parts.add("to show " + purpose + (appliesPatchesInTurn ? " in turn" : ""));
        }
        parts.add(nodes + " nodes of " + shards + " shards");
        parts.add("(" + settings.factor() + "," + settings.readQuorum() + "," + settings.writeQuorum() + ") "
                + settings.quorum() + " " + settings.durability() + " " + settings.conflictResolution());
        parts.add(keys + (hasPrivateKeys ? " private" : "") + " keys in " + settings.partitions() + " partitions");
        parts.add(users + " users every " + thinkNanos / MILLIS + " ms" + (hasLists ? ", lists" : ""));
        parts.add("delay to " + delayNanos / 1000 + " us, fsync " + fsyncNanos / 1000 + " us");
        parts.add(lifetimes.equals(Lifetimes.USUAL) ? "usual lifetimes" : lifetimes.toString());
        parts.add((isGentle ? "gentle " : "") + "faults " + faults.keySet());
        return String.join(", ", parts);
    }
}
