package dev.stator.e2e.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.marcnuri.helm.Helm;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A real Prometheus in a pod, with the chart's rules. It scrapes as the Prometheus Operator would for the chart's
 * PodMonitor. All its times are divided by {@link #DIVISOR}.
 */
final class Prometheus {
    static final int DIVISOR = 15;

    private static final Path PROGRAM = Path.of("/usr/local/bin/prometheus");
    private static final String API = "/api/v1/namespaces/monitoring/pods/prometheus:9090/proxy/api/v1/";
    private static final String POD_LABEL = "__meta_kubernetes_pod_label_";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern TIME = Pattern.compile("(\\[|offset |\"for\":\")([0-9]+)([mh])");
    private static final String LAG_MAX = "(stator_link_lag_seconds) > ";

    private static final String PAUSE_MAX = "s])) > 0.2\",\"for\":\"";
    private static final String SERVER = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRoleBinding
            metadata: {name: prometheus}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
            subjects: [{kind: ServiceAccount, name: default, namespace: monitoring}]
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: prometheus}
            spec:
              terminationGracePeriodSeconds: 0
              securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
              containers:
              - name: prometheus
                image: %s
                command: [sh, -ec]
                args:
                - |
                  until [ -x /tmp/prometheus ]; do sleep 1; done
                  exec /tmp/prometheus --config.file=/config/config.json --storage.tsdb.path=/tmp/data
                resources: {requests: {cpu: 200m}}
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                volumeMounts: [{name: tmp, mountPath: /tmp}, {name: config, mountPath: /config}]
              volumes: [{name: tmp, emptyDir: {}}, {name: config, configMap: {name: config}}]
            """;

    private final Machine machine;

    private Prometheus(Machine machine) {
        this.machine = machine;
    }

    static Prometheus start(Installation installed) throws IOException {
        String chart = new Helm(Path.of("..", "charts", "stator"))
                .template()
                .withNamespace(Installation.OPERATOR_NAMESPACE)
                .set("monitoring.podMonitor", true)
                .set("monitoring.rules", true)
                .call();
        Machine machine = installed.machine();
        machine.write("config.json", config(spec(chart, "PodMonitor")).toString());
        machine.write("rules.json", divided(spec(chart, "PrometheusRule").toString()));
        Kubectl kubectl = installed.openNamespace("monitoring");
        kubectl.run("create", "configmap", "config", "--from-file=config.json", "--from-file=rules.json");
        kubectl.apply(SERVER.formatted(installed.clientImage()));
        kubectl.copyProgram(PROGRAM, "prometheus", "prometheus");
        Prometheus prometheus = new Prometheus(machine);
        Eventually.inKubernetes("the operator's metrics")
                .ignoreExceptionsInstanceOf(AssertionError.class)
                .until(() -> !prometheus.query("stator_operator_ready == 1").isEmpty());
        return prometheus;
    }

    private static JsonNode spec(String chart, String kind) throws IOException {
        List<JsonNode> objects = new YAMLMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(chart)
                .readAll();
        return objects.stream()
                .filter(object -> object.path("kind").asText().equals(kind))
                .findFirst()
                .orElseThrow()
                .get("spec");
    }

    /**
     * Divides the windows and waits of rules or queries, and the one threshold that is a waiting time. The window for
     * restarts stays longer, since kubelet's back-off is not divided. The wait for pauses gets the two minutes for
     * which a node reports each one, or a single pause would count as many.
     */
    static String divided(String rules) {
        return TIME.matcher(rules)
                .replaceAll(time -> time.group(1)
                        + Integer.parseInt(time.group(2)) * (time.group(3).equals("h") ? 3600 : 60) / DIVISOR + "s")
                .replace(LAG_MAX + 600, LAG_MAX + 600 / DIVISOR)
                .replace("[" + 1800 / DIVISOR + "s]) >= 3", "[600s]) >= 3")
                .replace(PAUSE_MAX + 900 / DIVISOR, PAUSE_MAX + (900 / DIVISOR + 120));
    }

    private static ObjectNode config(JsonNode podMonitor) {
        String interval = 30 / DIVISOR + "s";
        ObjectNode config = JSON.createObjectNode();
        config.putObject("global").put("scrape_interval", interval).put("evaluation_interval", interval);
        config.putArray("rule_files").add("rules.json");
        for (JsonNode endpoint : podMonitor.get("podMetricsEndpoints")) {
            String port = endpoint.get("port").asText();
            ObjectNode job = config.withArrayProperty("scrape_configs")
                    .addObject()
                    .put("job_name", port)
                    .put("metrics_path", endpoint.get("path").asText())
                    .put("honor_labels", endpoint.path("honorLabels").asBoolean());
            job.putArray("kubernetes_sd_configs").addObject().put("role", "pod");
            ArrayNode steps = job.putArray("relabel_configs");
            step(steps, "__meta_kubernetes_pod_phase").put("action", "drop").put("regex", "Failed|Succeeded");
            podMonitor
                    .at("/selector/matchLabels")
                    .forEachEntry((label, value) -> step(steps, POD_LABEL + label.replaceAll("\\W", "_"))
                            .put("action", "keep")
                            .put("regex", value.asText()));
            step(steps, "__meta_kubernetes_pod_container_port_name")
                    .put("action", "keep")
                    .put("regex", port);
            step(steps, "__meta_kubernetes_namespace").put("target_label", "namespace");
            step(steps, "__meta_kubernetes_pod_container_name").put("target_label", "container");
            step(steps, "__meta_kubernetes_pod_name").put("target_label", "pod");
            for (JsonNode own : endpoint.path("relabelings")) {
                step(steps, own.at("/sourceLabels/0").asText()).set("target_label", own.get("targetLabel"));
            }
        }
        return config;
    }

    private static ObjectNode step(ArrayNode steps, String source) {
        ObjectNode step = steps.addObject();
        step.putArray("source_labels").add(source);
        return step;
    }

    /** Returns the current series, each with its {@code metric} and its {@code value}. */
    List<JsonNode> query(String expression) {
        return ask("query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .get("result")
                .valueStream()
                .toList();
    }

    /** Returns the alerts that are pending or firing. */
    List<JsonNode> alerts() {
        return ask("alerts").get("alerts").valueStream().toList();
    }

    private JsonNode ask(String path) {
        try {
            return JSON.readTree(machine.read(API + path).orElseThrow()).get("data");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
