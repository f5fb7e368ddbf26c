package dev.stator.node.rocks.commit;

/**
 * Numbers for metrics, counted since the engine was opened.
 *
 * @param groups applied commit groups
 * @param writes batches and requested syncs in these groups
 * @param syncs fsyncs of the log
 * @param syncNanos time spent on fsyncs
 * @param queuedBytes the size of writes that are not durable yet
 */
public record RocksStatistics(long groups, long writes, long syncs, long syncNanos, long queuedBytes) {}
