package dev.stator.e2e.compare;

import dev.stator.e2e.large.DataSet;
import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.Pace;
import dev.stator.e2e.large.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Reads the command line, then starts, loads, warms and measures the systems. */
@Command(
        name = "e2e/compare",
        sortOptions = false,
        usageHelpWidth = 110,
        showDefaultValues = true,
        description = "Compares systems of three local nodes with quorums. See docs/reference/BENCHMARKS.md.",
        footer = {
            "",
            "A system is NAME[:KEY=VALUE,...]. It is Cassandra if its name begins with 'cassandra', else Stator.",
            "Cassandra needs Java 17, which 'java' names.",
            "  heap=800m  java=JAVA_HOME  options='-Xmn200m -Xss1m'    for the JVMs of the nodes",
            "  memory=1g                                               a node's limit with its page cache; needs root",
            "  checkout=DIR  durability=Fsync  conflicts=Siblings      for Stator; by default this checkout,",
            "                                                          Buffered and LastWriteWins",
            "",
            "The workloads 'patches' and 'updates' change one of 20 fields of a JSON object, by a patch or by a get",
            "and a put with its context. The get and the put count as one request. Both need conflicts=Siblings.",
            "The workloads 'touches' and 'rewrites' renew the TTL of a value in the same two ways, in Stator alone.",
            "",
            "'CPU us' is the processor time of all nodes per request, and 'Ratio' divides it by the first system's.",
            "'Background us' is what flushes and compactions took in a turn, or after it until the nodes were quiet.",
            "'Disk' is the peak size of a node's files, divided by that of its keys and values.",
            "'Written kB' is what the machine writes to its disks for a request. It and 'CPU us' spread the flushes",
            "and compactions of all turns evenly over their writes, so it does not matter in which turn they ran.",
            "'Stolen' and 'Others' are the cores that the host and other processes take during a turn.",
            "",
            "After the rounds at a fixed rate, a table for each turn shows when its slowest 0.1 %% of requests waited,",
            "beside the flushes and compactions of Stator's nodes, the pauses of their JVMs, and two idle probes.",
            "One probe reports when it wakes 10 ms late, and the other when an fsync of one page takes 10 ms.",
            "",
            "Ctrl-C stops the systems that this run has started, but not those that are loaded under --keep.",
            "Tables go to standard output, progress to standard error.",
            "Exit codes: 0 done, 1 failed, 2 called wrongly.",
            "",
            "Examples:",
            "  e2e/compare --system cassandra:java=/path/to/jdk-17 --system stator --rate 33%%",
            "  e2e/compare --system old:checkout=../old,durability=Fsync --system new:durability=Fsync",
            "  e2e/compare --system small:memory=768m,heap=307m --workloads writes --rate 33%%",
            "  e2e/compare --dir /tmp/compare --keep --restart stator",
            "  e2e/compare --dir /tmp/compare --stop"
        })
public final class Compare implements Callable<Integer> {
    static final Path CHECKOUT = Path.of(System.getProperty("stator.checkout", "."));

    @Option(names = "--system", paramLabel = "SYSTEM", description = "A system to measure; repeat it for each.")
    private List<String> systemTexts = new ArrayList<>(List.of("cassandra", "stator"));

    @Option(names = "--heap", paramLabel = "SIZE", description = "The heap of a node, unless its system names one.")
    private String heap = "1536m";

    @Option(names = "--keys", paramLabel = "N", description = "The keys in each system.")
    private long keys = 1_000_000;

    @Option(names = "--value-bytes", paramLabel = "N", description = "The size of each value.")
    private int valueBytes = 1024;

    @Option(names = "--partitions", paramLabel = "N", description = "The partitions of a Stator store.")
    private int partitions = 1024;

    @Option(names = "--warm-min-seconds", paramLabel = "N", description = "The shortest warm-up of a system.")
    private int warmMinSeconds = 600;

    @Option(names = "--warm-max-seconds", paramLabel = "N", description = "The longest warm-up, flat or not.")
    private int warmMaxSeconds = 1800;

