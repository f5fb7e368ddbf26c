package dev.stator.e2e.soak;

import dev.stator.client.ListingException;
import dev.stator.e2e.large.JobFailure;
import dev.stator.e2e.large.Progress;
import dev.stator.e2e.large.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Reads the command line, runs the soak test, and prints its report. */
@Command(
        name = "e2e/soak",
        sortOptions = false,
        usageHelpWidth = 100,
        showDefaultValues = true,
        description = {
            "Loads two linked local stores, upgrades them from the last release under load, and injects one fault"
                    + " after another. It checks each read, and at the end both stores and a restored backup. See"
                    + " docs/internals/TESTING.md."
        },
        footer = {
            "",
            "Memory limits, equal shares of CPU and network cuts need root, and the cuts also unshare, ip and",
            "iptables. Without them the run leaves these out, and says so. It needs about ten times",
            "--gigabytes of free disk, and a machine that runs nothing else.",
            "The release is built from the git history, unless STATOR_SOAK_RELEASE names a built checkout.",
            "",
            "Each run has a directory in --dir with soak.svg, samples.csv, findings.txt, report.txt and logs.",
            "The report goes to standard output, progress to standard error. Ctrl-C stops all stores.",
            "Exit codes: 0 passed, 1 failed, 2 called wrongly.",
            "",
            "Examples:",
            "  e2e/soak --seed 7",
            "  e2e/soak --minutes 8 --gigabytes 0.1",
            "  e2e/soak --minutes 1 --gigabytes 0.01 --faults backup --mutants lost-touch"
        })
public final class Soak implements Callable<Integer> {
    private static final Path CHECKOUT = Path.of(System.getProperty("stator.checkout", "."));
    private static final Path RELEASE = Path.of(System.getProperty("soak.release", "."));
    private static final boolean CHECKS_ONLY = Boolean.getBoolean("soak.checksOnly");

    /** From this share of the volume, nodes begin to limit themselves. */
    private static final double USED_SHARE_MAX = 0.85;

    @Option(names = "--seed", paramLabel = "N", description = "Decides the faults and the requests.")
    private long seed = 1;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "From the start of the load to the last fault. Each fault occurs at least once.")
    private int minutes = 120;

    @Option(names = "--gigabytes", paramLabel = "N", description = "The values that are loaded, of 4 KiB each.")
    private double gigabytes = 5;

    @Option(names = "--rate", paramLabel = "N", description = "The operations of all clients in a second.")
    private int rate = 120;

    @Option(names = "--memory-mib", paramLabel = "N", description = "The limit of each node, with its page cache.")
    private int memoryMebibytes = 1024;

    @Option(
            names = "--faults",
            split = ",",
            paramLabel = "FAULT",
            showDefaultValue = CommandLine.Help.Visibility.NEVER,
            description = "Only some of kill, pause, cut, fill, wipe, scale, weight and backup.")
    private List<Fault> faults = List.of(Fault.values());

    @Option(
            names = "--mutants",
            split = ",",
            paramLabel = "MUTANT",
            showDefaultValue = CommandLine.Help.Visibility.NEVER,
            description = "Upgrade to a program with these mistakes, which the run must find: lost-touch,"
                    + " lost-delete, lost-sibling or stale-backup.")
    private List<Mutant> mutants = List.of();

    @Option(names = "--dir", paramLabel = "DIR", description = "Holds the data during a run, and the results.")
    private Path directory = CHECKOUT.resolve(".stator/soak");

    @Option(names = "--keep", description = "Keep the data of the stores and the backups.")
    private boolean keepsData;

    @Option(names = "--wait-minutes", paramLabel = "N", description = "The run fails after one wait of this length.")
    private int waitMinutes = 30;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help and exit.")
    boolean wantsHelp;

    private Soak() {}

    public static void main(String[] words) {
        System.exit(new CommandLine(new Soak())
                .registerConverter(Fault.class, word -> named(Fault.values(), word))
                .registerConverter(Mutant.class, word -> named(Mutant.values(), word))
                .execute(words));
    }

    private static <E extends Enum<E>> E named(E[] constants, String word) {
        List<String> words = Stream.of(constants)
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
        int index = words.indexOf(word.strip().toLowerCase(Locale.ROOT));
        if (index < 0) {
            throw new CommandLine.TypeConversionException("'" + word + "' is none of " + String.join(", ", words));
        }
        return constants[index];
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<String> report = new ArrayList<>();
        Settings settings;
        Waiting waiting;
        Path results;
        try {
            settings = new Settings(
                    seed,
                    Duration.ofMinutes(minutes),
                    gigabytes,
                    rate,
                    (long) memoryMebibytes << 20,
                    CHECKS_ONLY ? Set.copyOf(faults) : possibleFaults(report),
                    Set.copyOf(mutants));
            waiting = new Waiting(Duration.ofMinutes(waitMinutes));
            Path parent = usableDirectory(settings);
            if (CHECKS_ONLY) {
                return 0;
            }
            results = Files.createTempDirectory(parent, "seed-" + seed + "-");
        } catch (IllegalArgumentException | IOException e) {
            System.err.println("soak: " + (e instanceof IOException ? "--dir cannot be used: " + e : e.getMessage()));
            return 2;
        }
        Progress.say("starting two stores of the last release; the results are in %s", results);
        boolean hasPassed = false;
        try (SoakRun run = new SoakRun(settings, RELEASE, CHECKOUT, results, waiting, keepsData)) {
            try {
                hasPassed = run.run();
            } catch (JobFailure | IOException | UncheckedIOException | ListingException e) {
                report.add("the run has ended early: " + e);
            }
            report.addAll(run.report());
        }
        report.add((hasPassed ? "PASSED" : "FAILED") + " with seed " + seed + "; the results are in " + results);
        Files.write(results.resolve("report.txt"), report);
        report.forEach(System.out::println);
        return hasPassed ? 0 : 1;
    }

    private Set<Fault> possibleFaults(List<String> report) {
        Set<Fault> possible = new HashSet<>(faults);
        if (!Firewall.isPossible() && possible.remove(Fault.CUT)) {
            report.add("the network is not cut, since that needs root, unshare, ip and iptables");
            Progress.say("%s", report.get(0));
        }
        return possible;
    }

    private Path usableDirectory(Settings settings) throws IOException {
        Path parent = Files.createDirectories(directory).toRealPath();
        if (!parent.toString().matches("[^\\s,'\"\\\\]*")) {
            throw new IllegalArgumentException("--dir must have no space, comma, quote or backslash: " + parent);
        }
        FileStore volume = Files.getFileStore(parent);
        long used = volume.getTotalSpace() - volume.getUnallocatedSpace();
        long free = (long) (USED_SHARE_MAX * (used + volume.getUsableSpace())) - used;
        if (free < settings.freeBytesNeeded()) {
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "the run needs %.0f GB in %s, and %.0f GB are free before its volume is 85 %% full."
                            + " Choose another --dir, or fewer --gigabytes",
                    settings.freeBytesNeeded() / 1e9,
                    parent,
                    Math.max(0, free) / 1e9));
        }
        return parent;
    }
}
