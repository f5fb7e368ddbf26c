package dev.stator.cli.command.sizing;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.TextFile;
import dev.stator.ring.plan.StepReport;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stator plan SCENARIO.json}. */
@Command(
        name = "plan",
        description = "Runs the placement planner alone over a scenario; each step is planned from the one before.",
        footer = {
            "",
            "A scenario: {\"name\": \"grow\", \"n\": 3, \"partitions\": 1024, \"steps\":",
            "  [{\"members\": [{\"name\": \"a\", \"zone\": \"z1\", \"weight\": 100}, ...]}, ...]}"
        })
public final class PlanCommand extends Subcommand {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Parameters(paramLabel = "SCENARIO.json", description = "The scenario, - for standard input.")
    private Path file = Path.of("");

    @Option(names = "--json", description = "Print one line of JSON per step.")
    private boolean isJson;

    @Override
    public Integer call() throws Exception {
        String text = TextFile.read(file, terminal().in());
        ScenarioText.Read read = ScenarioText.parsed(text);
        read.unknown()
                .forEach(field ->
                        terminal().err().println("stator: the scenario's " + field + " is not known, and ignored"));
        read.scenario().run(System::nanoTime, isJson ? this::printJson : this::printLine);
        return 0;
    }

    private void printLine(StepReport step) {
        terminal()
                .out()
                .printf(
                        Locale.ROOT,
                        "step %d: nodes=%d maxDeviation=%.3f maxOverQuota=%.4f moves=%d lowerBound=%d zoneViolations=%d"
                                + " nodeViolations=%d seconds=%.3f%n",
                        step.step(),
                        step.nodes(),
                        step.maxDeviation(),
                        step.maxOverQuota(),
                        step.moves(),
                        step.lowerBound(),
                        step.zoneViolations(),
                        step.nodeViolations(),
                        step.seconds());
    }

    private void printJson(StepReport step) {
        terminal().out().println(JSON.<JsonNode>valueToTree(step));
    }
}