    @Option(names = "--warm-period-seconds", paramLabel = "N", description = "One period. Flatness needs eight.")
    private int warmPeriodSeconds = 30;

    @Option(names = "--workloads", paramLabel = "A,B", description = "The workloads of a round.")
    private String workloadNames = "writes,half-reads,95-reads";

    @Option(names = "--rounds", paramLabel = "N", description = "The rounds at the highest rate; may be 0.")
    private int rounds = 4;

    @Option(names = "--seconds", paramLabel = "N", description = "The length of a turn at the highest rate.")
    private int seconds = 20;

    @Option(
            names = "--overwrites",
            paramLabel = "N",
            description = "These turns of 'writes' last longer, until all rounds have written N values for each key.")
    private int overwrites = 2;

    @Option(names = "--in-flight", paramLabel = "N", description = "The requests in flight at the highest rate.")
    private int inFlight = 64;

    @Option(
            names = "--rate",
            paramLabel = "N|N%",
            description = "Add rounds at N requests a second, or at a share of the slowest system's highest rate.")
    private @Nullable String rateText;

    @Option(names = "--rate-rounds", paramLabel = "N", description = "The rounds at the fixed rate.")
    private int rateRounds = 1;

    @Option(names = "--rate-seconds", paramLabel = "N", description = "The length of a turn at the fixed rate.")
    private int rateSeconds = 60;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Holds data and logs, which later runs reuse. Without it, they are deleted at the end.")
    private @Nullable Path dir;

    @Option(names = "--keep", description = "Leave the systems running in --dir, so that they stay warm.")
    private boolean keeps;

    @Option(
            names = "--restart",
            paramLabel = "NAME",
            showDefaultValue = CommandLine.Help.Visibility.NEVER,
            description = "Restart this system on its data, with its present build and settings.")
    private List<String> restarts = new ArrayList<>();

    @Option(names = "--stop", description = "Stop the systems in --dir, or those that --system names, and exit.")
    private boolean stops;

    @Option(names = "--wait-minutes", paramLabel = "N", description = "The run fails after one wait of this length.")
    private int waitMinutes = 15;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help and exit.")
    boolean wantsHelp;

    private final CommandLine commandLine = new CommandLine(this);

    private Compare() {}

