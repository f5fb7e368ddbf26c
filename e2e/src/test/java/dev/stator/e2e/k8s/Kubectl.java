package dev.stator.e2e.k8s;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.testkit.Eventually;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** {@code kubectl} in one namespace. Objects that tests only read come directly from the API server. */
final class Kubectl {
    /** The option that guards a command against a hang. */
    static final String TIMEOUT = "--timeout=" + Eventually.KUBERNETES_GUARD_SECONDS + "s";

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The path of each kind that tests read. */
    private static final Map<String, String> PATHS = Map.ofEntries(
            Map.entry("configmap", "/api/v1/namespaces/%s/configmaps"),
            Map.entry("cronjob", "/apis/batch/v1/namespaces/%s/cronjobs"),
            Map.entry("endpointslice", "/apis/discovery.k8s.io/v1/namespaces/%s/endpointslices"),
            Map.entry("event", "/api/v1/namespaces/%s/events"),
            Map.entry("job", "/apis/batch/v1/namespaces/%s/jobs"),
            Map.entry("kvs", "/apis/stator.dev/v1alpha1/namespaces/%s/keyvaluestores"),
            Map.entry("lease", "/apis/coordination.k8s.io/v1/namespaces/%s/leases"),
            Map.entry("pod", "/api/v1/namespaces/%s/pods"),
            Map.entry("poddisruptionbudget", "/apis/policy/v1/namespaces/%s/poddisruptionbudgets"),
            Map.entry("pvc", "/api/v1/namespaces/%s/persistentvolumeclaims"),
            Map.entry("secret", "/api/v1/namespaces/%s/secrets"),
            Map.entry("service", "/api/v1/namespaces/%s/services"),
            Map.entry("serviceaccount", "/api/v1/namespaces/%s/serviceaccounts"),
            Map.entry("statefulset", "/apis/apps/v1/namespaces/%s/statefulsets"));

    private final Machine machine;
    private final String namespace;
    private final AtomicInteger files = new AtomicInteger();

    Kubectl(Machine machine, String namespace) {
        this.machine = machine;
        this.namespace = namespace;
    }

    String namespace() {
        return namespace;
    }

    /** @return the output; fails the test if the command failed */
    String run(String... arguments) {
        return attempt(arguments).orFail();
    }

    Output attempt(String... arguments) {
        List<String> command = new ArrayList<>(List.of("kubectl", "-n", namespace));
        command.addAll(List.of(arguments));
        return machine.run(command);
    }

    /**
     * Runs a shell script whose {@code kubectl} is in this namespace; fails the test if a command fails. The guard of
     * the tests replaces each timeout.
     */
    String script(String script) {
        String function = "kubectl() { command kubectl -n " + namespace + " \"$@\"; }\n";
        return machine.run(List.of("sh", "-ec", function + script.replaceAll("--timeout=\\w+", TIMEOUT)))
                .orFail();
    }

    /** Copies a program into {@code /tmp} of a container. It becomes executable when it is complete. */
    void copyProgram(Path program, String pod, String container) {
        machine.copy(program);
        script("""
                kubectl wait pod/%2$s --for=condition=Ready --timeout=0
                kubectl exec -i %2$s -c %3$s -- sh -c 'cat > /tmp/%1$s && chmod +x /tmp/%1$s' < %1$s
                rm %1$s
                """.formatted(program.getFileName(), pod, container));
    }

    String apply(String yaml) {
        return attemptWith("apply", yaml).orFail();
    }

    /** @param verb a verb such as create, replace or apply, with {@code yaml} as its manifest */
    Output attemptWith(String verb, String yaml, String... options) {
        String file = namespace + "-" + files.incrementAndGet() + ".yaml";
        machine.write(file, yaml);
        List<String> arguments = new ArrayList<>(List.of(verb, "-f", file));
        arguments.addAll(List.of(options));
        return attempt(arguments.toArray(new String[0]));
    }

    /** @param object a kind and a name, such as {@code pod/cart-std-0} */
    JsonNode json(String object) {
        return jsonIfThere(object).orElseThrow(() -> new AssertionError("no " + object + " in " + namespace));
    }

    Optional<JsonNode> jsonIfThere(String object) {
        int slash = object.indexOf('/');
        return machine.read(path(object.substring(0, slash)) + object.substring(slash))
                .map(Kubectl::parse);
    }

    JsonNode awaitObject(String object) {
        return Eventually.inKubernetes(object)
                .until(() -> jsonIfThere(object), Optional::isPresent)
                .orElseThrow();
    }

    List<JsonNode> list(String kind, String labelSelector) {
        return items(kind, "labelSelector", labelSelector);
    }

    /** Returns the page {@code /status} of the node in a pod. */
    JsonNode nodeStatus(String pod) {
        return json("pod/" + pod + ":9090/proxy/status");
    }

    /** Returns the events of a KeyValueStore. */
    List<JsonNode> events(String store) {
        return items("event", "fieldSelector", "involvedObject.kind=KeyValueStore,involvedObject.name=" + store);
    }

    /** Describes the namespace for the message of a failed test. */
    String diagnosis() {
        return attempt("describe", "kvs,jobs").out()
                + attempt("get", "all,pvc,events").out()
                + attempt("-n", Installation.OPERATOR_NAMESPACE, "logs", "deployment/stator-operator")
                        .out();
    }

    private List<JsonNode> items(String kind, String parameter, String selector) {
        String query = "?" + parameter + "=" + URLEncoder.encode(selector, StandardCharsets.UTF_8);
        return parse(machine.read(path(kind) + query).orElseThrow())
                .get("items")
                .valueStream()
                .toList();
    }

    private String path(String kind) {
        return Objects.requireNonNull(PATHS.get(kind), kind).formatted(namespace);
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new AssertionError(json, e);
        }
    }
}
