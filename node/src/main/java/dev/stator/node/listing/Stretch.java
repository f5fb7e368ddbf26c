package dev.stator.node.listing;

import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.Reply;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The keys behind a place of the ring, merged from R owners, or the reason why they are unknown. All partitions of a
 * stretch have the same owners.
 */
public sealed interface Stretch {
    /**
     * The question for a stretch.
     *
     * @param end the partition before which the stretch ends at the latest
     * @param recordsMax limits the records of each owner
     * @param valuesSince as in {@link KeysQuery}
     * @param comparesLeaves whether one owner scans for all where their Merkle leaves are equal
     */
    record Question(
            KeysQuery.Place from,
            int end,
            Optional<Key> prefix,
            int recordsMax,
            boolean withValues,
            long valuesSince,
            boolean asksAllOwners,
            boolean comparesLeaves) {}

    /**
     * @param keys those that have a value, in the order of positions and keys
     * @param upTo the key up to which these are all; empty if they reach the end of the stretch
     * @param end the partition behind the stretch
     * @param incomplete why acknowledged keys may be missing
     */
    record Known(List<Reply.KeyRecord> keys, Optional<Key> upTo, int end, Optional<String> incomplete)
            implements Stretch {
        Known incomplete(String reason) {
            return new Known(keys, upTo, end, Optional.of(reason));
        }
    }

    record Unknown(KeysOutcome why) implements Stretch {}

    /** Passes a question to the shard of its first partition, and the answer back to the loop that asked. */
    interface Shards {
        void ask(Question question, Consumer<Stretch> then);
    }
}
