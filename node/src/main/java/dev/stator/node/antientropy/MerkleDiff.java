package dev.stator.node.antientropy;

import dev.stator.node.message.MerkleRequest.CompareKeys;
import dev.stator.node.message.MerkleRequest.KeySum;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Storage;
import dev.stator.node.version.LeafSum;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes the root of a Merkle tree, and the sums by which two owners find their differing keys. Pure. */
final class MerkleDiff {
    private MerkleDiff() {}

    static LeafSum root(Map<Integer, LeafSum> leaves) {
        LeafSum root = LeafSum.ZERO;
        for (LeafSum sum : leaves.values()) {
            if (sum.isUnknown()) {
                return LeafSum.UNKNOWN;
            }
            root = root.plus(sum);
        }
        return root;
    }

    /**
     * The keys of a page and their sums. An unreadable record has the sum zero, and so differs from the other owner's.
     */
    static List<KeySum> sums(List<Storage.Entry> page) {
        List<KeySum> sums = new ArrayList<>(page.size());
        for (Storage.Entry entry : page) {
            LeafSum sum = entry.record() instanceof Storage.Lookup.Found found
                    ? LeafSum.of(entry.key(), found.record())
                    : LeafSum.ZERO;
            sums.add(new KeySum(entry.key(), sum));
        }
        return sums;
    }

    /**
     * Compares both lists up to the end of the shorter part.
     *
     * @param mine a page of the asked owner, from the beginning of the question's part; its unreadable records do not
     *     count as different
     */
    static Reply.Differences differences(RequestId id, CompareKeys question, Storage.Scan.Page mine) {
        Optional<Key> end = earlier(
                question.reachesEnd()
                        ? Optional.empty()
                        : Optional.of(question.keys().getLast().key()),
                mine.resumeAfter());
        List<Key> differing = new ArrayList<>();
        List<KeySum> theirs = question.keys();
        int i = 0;
        int j = 0;
        while (i < theirs.size() || j < mine.entries().size()) {
            int order = i == theirs.size()
                    ? 1
                    : j == mine.entries().size()
                            ? -1
                            : Storage.SCAN_ORDER.compare(
                                    theirs.get(i).key(), mine.entries().get(j).key());
            Key key = order <= 0 ? theirs.get(i).key() : mine.entries().get(j).key();
            if (end.isPresent() && Storage.SCAN_ORDER.compare(key, end.get()) > 0) {
                break;
            }
            LeafSum told = order <= 0 ? theirs.get(i).sum() : LeafSum.ZERO;
            if (order < 0) {
                addIf(!told.equals(LeafSum.ZERO), key, differing);
            } else if (mine.entries().get(j).record() instanceof Storage.Lookup.Found found) {
                addIf(!told.equals(LeafSum.of(key, found.record())), key, differing);
            }
            i += order <= 0 ? 1 : 0;
            j += order >= 0 ? 1 : 0;
        }
        return new Reply.Differences(id, differing, end);
    }

    private static void addIf(boolean condition, Key key, List<Key> keys) {
        if (condition) {
            keys.add(key);
        }
    }

    /** The smaller key. Empty is later than any key. */
    private static Optional<Key> earlier(Optional<Key> one, Optional<Key> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.isEmpty() ? other : one;
        }
        return Storage.SCAN_ORDER.compare(one.get(), other.get()) <= 0 ? one : other;
    }
}
