package dev.stator.node.metrics;

import dev.stator.node.antientropy.PassProgress;
import dev.stator.node.kernel.DiskUse;
import dev.stator.node.kernel.HintedFor;
import dev.stator.node.kernel.Kernel;
import dev.stator.node.kernel.Shard;
import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.kernel.TransferReport;
import dev.stator.node.message.DiskState;
import dev.stator.node.port.BackgroundBudget;
import dev.stator.node.rocks.RocksEngine;
import dev.stator.node.rocks.commit.RocksStatistics;
import dev.stator.node.system.DiskGauge;
import dev.stator.node.tls.TlsContexts;
import dev.stator.node.view.SweepSeen;
import dev.stator.node.wire.WireCounts;
import dev.stator.node.wire.WireEvent;
import dev.stator.ring.Member;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.prometheus.client.Collector;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.GaugeMetricFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** Metrics that are computed at each scrape: ring, disk, queues and certificates. */
public final class NodeMetrics extends Collector {
    /** Properties of the whole database; keys and blobs are those of the records alone. */
    private static final List<String> ROCKSDB_GAUGES = List.of(
            "rocksdb.estimate-num-keys",
            "rocksdb.block-cache-usage",
            "rocksdb.blob-cache-usage",
            "rocksdb.total-blob-file-size",
            "rocksdb.live-blob-file-garbage-size",
            "rocksdb.num-blob-files",
            "rocksdb.actual-delayed-write-rate",
            "rocksdb.num-running-compactions",
            "rocksdb.is-write-stopped");

    private static final List<String> ROCKSDB_SUMS = List.of(
            "rocksdb.total-sst-files-size",
            "rocksdb.cur-size-all-mem-tables",
            "rocksdb.estimate-pending-compaction-bytes");

    private final StoreSettings settings;
    private final RocksEngine engine;
    private final BackgroundBudget background;
    private final List<Shard> shards;
    private final Kernel kernel;
    private final TlsContexts tls;
    private final EventLoopGroup loops;
    private final List<LoopLag> lags = new ArrayList<>();
    private final DiskGauge disk;
    private final WireCounts wire;

    public NodeMetrics(
            StoreSettings settings,
            RocksEngine engine,
            BackgroundBudget background,
            List<Shard> shards,
            Kernel kernel,
            TlsContexts tls,
            EventLoopGroup loops,
            DiskGauge disk,
            WireCounts wire) {
        this.settings = settings;
        this.wire = wire;
        this.engine = engine;
        this.background = background;
        this.shards = List.copyOf(shards);
        this.kernel = kernel;
        this.tls = tls;
        this.loops = loops;
        this.disk = disk;
        loops.forEach(loop -> lags.add(LoopLag.of(loop)));
    }

    @Override
    public List<MetricFamilySamples> collect() {
        List<MetricFamilySamples> all = new ArrayList<>(
                RingMetrics.of(kernel.view(), settings, kernel.quarantine().isPresent()));
        all.add(gauge(
                "stator_tree_pairs_due",
                "Anti-entropy comparisons pending since the last change of placement or reachability.",
                kernel.treePairsDue()));
        background(all);
        hints(all);
        transfers(all);
        tombstones(all);
        commits(all);
        disk(all);
        all.add(gauge(
                "stator_tls_not_after_seconds",
                "When the first of the node's certificates expires, in seconds since 1970.",
                tls.notAfter().getEpochSecond()));
        all.add(gauge(
                "stator_tls_not_before_seconds",
                "When that certificate became valid, in seconds since 1970.",
                tls.notBefore().getEpochSecond()));
        loopLag(all);
        load(all);
        internode(all);
        all.add(gauge("stator_loop_queue_tasks", "Tasks queued on the event loops of the shards.", queuedTasks()));
        return all;
    }

    private void background(List<MetricFamilySamples> all) {
        long rate = background.bytesPerSecond();
        all.add(new GaugeMetricFamily(
                "stator_background_budget_bytes_per_second",
                "The rate that repairs, links, lists and the background pass share; infinite without clients.",
                rate == BackgroundBudget.UNLIMITED ? Double.POSITIVE_INFINITY : (double) rate));
        all.add(new GaugeMetricFamily(
                "stator_index_built_ratio",
                "The share of the ring whose records are indexed, 0 to 1; below 1 for a while after an upgrade.",
                engine.indexedShare()));
    }

