package dev.stator.node.membership;

import dev.stator.node.message.MemberRecord;
import dev.stator.node.port.Clock;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Since when this node has suspected which members, and for how long it will: the more members have found the same, the
 * shorter (Lifeguard).
 */
final class Suspicions {
    private record Open(MemberRecord record, Clock.Ticks since, long graceMillis) {}

    private final MembershipSettings settings;
    private final Map<DiskId, Open> open = new TreeMap<>();

    Suspicions(MembershipSettings settings) {
        this.settings = settings;
    }

    /** Takes the believed record of a member. Its time runs on if it was already suspect under that refutation. */
    void recordHeard(MemberRecord record, Clock.Ticks now) {
        if (record.state() != MemberRecord.State.SUSPECT) {
            open.remove(record.diskId());
            return;
        }
        Open before = open.get(record.diskId());
        boolean isSame = before != null
                && before.record().generation().equals(record.generation())
                && before.record().refutation() == record.refutation();
        open.put(
                record.diskId(),
                before != null && isSame
                        ? new Open(record, before.since(), before.graceMillis())
                        : new Open(record, now, 0));
    }

    void forget(DiskId member) {
        open.remove(member);
    }

    /** This node heard nothing for {@code millis}, so no suspect could contradict. */
    void grant(long millis) {
        open.replaceAll((member, held) -> new Open(held.record(), held.since(), held.graceMillis() + millis));
    }

    List<MemberRecord> expired(Clock.Ticks now, int members) {
        List<MemberRecord> expired = new ArrayList<>();
        long shortest = settings.suspicionMillis(members, MemberRecord.ACCUSERS_MAX);
        for (Iterator<Open> all = open.values().iterator(); all.hasNext(); ) {
            Open held = all.next();
            long heldMillis = held.since().millisUntil(now);
            if (heldMillis < shortest) {
                continue;
            }
            long until =
                    settings.suspicionMillis(members, held.record().accusers().size()) + held.graceMillis();
            if (heldMillis >= until) {
                expired.add(held.record());
                all.remove();
            }
        }
        return expired;
    }
}
