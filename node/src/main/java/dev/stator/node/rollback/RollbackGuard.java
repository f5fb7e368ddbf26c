package dev.stator.node.rollback;

import dev.stator.node.membership.Membership;
import dev.stator.node.message.Generation;
import dev.stator.node.message.SyncedGroups;
import dev.stator.node.port.Notes;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Timers;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node may serve (PROTOCOL rule 20), on shard 0's loop:
 *
 * <ol>
 *   <li>It keeps on disk what it hears of other members' groups, within twenty seconds, and reads it before any message
 *       is answered.
 *   <li>Until {@link Membership} finds that no peer remembers more groups of this node than there are, its shards see
 *       no ring and do nothing.
 *   <li>If a peer remembers more, if data is known to be missing, or if the disk has missed steps of the ring ({@link
 *       RingGap}), the node is quarantined. It writes that down, since its own count proves nothing from then on, and
 *       only a person can end the quarantine. A process that has already served ends, and restarts in quarantine.
 * </ol>
 */
public final class RollbackGuard {
    /** Called on shard 0's loop; must not block. */
    public interface Events {
        /** The disk is damaged, or seems to have gone back in time. */
        void quarantine(String reason);

        /** The node found a rollback while it served, and has noted it on disk: it must restart quarantined. */
        void mustBeginQuarantined(String reason);
    }

    /** The note with the reason why a node is quarantined. It is deleted when a person accepts the loss. */
    public static final String QUARANTINE_NOTE = "kernel.doubt";

    /** The note with the groups of other members. */
    static final String HEARD = "kernel.groups";

    private static final long KEEP_FIRST_MILLIS = 5_000;
    private static final long KEEP_MILLIS = 20_000;
    private static final int MEMBER_BYTES = 60;
    private static final int REASON_BYTES_MAX = 1_000;

    private final Timers timers;
    private final Notes notes;
    private final DiskHistory disk;
    private final Events events;
    private final Runnable cleared;
    private Map<DiskId, SyncedGroups> kept = Map.of();
    private volatile boolean isCleared;
    private volatile @Nullable String reason;
    private @Nullable Membership membership;

    public RollbackGuard(Ports ports, DiskHistory disk, Events events, Runnable cleared) {
        this.timers = ports.timers();
        this.notes = new Notes(ports);
        this.disk = disk;
        this.events = events;
        this.cleared = cleared;
    }

    /** May this node serve? Any thread. */
    public boolean isCleared() {
        return isCleared;
    }

    public boolean isQuarantined() {
        return reason != null;
    }

    /** Why this node is quarantined, if it is. Any thread. */
    public Optional<String> reason() {
        return Optional.ofNullable(reason);
    }

    /** Reads the notes, gives them to {@code gossip}, and then runs {@code then}. */
    public void start(Membership gossip, Runnable then) {
        membership = gossip;
        notes.read(
                QUARANTINE_NOTE,
                note -> notes.read(HEARD, heard -> {
                    kept = heard.map(RollbackGuard::decoded).orElse(Map.of());
                    gossip.remember(kept);
                    Optional<String> known = note.map(bytes -> new String(bytes, StandardCharsets.UTF_8));
                    gossip.askFirst(
                            disk.atStart(),
                            disk.synced(),
                            known.isPresent() || disk.lost().isPresent());
                    if (known.isPresent()) {
                        quarantine(known.get());
                    } else if (disk.lost().isPresent()) {
                        found(disk.lost().get());
                    }
                    then.run();
                    timers.after(KEEP_FIRST_MILLIS, this::keepHeard);
                }));
    }

    public void clear() {
        if (reason == null) { // a ring may have come first, and the process is about to end
            isCleared = true;
            cleared.run();
        }
    }

    /** A newer ring has arrived, and no shard has seen it yet. */
    public void ringChanged(RingState before, RingState next, DiskId self) {
        if (reason == null) {
            RingGap.between(before, next, self).ifPresent(why -> found(why, true));
        }
    }

    public void found(long heard, long atStart) {
        found("peers have seen " + heard + " commits of this node, but its disk had " + atStart
                + " at startup: the disk was rolled back, or lost files");
    }

    private void found(String why) {
        found(why, isCleared);
    }

    private void found(String why, boolean mustRestart) {
        isCleared = false;
        quarantine(why);
        byte[] bytes = why.getBytes(StandardCharsets.UTF_8);
        byte[] value = bytes.length > REASON_BYTES_MAX ? Arrays.copyOf(bytes, REASON_BYTES_MAX) : bytes;
        notes.write(QUARANTINE_NOTE, value, () -> {
            if (mustRestart) {
                events.mustBeginQuarantined(why);
            }
        });
    }

    private void quarantine(String why) {
        reason = why;
        events.quarantine(why);
    }

    private void keepHeard() {
        timers.after(KEEP_MILLIS, this::keepHeard);
        Membership gossip = membership;
        if (gossip != null && reason == null) {
            Map<DiskId, SyncedGroups> now = gossip.groups();
            if (!now.equals(kept)) {
                kept = now;
                notes.write(HEARD, encoded(now), () -> {});
            }
        }
    }

    static byte[] encoded(Map<DiskId, SyncedGroups> heard) {
        ByteSink sink = new ByteSink(MEMBER_BYTES * heard.size() + 10).varint(heard.size());
        heard.forEach((diskId, groups) -> sink.int64(diskId.high())
                .int64(diskId.low())
                .varint(groups.generation().counter())
                .int64(groups.generation().random())
                .varint(groups.atStart())
                .varint(groups.synced())
                .varint(groups.before()));
        return sink.toByteArray();
    }

    static Map<DiskId, SyncedGroups> decoded(byte[] bytes) {
        ByteSource source = new ByteSource(bytes);
        Map<DiskId, SyncedGroups> heard = new TreeMap<>();
        for (long left = source.varint(); left > 0; left--) {
            DiskId diskId = new DiskId(source.int64(), source.int64());
            Generation generation = new Generation(source.varint(), source.int64());
            heard.put(diskId, new SyncedGroups(generation, source.varint(), source.varint(), source.varint()));
        }
        return heard;
    }
}