    private void hints(List<MetricFamilySamples> all) {
        List<String> labels = List.of("target");
        GaugeMetricFamily count =
                new GaugeMetricFamily("stator_hints", "Hints stored for an unreachable node.", labels);
        GaugeMetricFamily weak = new GaugeMetricFamily(
                "stator_hints_best_effort",
                "Hints for writes that W owners already have; they expire after some hours.",
                labels);
        GaugeMetricFamily bytes =
                new GaugeMetricFamily("stator_hint_bytes", "Size of the hints stored for an unreachable node.", labels);
        GaugeMetricFamily age =
                new GaugeMetricFamily("stator_hint_oldest_seconds", "Age of the oldest hint for a node.", labels);
        for (HintedFor kept : kernel.hints()) {
            List<String> target = List.of(kept.target().toString());
            count.addMetric(target, kept.hints());
            weak.addMetric(target, kept.bestEffort());
            bytes.addMetric(target, (double) kept.bytes());
            age.addMetric(target, kept.oldestMillis() / 1e3);
        }
        all.addAll(List.of(count, weak, bytes, age));
    }

    private void transfers(List<MetricFamilySamples> all) {
        TransferReport report = kernel.report();
        long bytes = 0;
        for (Shard shard : shards) {
            bytes += shard.transfers().bytes();
        }
        all.add(gauge(
                "stator_ring_settled_epoch",
                "The epoch of the newest ring that all shards of the node have applied durably; 0 without one.",
                report.settled()));
        all.add(gauge(
                "stator_transfer_unfilled",
                "Partitions that move to this node and are not completely copied.",
                report.unfilled().size()));
        all.add(gauge(
                "stator_transfer_moving",
                "Partitions that the node is copying.",
                report.transfers().size()));
        all.add(counter("stator_transfer_bytes", "Bytes of values copied to this node.", (double) bytes));
        all.add(gauge(
                "stator_transfer_left_bytes",
                "About how many bytes of values are still to be copied to this node.",
                report.bytesLeft()));
    }

    private void tombstones(List<MetricFamilySamples> all) {
        SweepSeen sweep = kernel.sweep();
        all.add(gauge(
                "stator_sweep_adopted", "The tombstone sweep number that this node has adopted.", sweep.adopted()));
        all.add(gauge(
                "stator_sweep_drained",
                "The tombstone sweep number below which no member holds anything.",
                sweep.drained()));
        GaugeMetricFamily behind = new GaugeMetricFamily(
                "stator_sweep_behind", "Members that block the purge of tombstones.", List.of("member", "peer"));
        sweep.behind()
                .forEach(member -> behind.addMetric(
                        List.of(
                                member.toString(),
                                kernel.view()
                                        .flatMap(view -> view.ring().member(member))
                                        .map(Member::name)
                                        .orElse("")),
                        1));
        all.add(behind);
        PassProgress pass = kernel.passProgress();
        GaugeMetricFamily waiting = new GaugeMetricFamily(
                "stator_tombstones_waiting",
                "Old tombstones that cannot be purged yet, by what they wait for.",
                List.of("for"));
        waiting.addMetric(List.of("owners"), (double) pass.forOwners());
        waiting.addMetric(List.of("sweep"), (double) pass.forSweep());
        all.add(waiting);
        all.add(new GaugeMetricFamily(
                "stator_pass_seconds",
                "Duration of the last background pass over all records; 0 until one has finished.",
                pass.lastMillis() / 1e3));
        all.add(new GaugeMetricFamily(
                "stator_pass_progress_ratio",
                "Progress of the current background pass in the slowest shard, 0 to 1.",
                pass.share()));
    }

    private void internode(List<MetricFamilySamples> all) {
        CounterMetricFamily events = new CounterMetricFamily(
                "stator_internode", "Messages, dials, drops and refusals between nodes, by event.", List.of("event"));
        for (WireEvent event : WireEvent.values()) {
            events.addMetric(List.of(event.name().toLowerCase(Locale.ROOT)), (double) wire.of(event));
        }
        all.add(events);
    }

