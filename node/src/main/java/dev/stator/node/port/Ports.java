package dev.stator.node.port;

/**
 * The ports of one shard.
 *
 * @param values what the gets of all shards of the node may hold of large values
 * @param siblings what the writes that it coordinates may hold of large siblings
 * @param copies what all its replicas may hold of copies that are not durable yet
 * @param pace of this shard's background work
 */
public record Ports(
        Clock clock,
        Timers timers,
        Network network,
        Storage storage,
        Randomness randomness,
        Telemetry telemetry,
        ByteBudget values,
        ByteBudget siblings,
        ByteBudget copies,
        BackgroundPace pace) {}
