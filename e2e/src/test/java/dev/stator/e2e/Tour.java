package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.ManualPage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the README's example and then the tour, in one shell: every line after {@code $ }, in order. Where a block shows
 * output below a command, the command must print exactly that.
 */
final class Tour {
    private static final String MARK = "@@tour";

    private record Step(String command, List<String> output) {}

    private Tour() {}

    /**
     * Checks the tour of the README in the directory of this shell.
     *
     * @return all that the commands have printed
     */
    static String assertWorksIn(Shell shell) {
        List<Step> steps = steps(Stream.of("README.md", "docs/start/TOUR.md")
                .flatMap(page -> ManualPage.read(shell.directory().resolve(page)).blocks("console").stream())
                .flatMap(String::lines)
                .toList());
        assertThat(steps).as("the README has a tour").hasSizeGreaterThan(15);
        StringBuilder script = new StringBuilder("set -u\n");
        for (int i = 0; i < steps.size(); i++) {
            script.append(steps.get(i).command())
                    .append(" || echo '")
                    .append(MARK)
                    .append(" failed with' $?\n");
            script.append("echo; echo '").append(MARK).append(' ').append(i).append("'\n");
        }

        Shell.Result result = shell.bash(script.toString(), 900);

        int end = 0;
        for (int i = 0; i < steps.size(); i++) {
            String mark = "\n" + MARK + " " + i + "\n";
            int next = result.out().indexOf(mark, end);
            assertThat(next)
                    .as("the script stopped at: " + steps.get(i).command() + "\n" + result)
                    .isNotNegative();
            String printed = result.out().substring(end, next).strip();
            end = next + mark.length();
            assertThat(printed).as(steps.get(i).command() + "\n" + result.err()).doesNotContain(MARK);
            if (!steps.get(i).output().isEmpty()) {
                assertThat(printed.lines().toList())
                        .as(steps.get(i).command())
                        .isEqualTo(steps.get(i).output());
            }
        }
        return result.out();
    }

    private static List<Step> steps(List<String> console) {
        List<Step> steps = new ArrayList<>();
        for (String line : console) {
            if (line.startsWith("$ ")) {
                steps.add(new Step(line.substring(2), new ArrayList<>()));
            } else {
                steps.getLast().output().add(line);
            }
        }
        return steps;
    }
}