    private void loopLag(List<MetricFamilySamples> all) {
        GaugeMetricFamily lag = new GaugeMetricFamily(
                "stator_loop_lag_seconds",
                "The longest delay of a shard's event loop in the last seconds.",
                List.of("shard"));
        for (int shard = 0; shard < lags.size(); shard++) {
            lag.addMetric(List.of(Integer.toString(shard)), lags.get(shard).seconds());
        }
        all.add(lag);
    }

    private void load(List<MetricFamilySamples> all) {
        List<String> labels = List.of("shard");
        GaugeMetricFamily underWay =
                new GaugeMetricFamily("stator_operations_under_way", "Client requests in progress.", labels);
        GaugeMetricFamily most = new GaugeMetricFamily(
                "stator_operations_limit",
                "The limit of client requests in progress; the node refuses further ones with 503.",
                labels);
        for (int shard = 0; shard < shards.size(); shard++) {
            Shard.Load load = shards.get(shard).load();
            List<String> label = List.of(Integer.toString(shard));
            underWay.addMetric(label, load.underWay());
            most.addMetric(label, load.underWayMax());
        }
        all.addAll(List.of(underWay, most));
    }

    private void disk(List<MetricFamilySamples> all) {
        DiskUse use = disk.last();
        all.add(gauge("stator_disk_total_bytes", "The disk capacity for the node.", use.capacityBytes()));
        all.add(gauge(
                "stator_disk_free_bytes",
                "The free part of the node's disk capacity.",
                Math.max(0, use.capacityBytes() - use.usedBytes())));
        all.add(new GaugeMetricFamily(
                "stator_disk_used_ratio", "The used share of the node's disk capacity, 0 to 1.", use.share()));
        DiskState now = kernel.view().map(view -> view.disk(kernel.self())).orElse(DiskState.OK);
        GaugeMetricFamily states = new GaugeMetricFamily(
                "stator_disk_state",
                "1 for the current state of the disk; from filling on, the node refuses more and more kinds of writes.",
                List.of("state"));
        for (DiskState state : DiskState.values()) {
            states.addMetric(List.of(state.name().toLowerCase(Locale.ROOT)), state == now ? 1 : 0);
        }
        all.add(states);
    }

    private void commits(List<MetricFamilySamples> all) {
        RocksStatistics statistics = engine.statistics();
        all.add(counter("stator_commit_groups", "Group commits applied.", (double) statistics.groups()));
        all.add(counter("stator_commit_writes", "Writes applied in group commits.", (double) statistics.writes()));
        all.add(counter("stator_commit_syncs", "Fsyncs of the write-ahead log.", (double) statistics.syncs()));
        all.add(counter("stator_commit_sync_seconds", "Time in fsyncs.", statistics.syncNanos() / 1e9));
        all.add(gauge("stator_commit_queue_bytes", "Writes that are not durable yet.", statistics.queuedBytes()));
        all.add(counter(
                "stator_commit_stall_seconds",
                "Time in which writes waited for flushes or compaction.",
                engine.stallMicros() / 1e6));
        all.add(counter(
                "stator_disk_record_reads",
                "Single records read with their values, since they were not found in memory.",
                (double) engine.recordReads()));
        all.add(counter(
                "stator_disk_metadata_reads", "Reads of a key's metadata, since it was not found in memory.", (double)
                        engine.metadataReads()));
        for (String property : ROCKSDB_GAUGES) {
            rocksdb(all, property, "", engine.property(property));
        }
        for (String property : ROCKSDB_SUMS) {
            rocksdb(all, property, ", of records, hints, leaves and notes together", engine.propertySum(property));
        }
    }

    private static void rocksdb(List<MetricFamilySamples> all, String property, String of, OptionalLong value) {
        if (value.isPresent()) {
            String name = "stator_" + property.replace('.', '_').replace('-', '_');
            all.add(gauge(name, "RocksDB's property " + property + of + ".", value.getAsLong()));
        }
    }

    private long queuedTasks() {
        long tasks = 0;
        for (EventExecutor loop : loops) {
            tasks += loop instanceof SingleThreadEventExecutor executor ? executor.pendingTasks() : 0;
        }
        return tasks;
    }

    private static GaugeMetricFamily gauge(String name, String help, long value) {
        return new GaugeMetricFamily(name, help, (double) value);
    }

    private static CounterMetricFamily counter(String name, String help, double value) {
        return new CounterMetricFamily(name, help, value);
    }
}
