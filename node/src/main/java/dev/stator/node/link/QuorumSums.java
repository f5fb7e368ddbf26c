package dev.stator.node.link;

import dev.stator.node.message.LinkReply;
import dev.stator.node.version.LeafSum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides which sums of a partition W of its owners hold (PROTOCOL rule 33). Pure. */
final class QuorumSums {
    private final int required;
    private final List<Map<Integer, LeafSum>> owners = new ArrayList<>();
    private int awaited;

    /**
     * @param required W
     * @param asked how many owners will answer or fail
     */
    QuorumSums(int required, int asked) {
        this.required = required;
        this.awaited = asked;
    }

    /** Takes one owner's answer. Returns that of the store exactly once: when further owners cannot improve it. */
    Optional<LinkReply> add(LinkReply answer) {
        if (awaited == 0) {
            return Optional.empty();
        }
        awaited--;
        if (answer instanceof LinkReply.Sums sums) {
            owners.add(sums.leaves());
        }
        if (owners.size() < required) {
            return awaited > 0
                    ? Optional.empty()
                    : Optional.of(new LinkReply.Failed("the other store reaches fewer than its write quorum of "
                            + required + " replicas: see its status"));
        }
        Map<Integer, LeafSum> agreed = new TreeMap<>();
        owners.forEach(leaves -> leaves.keySet().forEach(leaf -> agreed.computeIfAbsent(leaf, this::agreed)));
        if (awaited > 0 && agreed.containsValue(LeafSum.UNKNOWN)) {
            return Optional.empty();
        }
        awaited = 0;
        return Optional.of(new LinkReply.Sums(agreed));
    }

    private LeafSum agreed(int leaf) {
        List<LeafSum> sums = new ArrayList<>(owners.size());
        owners.forEach(leaves -> sums.add(leaves.getOrDefault(leaf, LeafSum.ZERO)));
        for (LeafSum sum : sums) {
            if (Collections.frequency(sums, sum) >= required) {
                return sum;
            }
        }
        return LeafSum.UNKNOWN;
    }
}
