package dev.stator.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.testkit.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The chart's objects for Prometheus and Grafana. An end-to-end test checks that nodes export their metrics. */
class MonitoringTest {
    private static final Path MANUAL = Path.of("../docs/OPERATIONS.md");

    @Test
    void monitoringIsCreatedOnRequestWithThePrometheusLabels() throws IOException {
        List<JsonNode> objects = monitoring();

        assertThat(objects)
                .extracting(ChartTest::kindAndName)
                .containsExactlyInAnyOrder(
                        "PodMonitor stator-nodes", "PrometheusRule stator", "ConfigMap stator-dashboard");
        assertThat(objects)
                .allMatch(
                        object -> object.at("/metadata/labels/release").asText().equals("prometheus"));
    }

    @Test
    void everyAlertHasASectionOfTheRunbookAndACaseForPromtool() throws IOException {
        String manual = Files.readString(MANUAL);
        Map<String, String> sections = new HashMap<>();
        for (String section : manual.split("\n### ", -1)) {
            String heading = section.lines().findFirst().orElse("");
            sections.put(
                    "docs/OPERATIONS.md#" + heading.toLowerCase(Locale.ROOT).replace(' ', '-'), section);
        }
        String cases = Files.readString(Path.of("src/test/resources/alerts.yaml"));

        for (JsonNode alert : alerts(only("PrometheusRule"))) {
            String name = alert.get("alert").asText();
            assertThat(alert.at("/annotations/summary").asText()).contains("{{ $labels.store }}");
            assertThat(sections.get(alert.at("/annotations/runbook").asText()))
                    .as(name)
                    .containsSubsequence("**Impact.**", "**Check**", "```bash", "```text", "**Fix**", "**It is over**");
            assertThat(manual)
                    .contains("| " + name + " | " + alert.at("/labels/severity").asText() + " |");
            assertThat(cases).containsPattern("alertname: " + name + "\n.*\n +exp_alerts");
        }
    }

    @Test
    void releasedAlertsKeepTheirNames() throws IOException {
        assertThat(alerts(only("PrometheusRule")))
                .extracting(alert -> alert.get("alert").asText())
                .contains(
                        "StatorCertificateEnds",
                        "StatorQuorumLost",
                        "StatorDiskFilling",
                        "StatorHintsGrowing",
                        "StatorNodeInDoubt",
                        "StatorPurgeHeldUp",
                        "StatorLongPauses",
                        "StatorLinkBehind",
                        "StatorBackupOverdue");
    }

    @Test
    void alertsLinkToTheManualOfTheInstallation() throws IOException {
        String manual = "https://wiki.example.com/page?id=$1";
        JsonNode rules = ChartTest.rendered(Map.of("monitoring.rules", "true", "monitoring.manual", manual)).stream()
                .filter(object -> object.get("kind").asText().equals("PrometheusRule"))
                .findFirst()
                .orElseThrow();

        for (JsonNode alert : alerts(rules)) {
            String runbook = alert.at("/annotations/runbook").asText();
            assertThat(alert.at("/annotations/runbook_url").asText())
                    .isEqualTo(runbook.replace("docs/OPERATIONS.md", manual));
        }
    }

    @Test
    void dashboardFitsOneScreen() throws IOException {
        JsonNode dashboard = new ObjectMapper()
                .readTree(only("ConfigMap").at("/data").get("stator.json").asText());

        assertThat(dashboard.get("panels")).hasSizeGreaterThan(10);
        for (JsonNode panel : dashboard.get("panels")) {
            JsonNode place = panel.get("gridPos");
            assertThat(place.get("x").asInt() + place.get("w").asInt()).isLessThanOrEqualTo(24);
            assertThat(place.get("y").asInt() + place.get("h").asInt()).isLessThanOrEqualTo(21);
            assertThat(panel.at("/targets/0/expr").asText()).contains("stator");
        }
    }

    private static List<JsonNode> alerts(JsonNode rules) {
        return rules.at("/spec/groups/0/rules")
                .valueStream()
                .filter(rule -> rule.has("alert"))
                .toList();
    }

    private static JsonNode only(String kind) throws IOException {
        List<JsonNode> found = monitoring().stream()
                .filter(object -> object.get("kind").asText().equals(kind))
                .toList();
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    /** Returns the objects that the command in the manual adds. */
    private static List<JsonNode> monitoring() throws IOException {
        Map<String, Object> values = new HashMap<>(Map.of("monitoring.labels.release", "prometheus"));
        String command = ManualPage.of("operate/INSTALL.md")
                .text()
                .lines()
                .filter(line -> line.contains("--set monitoring.podMonitor"))
                .map(line -> line.replace(" \\", ""))
                .findFirst()
                .orElseThrow();
        for (String value :
                command.substring(command.indexOf("--set ") + "--set ".length()).split(",", -1)) {
            values.put(value.substring(0, value.indexOf('=')), value.substring(value.indexOf('=') + 1));
        }
        List<JsonNode> without = ChartTest.rendered(Map.of());
        return ChartTest.rendered(values).stream()
                .filter(object -> !without.contains(object))
                .toList();
    }
}
