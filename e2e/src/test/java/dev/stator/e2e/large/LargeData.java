package dev.stator.e2e.large;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Reads the command line, and runs the jobs in turn. A job that fails does not stop the next one. */
@Command(
        name = "e2e/large-data",
        sortOptions = false,
        usageHelpWidth = 100,
        showDefaultValues = true,
        description = "Measures jobs on a large local store of three nodes at 3/2/2. See docs/reference/BENCHMARKS.md.",
        footer = {
            "",
            "STATOR_NODE_JAVA_OPTS and the other variables of 'stator up' reach the nodes.",
            "Rows go to standard output, progress to standard error.",
            "Exit codes: 0 done, 1 a job failed, 2 called wrongly."
        })
public final class LargeData implements Callable<Integer> {
    private static final Path CHECKOUT = Path.of(System.getProperty("stator.checkout", "."));

    @Option(names = "--keys", paramLabel = "N", description = "The keys in the store.")
    private long keys = 100_000;

    @Option(names = "--value-bytes", paramLabel = "N", description = "The size of each value.")
    private int valueBytes = 1024;

    @Option(names = "--partitions", paramLabel = "N", description = "The partitions of the store.")
    private int partitions = 16;

    @Option(names = "--program", paramLabel = "CHECKOUT", description = "The checkout whose 'stator' is measured.")
    private Path program = CHECKOUT;

    @Option(names = "--keep", paramLabel = "DIR", description = "Holds loaded stores for later runs, and their copies.")
    private Path keep = CHECKOUT.resolve(".stator/large-data");

    @Option(names = "--jobs", paramLabel = "A,B", description = "The jobs, in their order.")
    private String jobs = Job.words();

    @Option(names = "--phase-seconds", paramLabel = "N", description = "The length of a phase with users.")
    private int phaseSeconds = 30;

    @CommandLine.Mixin
    private RestartOptions restarts = new RestartOptions();

    @Option(names = "--wait-minutes", paramLabel = "N", description = "A job fails after one wait of this length.")
    private int waitMinutes = 60;

    @Option(names = "--json", description = "Print each row as a line of JSON.")
    private boolean isJson;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help and exit.")
    boolean wantsHelp;

    private LargeData() {}

    public static void main(String[] words) {
        System.exit(new CommandLine(new LargeData())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(words));
    }

    @Override
    public Integer call() throws InterruptedException {
        Run run;
        List<Job> chosen;
        try {
            chosen = Stream.of(jobs.split(",", -1)).map(Job::named).toList();
            run = new Run(
                    new DataSet(keys, valueBytes, partitions),
                    program.toAbsolutePath().normalize().resolve("stator"),
                    keep.toAbsolutePath().normalize(),
                    Duration.ofSeconds(phaseSeconds),
                    restarts,
                    new Waiting(Duration.ofMinutes(waitMinutes)),
                    new Report(isJson));
        } catch (IllegalArgumentException e) {
            System.err.println("large-data: " + e.getMessage());
            return 2;
        }
        Progress.say("measuring %s, with stores in %s", run.launcher(), run.directory());
        int exit = 0;
        for (Job job : chosen) {
            try {
                job.run(run);
            } catch (JobFailure | IOException | UncheckedIOException e) {
                Progress.say("%s FAILED: %s", job.word(), e);
                exit = 1;
                if (!run.has(LoadJob.LOADED)) {
                    break;
                }
            }
        }
        return exit;
    }
}