    public static void main(String[] words) {
        System.exit(new Compare().commandLine.execute(words));
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            run();
            return 0;
        } catch (IllegalArgumentException e) {
            System.err.println("compare: " + e.getMessage());
            return 2;
        } catch (JobFailure | IOException | UncheckedIOException e) {
            System.err.println("compare: " + e);
            return 1;
        }
    }

    private void run() throws IOException, InterruptedException {
        List<SystemSpec> specs =
                systemTexts.stream().map(text -> SystemSpec.parse(text, heap)).toList();
        List<String> names = specs.stream().map(SystemSpec::name).toList();
        List<Workload> workloads =
                Stream.of(workloadNames.split(",", -1)).map(Workload::named).toList();
        Optional<Rate> rate = Optional.ofNullable(rateText).map(Rate::parse);
        DataSet data = new DataSet(keys, valueBytes, partitions);
        Waiting waiting = new Waiting(Duration.ofMinutes(waitMinutes));
        boolean hasObjects = workloads.stream().anyMatch(Workload.ON_OBJECTS::contains);
        WarmUp warmUp = new WarmUp(
                Workload.ON_VALUES.containsAll(workloads) ? Workload.ON_VALUES : workloads,
                Duration.ofSeconds(warmPeriodSeconds),
                Duration.ofSeconds(Math.min(warmMinSeconds, warmMaxSeconds)),
                Duration.ofSeconds(warmMaxSeconds));
        checkOptions(names, rate);
        require(
                !hasObjects || specs.stream().allMatch(spec -> spec.conflicts().equals("Siblings")),
                "the workloads patches and updates need conflicts=Siblings in each --system");
        require(
                workloads.stream().noneMatch(Workload.ON_EXPIRING::contains)
                        || specs.stream().noneMatch(SystemSpec::isCassandra),
                "the workloads touches and rewrites need Stator in each --system");
        specs.forEach(SystemSpec::requirePrograms);

        try (Contenders contenders = Contenders.open(dir, keeps)) {
            if (stops) {
                boolean stopsAll = !commandLine.getParseResult().hasMatchedOption("--system");
                for (String name : contenders.names()) {
                    if (stopsAll || names.contains(name)) {
                        contenders
                                .add(SystemSpec.parse(name, heap), data, waiting)
                                .stop();
                    }
                }
                return;
            }
            List<Contender> systems = new ArrayList<>();
            for (SystemSpec spec : specs) {
                Contender system = contenders.add(spec, data, waiting);
                system.requireMatch(restarts.contains(spec.name()));
                systems.add(system);
            }
            prepare(systems, warmUp, workloads);
            measure(systems, workloads, rate);
        }
    }

    private void checkOptions(List<String> names, Optional<Rate> rate) {
        require(Set.copyOf(names).size() == names.size(), "each --system needs a name of its own");
        require(names.containsAll(restarts), "--restart must name one of the systems " + names);
        require(dir != null || !(keeps || stops), "--keep and --stop need --dir");
        require(!stops || (dir != null && Files.isDirectory(dir)), "--dir must exist for --stop");
        require(inFlight >= 1 && inFlight <= 1024, "--in-flight must be 1 to 1024");
        require(overwrites >= 0 && overwrites <= 1_000, "--overwrites must be 0 to 1000");
        require(rounds >= 0 && warmMinSeconds >= 0 && warmMaxSeconds >= 0, "rounds and seconds must not be negative");
        require(
                seconds >= 1 && rateSeconds >= 1 && warmPeriodSeconds >= 1 && rateRounds >= 1,
                "--seconds, --rate-seconds, --warm-period-seconds and --rate-rounds must be 1 or more");
        require(rounds > 0 || rate.filter(Rate::isShare).isEmpty(), "--rate with a share needs --rounds 1 or more");
    }

    /** A system that is warm gets one period too, because its client in this JVM is cold. */
    private void prepare(List<Contender> systems, WarmUp warmUp, List<Workload> workloads)
            throws IOException, InterruptedException {
        for (Contender system : systems) {
            system.prepare(restarts.contains(system.name()));
            system.loadKeysOf(workloads);
            system.awaitQuiet();
        }
        for (Contender system : systems) {
            if (system.isWarm()) {
                warmUp.runPeriod(system);
            } else if (warmUp.run(system)) {
                system.markWarm();
            }
            system.awaitQuiet();
            new Compilers(system.pids()).restore();
        }
        System.out.printf(Locale.ROOT, "%,d keys of %,d bytes%n%n", keys, valueBytes);
        for (Contender system : systems) {
            String warmth =
                    system.isWarm() ? "warmed until flat" : "NOT FLAT after " + warmMaxSeconds + " s of warm-up";
            System.out.printf("- %s: %s; %s%n", system.name(), system.description(), warmth);
        }
    }

    private void measure(List<Contender> systems, List<Workload> workloads, Optional<Rate> rate)
            throws IOException, InterruptedException {
        Map<Workload, Pace> paces = new LinkedHashMap<>();
        workloads.forEach(workload -> paces.put(workload, Pace.inFlight(inFlight)));
        Map<Workload, Double> highest = rounds == 0
                ? Map.of()
                : new Rounds(systems, rounds, Duration.ofSeconds(seconds), overwrites * keys)
                        .run(inFlight + " requests in flight", paces);
        if (rate.isPresent()) {
            paces.replaceAll((workload, pace) -> rate.get().pace(highest.getOrDefault(workload, 0.0)));
            new Rounds(systems, rateRounds, Duration.ofSeconds(rateSeconds), 0)
                    .run("Fixed rate, with latency from when a request was due", paces);
        }
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }
}
