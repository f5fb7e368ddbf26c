package dev.stator.node.message;

/**
 * Pairs replies with requests. It names the shard that asked, so that the reply reaches it. Unique within one
 * generation of the node, and never negative.
 */
public record RequestId(long bits) {
    private static final int SHARD_BITS = 10;

    public static final int SHARDS_MAX = 1 << SHARD_BITS;

    public static RequestId of(int shard, long sequence) {
        return new RequestId(sequence << SHARD_BITS | shard);
    }

    public int shard() {
        return (int) bits & SHARDS_MAX - 1;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RequestId that && bits == that.bits;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(bits >>> SHARD_BITS); // the shard's bits are the same in all ids of a map
    }

    @Override
    public String toString() {
        return (bits >>> SHARD_BITS) + "@" + shard();
    }
}
