package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs the queries of the chart's dashboard for the store {@code cart} of one namespace. */
record Dashboard(JsonNode panels, Prometheus prometheus, String namespace) {
    static Dashboard of(Prometheus prometheus, String namespace) throws IOException {
        Path file = Path.of("..", "charts", "stator", "monitoring", "dashboard.json");
        return new Dashboard(new ObjectMapper().readTree(file.toFile()).get("panels"), prometheus, namespace);
    }

    /** Returns the word that the first panel shows. */
    String health() {
        JsonNode words = panel("Health").at("/fieldConfig/defaults/mappings/0/options");
        return words.path(String.valueOf((int) value("Health"))).path("text").asText();
    }

    /** Returns the rows of a table, each with its labels. */
    String table(String title) {
        return series(panel(title).at("/targets/0")).stream()
                .map(row -> row.get("metric"))
                .toList()
                .toString();
    }

    /** Returns the sum of the series of a panel's first query. */
    double value(String title) {
        List<JsonNode> series = series(panel(title).at("/targets/0"));
        assertThat(series).as(title).isNotEmpty();
        return series.stream()
                .mapToDouble(one -> Double.parseDouble(one.at("/value/1").asText()))
                .sum();
    }

    void assertNoQueryIsEmpty() {
        for (JsonNode panel : panels) {
            panel.get("targets")
                    .forEach(target ->
                            assertThat(series(target)).as(target.toString()).isNotEmpty());
        }
    }

    private JsonNode panel(String title) {
        return panels.valueStream()
                .filter(panel -> panel.get("title").asText().equals(title))
                .findFirst()
                .orElseThrow();
    }

    private List<JsonNode> series(JsonNode target) {
        return prometheus.query(Prometheus.divided(target.get("expr")
                .asText()
                .replace("$namespace", namespace)
                .replace("$store", "cart")
                .replace("$__rate_interval", "2m")));
    }
}
