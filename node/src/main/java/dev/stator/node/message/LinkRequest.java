package dev.stator.node.message;

import dev.stator.ring.Key;
import java.util.List;

/** A question to any node of a linked store (PROTOCOL §6). Partitions are those of the store that is asked. */
public sealed interface LinkRequest {
    /** The lowest protocol level that knows this request. */
    default int level() {
        return 0;
    }

    /** "Do you take what I send?" Answered by {@link LinkReply.Welcome}. */
    record Hello() implements LinkRequest {}

    /**
     * "Bring these states to their owners." Answered by {@link LinkReply.Outcomes}. Bytes may be left out.
     *
     * @param isBacklog whether most of them have waited for long, so that they are background work
     */
    record States(List<Reply.KeyRecord> records, boolean isBacklog) implements LinkRequest {
        public static final int KEYS_MAX = 256;
        public static final int BACKLOG_LEVEL = 2;

        public States(List<Reply.KeyRecord> records) {
            this(records, false);
        }

        @Override
        public int level() {
            return isBacklog ? BACKLOG_LEVEL : 0;
        }
    }

    /**
     * "Keep this part of an encoded state in memory, until that state follows without its bytes." Answered by {@link
     * LinkReply.Received}.
     *
     * @param digest of the state
     * @param size of the whole encoded state
     */
    record Chunk(Key key, long digest, int size, int offset, byte[] bytes) implements LinkRequest {
        public static final int LEVEL = 1;

        public Chunk {
            if (offset < 0 || bytes.length > size - offset) {
                throw new IllegalArgumentException(bytes.length + " bytes at " + offset + " of " + size);
            }
        }

        @Override
        public int level() {
            return LEVEL;
        }
    }

    sealed interface OfPartition extends LinkRequest {
        int partition();
    }

    /** "What are the sums of this partition?" Answered by {@link LinkReply.Sums}. */
    record Leaves(int partition) implements OfPartition {}

    /** "What are the sums of the parts of this arc?" Answered by {@link LinkReply.Sums}. */
    record Parts(int partition, Arc arc) implements OfPartition {
        public static final int LEVEL = 2;

        @Override
        public int level() {
            return LEVEL;
        }
    }

    /** "Ask all owners about these tombstones." Answered by {@link LinkReply.Objections}. */
    record Tombstones(int partition, long linkSet, PurgeStep step, List<MerkleRequest.KeySum> keys)
            implements OfPartition {}
}
