package dev.stator.node.membership;

import dev.stator.node.message.Gossip;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.TableDigest;
import dev.stator.ring.DiskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares tables with one member at a time, to find news that got lost (push-pull):
 *
 * <ol>
 *   <li>This node sends a {@link TableDigest} of one kilobyte.
 *   <li>The other member answers with its records in the differing buckets, as far as they fit. It begins with a random
 *       bucket, so that all get their turn.
 *   <li>This node takes the newer records, and sends back those that the other member lacks.
 * </ol>
 *
 * Two equal tables of any size cost a kilobyte. A table far behind catches up at some kilobytes per period.
 */
final class PushPull {
    private final GossipContext context;
    private final MemberTable table;
    private final GossipSender gossipSender;
    private long asked;
    private boolean isBehind;

    PushPull(GossipContext context, MemberTable table, GossipSender gossipSender) {
        this.context = context;
        this.table = table;
        this.gossipSender = gossipSender;
    }

    /**
     * Asks a random contact. Returns true if the last answer had no room for all differences: then it should be called
     * again soon.
     */
    boolean begin() {
        int size = table.roster().size();
        if (size > 0) {
            DiskId to = table.roster()
                    .diskId(table.contacts().from(context.randomness().below(size)));
            if (!to.equals(context.self())) {
                asked = gossipSender.digest(to, table.digest());
            }
        }
        boolean again = isBehind;
        isBehind = false;
        return again;
    }

    void answer(DiskId to, Gossip.Digest theirs) {
        List<Integer> differing = table.digest().differences(theirs.digest());
        List<Integer> told = new ArrayList<>();
        List<MemberRecord> records = new ArrayList<>();
        int bytes = 0;
        int first = differing.isEmpty() ? 0 : context.randomness().below(differing.size());
        for (int turn = 0; turn < differing.size(); turn++) {
            int bucket = differing.get((first + turn) % differing.size());
            List<MemberRecord> inBucket = table.bucket(bucket);
            bytes += inBucket.stream().mapToInt(GossipQueue::bytesOf).sum();
            if (!told.isEmpty() && bytes > context.settings().tableBytesMax()) {
                break;
            }
            told.add(bucket);
            records.addAll(inBucket);
        }
        gossipSender.differences(to, theirs.id(), told, told.size() == differing.size(), records);
    }

    /** The other member's records are merged by now. Sends it the records that it lacks. */
    void sendBack(DiskId to, Gossip.Differences theirs) {
        if (theirs.id() != asked) {
            return;
        }
        isBehind = !theirs.isWhole();
        Map<DiskId, MemberRecord> known = new HashMap<>();
        theirs.news().forEach(record -> known.put(record.diskId(), record));
        List<MemberRecord> lacking = new ArrayList<>();
        int bytes = 0;
        for (int bucket : theirs.buckets()) {
            for (MemberRecord mine : table.bucket(bucket)) {
                MemberRecord before = known.get(mine.diskId());
                bytes += GossipQueue.bytesOf(mine);
                if ((before == null || mine.isNewsTo(before))
                        && bytes <= context.settings().tableBytesMax()) {
                    lacking.add(mine);
                }
            }
        }
        if (!lacking.isEmpty()) {
            gossipSender.sendNews(to, lacking);
        }
    }
}
