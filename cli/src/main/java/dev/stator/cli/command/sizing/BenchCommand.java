package dev.stator.cli.command.sizing;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.bench.Bench;
import dev.stator.cli.bench.BenchKeys;
import dev.stator.cli.bench.BenchReport;
import dev.stator.cli.bench.Overload;
import dev.stator.cli.bench.Workload;
import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.data.BatchReport;
import dev.stator.cli.data.ListingFailed;
import dev.stator.cli.data.PrefixDelete;
import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.Failure;
import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code stator bench}. */
@Command(
        name = "bench",
        description =
                "Puts load on a store and reports throughput, latency and, for the local cluster, the nodes' CPU.",
        footer = {
            "",
            "Workloads as in YCSB: A 50 %% reads, B 95 %%, C 100 %%, D 95 %% of the newest keys,",
            "F 50 %% reads and 50 %% read-modify-writes.",
            "",
            "The records have keys that begin with " + BenchKeys.PREFIX + ", and are deleted at the end.",
            "",
            "Example:",
            "  stator bench --workload A --threads 64 --seconds 30"
        })
public final class BenchCommand extends Subcommand {
    private static final int OVERLOAD_SECONDS = 60;

    @Spec
    private CommandSpec own = CommandSpec.create();

    @Option(names = "--workload", paramLabel = "A..F", description = "The mix (default: A).")
    private String workload = "A";

    @Option(
            names = "--read-percent",
            paramLabel = "N",
            description = "Percentage of reads, in place of the workload's.")
    private @Nullable Integer readPercent;

    @Option(names = "--threads", description = "Concurrent requests, each on its own connection (default: 64).")
    private int threads = 64;

    @Option(names = "--seconds", description = "How long to measure (default: 30).")
    private int seconds = 30;

    @Option(
            names = "--warmup",
            paramLabel = "SECONDS",
            description = "How long to load before measuring (default: 10).")
    private int warmup = 10;

    @Option(names = "--records", description = "Keys, all written first (default: 10000).")
    private int records = 10_000;

    @Option(names = "--value-bytes", description = "Bytes of each value (default: 1024).")
    private int valueBytes = 1024;

    @Option(names = "--seed", description = "Seed of the random choice of keys (default: 1).")
    private long seed = 1;

    @Option(
            names = "--overload",
            paramLabel = "FACTOR",
            description = "Measure puts under overload: --seconds of the usual load, a minute with FACTOR times more"
                    + " connections, then the usual load again.")
    private @Nullable Integer overload;

    @Option(names = "--json", description = "Print the report as one line of JSON.")
    private boolean isJson;

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        Bench.Plan plan = plan();
        if (overload != null) {
            return overloaded(overload);
        }
        ClientConfig config = store.config();
        try (StatorClient client = StoreOption.open(config.withConnectionsPerNode(threads))) {
            client.ringKnown().get();
            BenchReport report = new Bench(client, plan, pids(), progress()).run();
            deleteRecords(config);
            if (isJson) {
                terminal().out().println(new ObjectMapper().writeValueAsString(report.asMap()));
            } else {
                report.lines().forEach(terminal().out()::println);
            }
            if (report.errors() > 0) {
                throw new Failure(report.errors() + " requests failed, the last: " + report.lastError());
            }
            return 0;
        }
    }

    private int overloaded(int factor) throws Exception {
        for (String option : List.of("--workload", "--read-percent", "--warmup")) {
            if (own.commandLine().getParseResult().hasMatchedOption(option)) {
                terminal().warn(option + " is ignored with --overload");
            }
        }
        Overload.Plan plan;
        try {
            plan = new Overload.Plan(threads, factor, seconds, OVERLOAD_SECONDS, records, valueBytes, seed);
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
        ClientConfig config = store.config();
        ScheduledExecutorService pauses = Executors.newSingleThreadScheduledExecutor();
        try (StatorClient client = StoreOption.open(config.withConnectionsPerNode(threads * factor))) {
            client.ringKnown().get();
            Map<String, Object> told = new Overload(client, plan, pauses, progress()).run();
            deleteRecords(config);
            if (isJson) {
                terminal().out().println(new ObjectMapper().writeValueAsString(told));
            } else {
                Overload.lines(told).forEach(terminal().out()::println);
            }
            return 0;
        } finally {
            pauses.shutdownNow();
        }
    }

    /** Deletes the records of this run, and those of interrupted earlier runs. */
    private void deleteRecords(ClientConfig config) throws Failure, IOException, InterruptedException {
        String what = "records with the prefix " + BenchKeys.PREFIX;
        try (StatorClient client = StoreOption.open(store.patient(config))) {
            progress().accept("deleting the " + what);
            BatchReport report = new PrefixDelete(client, BenchKeys.PREFIX, progress()).run(records);
            terminal().endProgress();
            if (report.failed() == 0 && report.stop().isEmpty()) {
                return;
            }
        } catch (ListingFailed e) { // too many nodes are away, or do not list keys yet
            terminal().endProgress();
        }
        terminal().err().println("Not all " + what + " are deleted: stator delete --prefix " + BenchKeys.PREFIX);
    }

    private Bench.Plan plan() throws UsageException {
        try {
            Workload mix = Workload.of(workload);
            return new Bench.Plan(
                    readPercent == null ? mix : mix.withReadPercent(readPercent),
                    threads,
                    warmup,
                    seconds,
                    records,
                    valueBytes,
                    seed);
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }

    private List<Long> pids() throws Failure {
        List<Long> pids = new ArrayList<>();
        if (store.isLocal()) {
            for (ClusterFile.Node node : ClusterFile.read(store.directory()).nodes()) {
                node.pid().ifPresent(pids::add);
            }
        }
        return pids;
    }

    private Consumer<String> progress() {
        return isJson ? line -> {} : terminal().progress();
    }
}
