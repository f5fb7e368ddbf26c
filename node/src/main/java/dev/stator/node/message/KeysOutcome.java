package dev.stator.node.message;

import java.util.List;
import java.util.Optional;

/** How a {@link KeysQuery} ended. */
public sealed interface KeysOutcome permits KeysOutcome.Page, ReadOutcome.QuorumNotMet, ReadOutcome.Unavailable {
    /**
     * @param keys the keys that have a value, perhaps none
     * @param next where the next page begins; empty at the end of the ring
     * @param incomplete why the page may lack acknowledged keys, as a sentence for clients (PROTOCOL rule 36)
     */
    record Page(List<Reply.KeyRecord> keys, Optional<KeysQuery.Place> next, Optional<String> incomplete)
            implements KeysOutcome {
        public Page {
            keys = List.copyOf(keys);
        }

        /** A page that lacks no key. */
        public Page(List<Reply.KeyRecord> keys, Optional<KeysQuery.Place> next) {
            this(keys, next, Optional.empty());
        }
    }
}
