package dev.stator.e2e.k8s;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.stator.e2e.Shell;
import dev.stator.testkit.Eventually;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/** The KeyValueStore {@code cart} of a namespace as its user sees it: the resource, its pods, and a client pod. */
final class KubernetesStore {
    /** A field of a pool's template. Nodes that run for minutes gain nothing from the optimizing compiler. */
    static final String QUICK_START = "patch: {spec: {containers: [{name: node, env: "
            + "[{name: JAVA_TOOL_OPTIONS, value: '" + Shell.QUICK_START + "'}]}]}}";

    /** The fields of a pool whose pods start quickly, and fit on two cores beside the pods of all other tests. */
    static final String SMALL_PODS = "resources: {requests: {cpu: 25m}}, template: {" + QUICK_START + "}";

    static final String ONE_NODE = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart}
            spec:
              partitions: 16
              replication: {factor: 1, readQuorum: 1, writeQuorum: 1}
              nodePools: [{name: std, replicas: 1, %s}]
            """.formatted(SMALL_PODS);

    private static final String LABEL = "app.kubernetes.io/instance=cart";

    /** Identifies a start of a node: it changes when the pod is replaced or its container starts again. */
    record Start(String podUid, int restarts) {
        Start next() {
            return new Start(podUid, restarts + 1);
        }
    }

    private final Kubectl kubectl;
    private final String manifest;
    private final ClientPod client;

    private KubernetesStore(Kubectl kubectl, String manifest, ClientPod client) {
        this.kubectl = kubectl;
        this.manifest = manifest;
        this.client = client;
    }

    /** Applies the manifest and that of a client pod, and waits for neither. */
    static KubernetesStore applied(Kubectl kubectl, String manifest, String clientImage) {
        kubectl.apply(manifest + "\n---\n" + Manual.clientManifest(clientImage));
        return new KubernetesStore(kubectl, manifest, new ClientPod(kubectl));
    }

    /** Applies the manifest in a namespace that has a client pod already. */
    static KubernetesStore withoutClient(Kubectl kubectl, String manifest) {
        kubectl.apply(manifest);
        return new KubernetesStore(kubectl, manifest, new ClientPod(kubectl));
    }

    static KubernetesStore ready(Kubectl kubectl, String manifest, String clientImage) {
        KubernetesStore store = applied(kubectl, manifest, clientImage);
        store.awaitReady();
        return store;
    }

    void apply() {
        kubectl.apply(manifest);
    }

    /** Changes a field of the only node pool, as {@code kubectl edit} does. */
    void editPool(String field, String value) {
        String patch = "[{\"op\": \"add\", \"path\": \"/spec/nodePools/0/" + field + "\", \"value\": " + value + "}]";
        kubectl().run("patch", "kvs/cart", "--type=json", "-p", patch);
    }

    /** Merges fields into the resource's {@code spec}. */
    void patch(String yaml) {
        kubectl.run("patch", "kvs/cart", "--type=merge", "-p", "spec: " + yaml);
    }

    /** Changes an annotation of the pods. Kubelet then updates their Secrets at once, and not within two minutes. */
    void refreshVolumes() {
        kubectl.run("annotate", "pods", "-l", LABEL, "--overwrite", "refreshed=" + System.nanoTime());
    }

    /** Returns {@code kubectl} in the store's namespace. */
    Kubectl kubectl() {
        return kubectl;
    }

    /** Returns the client pod when it runs. */
    ClientPod client() {
        Eventually.inKubernetes("the client pod").until(() -> isReady(ClientPod.NAME));
        return client;
    }

    JsonNode resource() {
        return kubectl.json("kvs/cart");
    }

    JsonNode awaitReady() {
        return awaitCondition("Ready", "status", "True");
    }

    /** Waits until a condition about the newest {@code spec} has this value, and returns the resource of that time. */
    JsonNode awaitCondition(String type, String field, String value) {
        return await(type + " with the " + field + " " + value, resource -> {
            JsonNode condition = condition(resource, type);
            return condition.path(field).asText().equals(value) && isCurrent(condition, resource);
        });
    }

    /**
     * Waits until a condition has this reason and a message with this text, and returns the message. An earlier status
     * may have the same reason and another message.
     */
    String awaitMessage(String type, String reason, String text) {
        JsonNode found = await(type + " with the reason " + reason + " and the text '" + text + "'", resource -> {
            JsonNode condition = condition(resource, type);
            return isCurrent(condition, resource)
                    && condition.path("reason").asText().equals(reason)
                    && condition.path("message").asText().contains(text);
        });
        return condition(found, type).path("message").asText();
    }

    private static boolean isCurrent(JsonNode condition, JsonNode resource) {
        return condition.path("observedGeneration").equals(resource.at("/metadata/generation"));
    }

    /** Asks Kubernetes whether a drain could evict the pod now. The pod stays. */
    boolean mayEvict(String pod) {
        String path = "/api/v1/namespaces/" + kubectl.namespace() + "/pods/" + pod + "/eviction?dryRun=All";
        Output answer = kubectl.attemptWith(
                "create",
                "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"" + pod + "\"}}",
                "--raw",
                path);
        return !answer.err().contains("TooManyRequests") && answer.orFail().contains("Success");
    }

    /** Waits until the Service for clients sends new connections to all pods but this one. */
    void awaitOutOfService(String pod) {
        awaitInService(pods().stream().filter(other -> !other.equals(pod)).toList());
    }

    void awaitAllInService() {
        awaitInService(pods());
    }

    private void awaitInService(List<String> pods) {
        Eventually.inKubernetes("the Service with " + pods).until(this::inService, pods::equals);
    }

    private List<String> inService() {
        return kubectl.list("endpointslice", "kubernetes.io/service-name=cart").stream()
                .flatMap(slice -> slice.path("endpoints").valueStream())
                .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean())
                .map(endpoint -> endpoint.at("/targetRef/name").asText())
                .sorted()
                .toList();
    }

    /** Returns the first version of the resource that is as wanted. */
    JsonNode await(String what, Predicate<JsonNode> isWanted) {
        try {
            return Eventually.inKubernetes(what).until(this::resource, isWanted);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("no " + what + "\n" + kubectl.diagnosis(), e);
        }
    }

    /** Returns the condition of a resource; a missing node if the resource has no such condition. */
    static JsonNode condition(JsonNode resource, String type) {
        for (JsonNode condition : resource.at("/status/conditions")) {
            if (condition.get("type").asText().equals(type)) {
                return condition;
            }
        }
        return MissingNode.getInstance();
    }

    /** Waits for an event of the store with this reason, and with these words in its message. */
    void awaitEvent(String reason, String words) {
        Eventually.inKubernetes("the event " + reason)
                .until(() -> kubectl.events("cart").stream()
                        .anyMatch(event -> event.get("reason").asText().equals(reason)
                                && event.path("message").asText().contains(words)));
    }

    void awaitEvents(String... reasons) {
        List.of(reasons).forEach(reason -> awaitEvent(reason, ""));
    }

    boolean isReady(String pod) {
        return kubectl.jsonIfThere("pod/" + pod)
                .filter(KubernetesStore::isReady)
                .isPresent();
    }

    private static boolean isReady(JsonNode pod) {
        return pod.at("/metadata/deletionTimestamp").isMissingNode()
                && condition(pod, "Ready").path("status").asText().equals("True");
    }

    /** Waits until another pod of this name is ready. */
    void awaitReplacement(String pod, Map<String, Start> before) {
        String old = start(before, pod).podUid();
        Eventually.inKubernetes("the replacement of " + pod)
                .until(() -> kubectl.jsonIfThere("pod/" + pod)
                        .filter(found -> isReady(found)
                                && !found.at("/metadata/uid").asText().equals(old))
                        .isPresent());
    }

    /** Returns the names of the store's pods, sorted. */
    List<String> pods() {
        return List.copyOf(starts().keySet());
    }

    /** Returns the objects of a kind that have the store's label. */
    List<JsonNode> objects(String kind) {
        return kubectl.list(kind, LABEL);
    }

    Start start(String pod) {
        return start(starts(), pod);
    }

    private static Start start(Map<String, Start> starts, String pod) {
        return Objects.requireNonNull(starts.get(pod), pod);
    }

    /** Returns the last start of each pod, by the pod's name. */
    Map<String, Start> starts() {
        Map<String, Start> starts = new TreeMap<>();
        for (JsonNode pod : objects("pod")) {
            int restarts = pod.at("/status/containerStatuses")
                    .valueStream()
                    .mapToInt(container -> container.path("restartCount").asInt())
                    .sum();
            starts.put(
                    pod.at("/metadata/name").asText(),
                    new Start(pod.at("/metadata/uid").asText(), restarts));
        }
        return starts;
    }
}
