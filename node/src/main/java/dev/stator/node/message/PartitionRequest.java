package dev.stator.node.message;

/**
 * A question about a partition that both nodes own, or that one of them is joining. It goes to the receiver's shard for
 * that partition. A receiver with another placement of the partition refuses.
 */
public sealed interface PartitionRequest extends Message permits MerkleRequest, PageRequest, KeysRequest {
    RequestId id();

    Fence fence();

    int partition();
}
