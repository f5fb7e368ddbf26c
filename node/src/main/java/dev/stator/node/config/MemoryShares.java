package dev.stator.node.config;

/**
 * Divides the memory and processors of a machine or container. Java reads the container's limits at its start and takes
 * a share of the memory for the heap. The sizes of all other memory depend on the heap. With a heap of 40 % of the
 * container's memory:
 *
 * <pre>
 * heap 40 %   direct buffers 24 %   block cache 10 %   three write buffers 2.5 % each
 * the rest: code, classes, threads, malloc
 * </pre>
 *
 * The shards of a node share these limits, so that no limit depends on the number of shards.
 *
 * @param processors the number of processors that Java may use
 * @param heapBytes the largest size of the heap
 */
public record MemoryShares(int processors, long heapBytes) {
    private static final long MIB = 1 << 20;

    /** The least heap for the connections, queues and operations of one shard. */
    private static final long HEAP_BYTES_PER_SHARD = 64 * MIB;

    public static MemoryShares ofThisProcess() {
        Runtime runtime = Runtime.getRuntime();
        return new MemoryShares(runtime.availableProcessors(), runtime.maxMemory());
    }

    /**
     * The number of shards, each with an event loop: one per processor, if the heap is large enough.
     *
     * @param wanted the configured number; 0 for the default
     */
    int shards(int wanted) {
        long most = Math.max(1, Math.round((double) heapBytes / HEAP_BYTES_PER_SHARD));
        return (int) Math.min(most, wanted == 0 ? processors : wanted);
    }

    long recordCacheBytes() {
        return Math.max(8 * MIB, heapBytes / 6);
    }

    long blockCacheBytes() {
        return Math.max(8 * MIB, heapBytes / 4);
    }

    long writeBufferBytes() {
        return Math.max(4 * MIB, Math.min(256 * MIB, heapBytes / 16));
    }

    /** The limit of Netty's buffers outside the heap. */
    public long directBytes() {
        return Math.max(32 * MIB, heapBytes * 3 / 5);
    }

    /** The limit of queued messages for one peer on each shard. */
    public int queueBytes(int shards) {
        return (int) Math.min(32 * MIB, directBytes() / 2 / shards);
    }

    /**
     * The limit of request bodies, and also that of answers. G1 fits only three values of 1 MiB into a region of 4 MiB,
     * so they take a third more. A small heap still has room for the largest value.
     */
    public long bodyBytes() {
        return Math.max(heapBytes / 6, Math.min(heapBytes / 4, 32 * MIB));
    }

    /** The limit of answers of the admin port. */
    public long statusBytes() {
        return heapBytes / 16;
    }

    /** The limit of large values that gets hold while they wait for owners. */
    public long valueBytes() {
        return heapBytes / 8;
    }

    /** The limit of large siblings that writes hold while they wait for owners. */
    public long siblingBytes() {
        return heapBytes / 16;
    }

    /** The limit of copies from other nodes that are not durable yet. */
    public long copyBytes() {
        return heapBytes / 8;
    }
}
