package dev.stator.node.message;

import dev.stator.ring.DiskId;
import java.util.List;

/**
 * Messages by which nodes learn which members are alive (SWIM, PROTOCOL §4). Shard 0 handles them. Each message
 * describes its sender and carries some recent news, up to a limit in bytes.
 *
 * <p>A message holds whenever it arrives: records merge, and a late answer meets no open question.
 */
public sealed interface Gossip extends Message {
    /** Pairs answers with questions. Unique within one generation of the asking node. */
    long id();

    MemberRecord sender();

    /** What the sender has heard of other members, the newest first. */
    List<MemberRecord> news();

    /** "Are you alive?" Answered by {@link Ack}. */
    record Ping(long id, MemberRecord sender, List<MemberRecord> news) implements Gossip {
        public Ping {
            news = List.copyOf(news);
        }
    }

    /**
     * "I get no answer from {@code target}; ask it for me." Answered by {@link Ack} if the target answers, else by
     * {@link Nack}.
     */
    record PingRequest(long id, DiskId target, MemberRecord sender, List<MemberRecord> news) implements Gossip {
        public PingRequest {
            news = List.copyOf(news);
        }
    }

    /**
     * "I am alive", or in answer to a {@link PingRequest}: "the target is alive".
     *
     * @param wallMillis the sender's clock (PROTOCOL rule 17)
     */
    record Ack(long id, MemberRecord sender, List<MemberRecord> news, long wallMillis) implements Gossip {
        public Ack {
            news = List.copyOf(news);
        }
    }

    /** "The target does not answer me either." It proves that the receiver's own connections work (Lifeguard). */
    record Nack(long id, MemberRecord sender, List<MemberRecord> news) implements Gossip {
        public Nack {
            news = List.copyOf(news);
        }
    }

    /** "This is what I know, in short; tell me what you know otherwise." Answered by {@link Differences}. */
    record Digest(long id, MemberRecord sender, TableDigest digest) implements Gossip {
        @Override
        public List<MemberRecord> news() {
            return List.of();
        }
    }

    /**
     * All that the sender knows of the members in some buckets in which the two tables differ.
     *
     * @param buckets those buckets; the receiver sends back what the sender lacks in them
     * @param isWhole whether these are all buckets that differ; else the message had no room for all
     */
    record Differences(long id, MemberRecord sender, List<Integer> buckets, boolean isWhole, List<MemberRecord> news)
            implements Gossip {
        public Differences {
            buckets = List.copyOf(buckets);
            news = List.copyOf(news);
        }
    }

    record News(long id, MemberRecord sender, List<MemberRecord> news) implements Gossip {
        public News {
            news = List.copyOf(news);
        }
    }
}
