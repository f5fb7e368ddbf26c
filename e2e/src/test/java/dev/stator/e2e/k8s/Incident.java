package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.testkit.Eventually;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/** What a person on call sees and does, from a fault until its alerts have resolved. */
final class Incident {
    /** The drill divides the times of the rules, but not those of Kubernetes, of gossip, or of a busy machine. */
    static final Duration UNDIVIDED = Duration.ofSeconds(60);

    private static final int LOG_LINES_MAX = 100;

    private final Prometheus prometheus;
    private final Kubectl kubectl;
    private final Instant began = Instant.now();
    private final Set<String> expected = new HashSet<>();
    private Runbook runbook = new Runbook(List.of());

    /** Create it just before the fault. */
    Incident(Prometheus prometheus, Kubectl kubectl) {
        this.prometheus = prometheus;
        this.kubectl = kubectl;
    }

    /**
     * Waits for an alert whose summary has these words, and opens its section of the runbook.
     *
     * @param name a regular expression
     * @param minutes the time in which it must fire with the chart's own rules
     * @return what the section's check prints
     */
    String awaitAlert(String name, int minutes, String... words) {
        Duration limit =
                Duration.ofMinutes(minutes).dividedBy(Prometheus.DIVISOR).plus(UNDIVIDED);
        Predicate<JsonNode> isWanted = alert -> alert.get("state").asText().equals("firing")
                && alert.at("/labels/alertname").asText().matches(name)
                && List.of(words).stream()
                        .allMatch(alert.at("/annotations/summary").asText()::contains);
        JsonNode alert;
        try {
            alert = Eventually.within(
                            Math.max(
                                    1,
                                    Duration.between(Instant.now(), began.plus(limit))
                                            .toSeconds()),
                            name)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> prometheus.alerts().stream().filter(isWanted).findFirst(), Optional::isPresent)
                    .orElseThrow();
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    name + " with " + List.of(words) + " has not fired in " + limit + "\n" + seen(), e);
        }
        expected.add(name);
        runbook = Runbook.at(alert.at("/annotations/runbook").asText());
        String check = runbook.run(kubectl, 0, Map.of());
        System.out.printf(
                "measured: %s has fired after %d s: %s%n%s%n",
                alert.at("/labels/alertname").asText(),
                Duration.between(began, Instant.now()).toSeconds(),
                alert.at("/annotations/summary").asText(),
                check);
        return check;
    }

    /**
     * Repeats the check of the last alert until it shows a warning. A node looks for symptoms every ten seconds, which
     * the drill does not divide, so an alert of a few minutes can come before the warning.
     */
    void awaitInCheck(String warning) {
        Eventually.byKubectl(warning)
                .atMost(UNDIVIDED)
                .untilAsserted(
                        () -> assertThat(runbook.run(kubectl, 0, Map.of())).contains(warning));
    }

    /** Runs the scripts that follow the check of the last alert. */
    void fix(Map<String, String> values) {
        assertThat(runbook.scripts()).hasSizeGreaterThan(1);
        for (int script = 1; script < runbook.scripts().size(); script++) {
            runbook.run(kubectl, script, values);
        }
    }

    /** Checks that the cause is in the last twenty lines of a log, and that nothing has flooded it. */
    void assertLogged(String pod, String words) {
        List<String> lines =
                kubectl.run("logs", pod, "--since-time=" + began).lines().toList();
        System.out.println("the log of " + pod + ":\n" + String.join("\n", lines));
        assertThat(lines).hasSizeLessThan(LOG_LINES_MAX);
        assertThat(lines.subList(Math.max(0, lines.size() - 20), lines.size())).anyMatch(line -> line.contains(words));
    }

    /**
     * Waits until no alert is pending or firing, and checks that no other has fired.
     *
     * @param tolerated alerts that may come with this incident
     */
    void awaitEnd(String... tolerated) {
        awaitEndOf(".*");
        expected.addAll(List.of(tolerated));
        long seconds = Duration.between(began, Instant.now()).toSeconds() + 1;
        assertThat(prometheus.query("last_over_time(ALERTS{alertstate='firing'}[" + seconds + "s])"))
                .allMatch(alert ->
                        expected.stream().anyMatch(alert.at("/metric/alertname").asText()::matches));
    }

    /** Waits until no alert is pending or firing whose name matches the regular expression. */
    void awaitEndOf(String name) {
        try {
            Eventually.inKubernetes("the end of the alerts " + name)
                    .atMost(Duration.ofSeconds(Eventually.GUARD_SECONDS))
                    .until(() -> prometheus.alerts().stream()
                            .noneMatch(alert ->
                                    alert.at("/labels/alertname").asText().matches(name)));
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("alerts do not resolve\n" + seen(), e);
        }
    }

    private String seen() {
        return prometheus.alerts() + "\n" + prometheus.query("stator:node_fault") + "\n"
                + kubectl.attempt("get", "kvs,pods").out();
    }
}
