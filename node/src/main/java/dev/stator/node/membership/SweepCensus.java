package dev.stator.node.membership;

import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Sweep;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.List;

/**
 * The sweeps that all members report (PROTOCOL rule 14). A silent member counts with its last report, and an unknown
 * one with none.
 *
 * @param largest the largest number that any member has adopted
 * @param least the smallest number that any member has adopted, and the smallest that any has drained
 * @param behind some of the members that have drained no more than that, ascending
 */
record SweepCensus(long largest, Sweep least, List<DiskId> behind) {
    private static final int BEHIND_MAX = 16;

    SweepCensus {
        behind = List.copyOf(behind);
    }

    /** @param own this node's sweep, which the table may not have yet */
    static SweepCensus of(MemberTable table, DiskId self, Sweep own) {
        Sweep told = table.record(self).map(MemberRecord::sweep).orElse(own);
        SweepTally all = table.sweeps();
        all.change(told, own);
        Sweep least = all.least();
        SweepCensus census = new SweepCensus(all.largest(), least, behind(table, self, own, least.drained()));
        all.change(own, told);
        return census;
    }

    private static List<DiskId> behind(MemberTable table, DiskId self, Sweep own, long drained) {
        List<DiskId> behind = new ArrayList<>();
        for (int index = 0; index < table.roster().size() && behind.size() < BEHIND_MAX; index++) {
            DiskId diskId = table.roster().diskId(index);
            Sweep sweep = diskId.equals(self) ? own : table.record(index).sweep();
            if (sweep.drained() <= drained) {
                behind.add(diskId);
            }
        }
        return behind;
    }
}
