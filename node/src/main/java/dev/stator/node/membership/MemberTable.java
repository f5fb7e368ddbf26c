package dev.stator.node.membership;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Profile;
import dev.stator.node.message.SyncedGroups;
import dev.stator.node.message.TableDigest;
import dev.stator.node.port.Clock;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds what this node believes of each member of the ring. A member without news has the record {@link
 * MemberRecord#unheard}. The table ignores all news of nodes that left or were removed. Of those that left it still
 * remembers the groups, since their disks may come back (PROTOCOL rule 20).
 */
final class MemberTable {
    private Roster roster = Roster.EMPTY;
    private Contacts contacts = new Contacts();
    private @Nullable MemberRecord[] heard = {}; // by the roster's index, to keep the tables of large clusters small
    /** Of what was heard. Kept up to date, since large clusters compare tables all the time. */
    private int[] sums = new int[TableDigest.BUCKETS];

    private SweepTally sweeps = new SweepTally(); // of all members, for the same reason
    private Map<DiskId, SyncedGroups> remembered = Map.of();
    private final NavigableSet<DiskId> dead = new TreeSet<>();
    private final Map<DiskId, Clock.WallTime> changed = new HashMap<>();

    Roster roster() {
        return roster;
    }

    Contacts contacts() {
        return contacts;
    }

    void contactsChanged(Contacts next) {
        contacts = next;
    }

    /** Takes a new roster. Records of members on both rosters are kept. */
    void ringChanged(Roster next) {
        Map<DiskId, SyncedGroups> ofLeft = new HashMap<>(remembered);
        for (DiskId diskId : next.left()) {
            record(diskId).ifPresent(record -> ofLeft.put(diskId, record.groups()));
        }
        remembered = ofLeft;
        @Nullable MemberRecord[] kept = new MemberRecord[next.size()];
        for (int index = 0; index < next.size(); index++) {
            int before = roster.indexOf(next.diskId(index));
            kept[index] = before < 0 ? null : heard[before];
        }
        roster = next;
        heard = kept;
        count();
        dead.removeIf(diskId -> next.indexOf(diskId) < 0);
        changed.keySet().removeIf(diskId -> next.indexOf(diskId) < 0);
    }

    /** What to tell a node that says this of itself, whether it is a member or has left. */
    Optional<MemberRecord> recordFor(MemberRecord asker) {
        DiskId diskId = asker.diskId();
        return roster.left().contains(diskId) && remembered.containsKey(diskId)
                ? Optional.of(MemberRecord.unheard(diskId, asker.profile()).with(remembered.get(diskId)))
                : record(diskId);
    }

    /** Empty for a node that is no member. */
    Optional<MemberRecord> record(DiskId diskId) {
        int index = roster.indexOf(diskId);
        return index < 0 ? Optional.empty() : Optional.of(record(index));
    }

    MemberRecord record(int index) {
        MemberRecord known = heard[index];
        return known != null
                ? known
                : MemberRecord.unheard(roster.diskId(index), new Profile(roster.endpoint(index), DiskState.OK))
                        .with(remembered.getOrDefault(roster.diskId(index), SyncedGroups.NONE));
    }

    /** Takes what an earlier process knew of the members (PROTOCOL rule 20). */
    void remember(Map<DiskId, SyncedGroups> groups) {
        remembered = Map.copyOf(groups);
        for (int index = 0; index < heard.length; index++) {
            MemberRecord known = heard[index];
            SyncedGroups before = remembered.get(roster.diskId(index));
            if (known != null && before != null) {
                heard[index] = known.with(known.groups().merge(before));
            }
        }
    }

    Map<DiskId, SyncedGroups> groups() {
        Map<DiskId, SyncedGroups> all = new TreeMap<>();
        for (int index = 0; index < heard.length; index++) {
            MemberRecord record = record(index);
            if (!record.groups().equals(SyncedGroups.NONE)) {
                all.put(record.diskId(), record.groups());
            }
        }
        for (DiskId diskId : roster.left()) {
            if (remembered.containsKey(diskId)) {
                all.put(diskId, remembered.get(diskId));
            }
        }
        return all;
    }

    /** Replaces a member's record. {@code now} is remembered if its generation or state has changed. */
    void put(MemberRecord record, Clock.WallTime now) {
        int index = roster.indexOf(record.diskId());
        if (index < 0) {
            throw new IllegalStateException("not on the roster: " + record.diskId());
        }
        MemberRecord before = record(index);
        heard[index] = record;
        sums[TableDigest.bucketOf(record.diskId())] +=
                TableDigest.fingerprint(record) - TableDigest.fingerprint(before);
        sweeps.change(before.sweep(), record.sweep());
        if (before.state() != record.state()
                || before.isHeard() && !before.generation().equals(record.generation())) {
            changed.put(record.diskId(), now);
        }
        if (record.state() == MemberRecord.State.DEAD) {
            dead.add(record.diskId());
        } else if (before.state() == MemberRecord.State.DEAD) {
            dead.remove(record.diskId());
        }
    }

    /** When the member's state or generation last changed, as seen here; empty if they never did. */
    OptionalLong changedAt(DiskId diskId) {
        Clock.WallTime at = changed.get(diskId);
        return at == null ? OptionalLong.empty() : OptionalLong.of(at.millis());
    }

    NavigableSet<DiskId> dead() {
        return dead;
    }

    TableDigest digest() {
        return TableDigest.ofSums(sums);
    }

    /** How far all members are in the sweep, as far as is known. */
    SweepTally sweeps() {
        return sweeps;
    }

    List<MemberRecord> bucket(int bucket) {
        List<MemberRecord> records = new ArrayList<>();
        for (int index : roster.inBucket(bucket)) {
            MemberRecord record = heard[index];
            if (record != null && record.isHeard()) {
                records.add(record);
            }
        }
        return records;
    }

    private void count() {
        sums = new int[TableDigest.BUCKETS];
        sweeps = new SweepTally();
        for (int index = 0; index < heard.length; index++) {
            MemberRecord record = record(index);
            sums[TableDigest.bucketOf(record.diskId())] += TableDigest.fingerprint(record);
            sweeps.add(record.sweep());
        }
    }

    /** For tests of large clusters: sets all records at once, in the roster's order. */
    void believe(MemberRecord[] all) {
        if (all.length != roster.size()) {
            throw new IllegalArgumentException(all.length + " records of " + roster.size() + " members");
        }
        heard = Arrays.copyOf(all, all.length);
        count();
    }
}
