package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import java.util.List;

/** All kinds of faults, and the lists that swarms draw from. To add a kind, add a value to {@link #RARE}. */
final class Faults {
    static final Fault CRASHES = Fault.of("crashes", 3 * SECONDS, NodeFaults::crash);
    static final Fault POWER_CUTS = Fault.of("power-cuts", 8 * SECONDS, NodeFaults::cutPower);
    static final Fault PAUSES = Fault.of("pauses", 3 * SECONDS, NodeFaults::pause);
    static final Fault ROLLING_RESTARTS = Fault.of("rolling-restarts", 3 * SECONDS, NodeFaults::restartNext);
    static final Fault GRACEFUL_RESTARTS = Fault.of("graceful-restarts", SECONDS, NodeFaults::restartNextGracefully);
    static final Fault BRIEF_PAUSES = Fault.of("brief-pauses", 2 * SECONDS, NodeFaults::pauseBriefly);
    static final Fault OUTAGES = Fault.of("outages", SECONDS, Outages::strike);
    static final Fault RELEASES = Fault.of("releases", 4 * SECONDS, NodeFaults::changeRelease);
    static final Fault CLOCK_JUMPS = Fault.of("clock-jumps", 5 * SECONDS, NodeFaults::setClock);

    static final Fault PARTITIONS = Fault.of("partitions", 4 * SECONDS, NetworkFaults::partition);
    static final Fault CLOGS = Fault.of("clogs", 4 * SECONDS, NetworkFaults::clog);
    static final Fault BAD_WEATHER = Fault.of(
            "bad-weather", 3 * SECONDS, (cluster, chance) -> NetworkFaults.disturb(cluster, chance, 0.3, 5 * SECONDS));
    static final Fault GENTLE_WEATHER = Fault.of(
            "bad-weather", 3 * SECONDS, (cluster, chance) -> NetworkFaults.disturb(cluster, chance, 0, 20 * MILLIS));
    static final Fault SLOW_LINKS = Fault.of("slow-links", 3 * SECONDS, NetworkFaults::slowDown);
    static final Fault ABSENCES = Fault.amongUsers("absences", SECONDS, NetworkFaults::isolate);
    static final Fault MUTES = Fault.amongUsers("mutes", 3 * SECONDS, NetworkFaults::mute);
    static final Fault RIFTS = Fault.amongUsers("rifts", 2 * SECONDS, NetworkFaults::separateTwo);

    static final Fault SLOW_DISKS = Fault.of("slow-disks", 5 * SECONDS, DiskFaults::slowDown);
    static final Fault STALLED_FSYNCS = Fault.of("stalled-fsyncs", 4 * SECONDS, DiskFaults::stallFsyncs);
    static final Fault READ_ERRORS = Fault.of("read-errors", 3 * SECONDS, DiskFaults::failReads);
    static final Fault BLIND_SPOTS = Fault.amongUsers("blind-spots", 3 * SECONDS, DiskFaults::failReadsForLong);
    static final Fault WRITE_ERRORS = Fault.of("write-errors", 6 * SECONDS, DiskFaults::failWrite);
    static final Fault BIT_FLIPS = Fault.of("bit-flips", 5 * SECONDS, DiskFaults::flipBits);
    static final Fault DAMAGED_BLOBS = Fault.of("damaged-blobs", 5 * SECONDS, DamagedBlobs::strike);
    static final Fault FULL_DISKS = Fault.of("full-disks", 6 * SECONDS, DiskFaults::fill);
    static final Fault SCARCE_DISKS = Fault.of("scarce-disks", 6 * SECONDS, DiskFaults::fillNearly);
    static final Fault FREED_DISKS = Fault.of("freed-disks", 2 * SECONDS, DiskFaults::fillOrFree);

    static final Fault ROLLBACKS = Fault.of("rollbacks", 2 * SECONDS, LostDiskFaults::rollBack);
    static final Fault CLONES = Fault.of("clones", 4 * SECONDS, LostDiskFaults::copy);

    static final Fault RING_UPDATES = Fault.of("ring-updates", SECONDS, RingFaults::update);
    static final Fault MOVES = Fault.of("moves", 4 * SECONDS, RingFaults::moveReplicas);

    static final Fault LATECOMERS = Fault.amongUsers("latecomers", SECONDS, LateDataFaults::strike);

    /** The usual faults. Half of all swarms have each of them. */
    static final List<Fault> USUAL = List.of(
            CRASHES,
            POWER_CUTS,
            PAUSES,
            PARTITIONS,
            CLOGS,
            BAD_WEATHER,
            SLOW_DISKS,
            READ_ERRORS,
            BIT_FLIPS,
            WRITE_ERRORS,
            CLOCK_JUMPS,
            RING_UPDATES,
            Fault.of("stray-rings", 5 * SECONDS, RingFaults::offerWrongRing));

    /** The rare faults. A quarter of all swarms have each of them. */
    static final List<Fault> RARE = List.of(
            Fault.of("wipes", 8 * SECONDS, LostDiskFaults::wipe),
            ROLLBACKS,
            Fault.of("exchanges", 6 * SECONDS, LostDiskFaults::exchange),
            Fault.of("bit-flips-on-the-way", 4 * SECONDS, NetworkFaults::flipBits),
            CLONES,
            MOVES);

    /** The faults that leave enough owners in reach and cause only short delays: see {@link Swarm#isGentle}. */
    static final List<Fault> GENTLE = List.of(ROLLING_RESTARTS, GENTLE_WEATHER, CLOCK_JUMPS, RING_UPDATES);

    private Faults() {}
}
