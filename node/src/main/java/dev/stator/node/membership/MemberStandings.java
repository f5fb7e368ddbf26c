package dev.stator.node.membership;

import dev.stator.node.message.MemberRecord;
import dev.stator.node.view.Liveness;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** How each member stands, by its state, its connection and its speed. Reports changes. */
final class MemberStandings {
    private final MemberTable table;
    private final Consumer<Map<DiskId, Standing>> listener;
    private final Set<DiskId> disconnected = new TreeSet<>();
    private final Set<DiskId> slow = new TreeSet<>();
    private final Map<DiskId, Standing> published = new TreeMap<>(); // without members that stand well
    private final Map<DiskId, Standing> unpublished = new TreeMap<>();

    MemberStandings(MemberTable table, Consumer<Map<DiskId, Standing>> listener) {
        this.table = table;
        this.listener = listener;
    }

    boolean connected(DiskId member, boolean isConnected) {
        return isConnected ? disconnected.remove(member) : disconnected.add(member);
    }

    /** Was a connection to that member tried, and does it not work? */
    boolean isDisconnected(DiskId member) {
        return disconnected.contains(member);
    }

    boolean slow(DiskId member, boolean isSlow) {
        return isSlow ? slow.add(member) : slow.remove(member);
    }

    void forget(DiskId diskId) {
        disconnected.remove(diskId);
        slow.remove(diskId);
        note(diskId, Standing.GOOD);
    }

    void updateDisconnected(MemberRecord own) {
        disconnected.forEach(diskId -> update(diskId, own));
    }

    /** Computes a member's standing again after a change. */
    void update(DiskId diskId, MemberRecord own) {
        if (diskId.equals(own.diskId())) {
            note(diskId, new Standing(Liveness.ALIVE, true, false, own.profile().disk()));
            return;
        }
        MemberRecord record = table.record(diskId).orElse(null);
        if (record != null) {
            note(
                    diskId,
                    new Standing(
                            livenessOf(record.state()),
                            !disconnected.contains(diskId),
                            slow.contains(diskId),
                            record.profile().disk()));
        }
    }

    /** Notes the standing if it differs from the reported one, which is rare. */
    private void note(DiskId diskId, Standing now) {
        if (now.equals(published.getOrDefault(diskId, Standing.GOOD))) {
            unpublished.remove(diskId);
        } else {
            unpublished.put(diskId, now);
        }
    }

    private static Liveness livenessOf(MemberRecord.State state) {
        return switch (state) {
            case ALIVE -> Liveness.ALIVE;
            case SUSPECT -> Liveness.SUSPECT;
            case DEAD -> Liveness.DEAD;
        };
    }

    void publish() {
        if (!unpublished.isEmpty()) {
            Map<DiskId, Standing> changed = new TreeMap<>(unpublished);
            unpublished.clear();
            published.putAll(changed);
            published.values().removeIf(Standing.GOOD::equals);
            listener.accept(changed);
        }
    }
}
