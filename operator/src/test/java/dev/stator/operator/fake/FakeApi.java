package dev.stator.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.operator.api.KeyValueStore;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeListBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.dsl.base.CustomResourceDefinitionContext;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.fabric8.mockwebserver.crud.AttributeSet;
import io.fabric8.mockwebserver.http.Buffer;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The API server of fabric8 in memory, with functions that it lacks and the operator needs: preconditions of deletions,
 * fields that are fixed at creation, patches that remove fields, admission, dry runs, and volumes without a disk, which
 * cannot grow. UIDs count the objects of a name, so that two equal runs end alike.
 */
final class FakeApi extends KubernetesCrudDispatcher {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> FIXED = List.of(
            "/spec/selector", "/spec/serviceName", "/spec/podManagementPolicy", "/spec/volumeClaimTemplates", "/type");

    private static final String EVICTION = "/eviction";
    private static final Pattern REQUIREMENT =
            Pattern.compile("([^ ,=()]+)(?:( in \\(| notin \\(|=)((?<=\\()[^)]*|[^,]*)\\)?)?");
    private static final String ALL_RIGHTS = """
            {"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview",
             "status": {"resourceRules": [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}]}}
            """;

    private static final Set<String> NOT_REVIEWED =
            Set.of("KeyValueStore", "Event", "Node", "PersistentVolume", "StorageClass");

    private Webhook webhook = Webhook.NONE;
    private boolean keepsPods;
    private Predicate<Pod> allowsEviction = pod -> true;
    private long version;
    private final Map<String, Integer> made = new HashMap<>();
    private final Map<String, JsonNode> read = new ConcurrentHashMap<>();
    private final Map<String, HasMetadata> typed = new ConcurrentHashMap<>();
    private final Map<String, Integer> refused = new ConcurrentHashMap<>();

    FakeApi() {
        super(List.of());
        expectCustomResource(new CustomResourceDefinitionContext.Builder()
                .withName("certificates.cert-manager.io")
                .withGroup("cert-manager.io")
                .withVersion("v1")
                .withPlural("certificates")
                .withKind("Certificate")
                .withScope("Namespaced")
                .withStatusSubresource(true)
                .build());
        expectCustomResource(new CustomResourceDefinitionContext.Builder()
                .withName("keyvaluestores.stator.dev")
                .withGroup("stator.dev")
                .withVersion("v1alpha1")
                .withPlural("keyvaluestores")
                .withKind(KeyValueStore.class.getSimpleName())
                .withScope("Namespaced")
                .withStatusSubresource(true)
                .build());
    }

    /** All stored objects. */
    record Snapshot(Map<AttributeSet, String> objects, Map<String, Integer> made, long version) {}

    Snapshot snapshot() {
        return new Snapshot(Collections.unmodifiableMap(new LinkedHashMap<>(map)), Map.copyOf(made), version);
    }

    void restore(Snapshot snapshot) {
        map.clear();
        map.putAll(snapshot.objects());
        made.clear();
        made.putAll(snapshot.made());
        while (version < snapshot.version()) {
            requestResourceVersion();
        }
    }

    @Override
    public long requestResourceVersion() {
        version = super.requestResourceVersion();
        return version;
    }

    /** Changes the creation time of a pod, which is otherwise that of the real clock. */
    void createdAt(String pod, Instant time) {
        map.replaceAll((key, text) -> read(text).path("kind").asText().equals("Pod")
                        && read(text).at("/metadata/name").asText().equals(pod)
                ? text.replace(read(text).at("/metadata/creationTimestamp").asText(), time.toString())
                : text);
    }

    /** Returns whether a test has told the API to refuse requests. */
    boolean refuses() {
        return keepsPods || !refused.isEmpty() || !webhook.equals(Webhook.NONE);
    }

    /** Returns all objects of a kind, without HTTP. Callers must not change them. */
    <T extends HasMetadata> List<T> all(Class<T> kind) {
        String name = HasMetadata.getKind(kind);
        return map.values().stream()
                .filter(text -> read(text).path("kind").asText().equals(name))
                .map(text -> kind.cast(typed.computeIfAbsent(text, unread -> Serialization.unmarshal(unread, kind))))
                .sorted(Comparator.comparing(object -> object.getMetadata().getName()))
                .toList();
    }

    @Override
    public MockResponse handleCreate(RecordedRequest request) {
        return admitted(request, this::create);
    }

    void admitBy(Webhook next) {
        webhook = next;
    }

    private MockResponse admitted(RecordedRequest request, Function<RecordedRequest, MockResponse> then) {
        ObjectNode object = (ObjectNode) json(body(request));
        String kind = object.path("kind").asText();
        boolean isOfControllers = request.getPath().endsWith("/status")
                || request.getMethod().equals("PUT")
                        && Set.of("Pod", "PersistentVolumeClaim").contains(kind);
        if (webhook.equals(Webhook.NONE) || isOfControllers || NOT_REVIEWED.contains(kind)) {
            return then.apply(request);
        }
        return webhook.review(object)
                .map(why -> refusal(why.startsWith("failed") ? 500 : 400, "Refused", why))
                .orElseGet(() -> then.apply(new RecordedRequest(
                        "HTTP/1.1",
                        request.method(),
                        request.getPath(),
                        request.getHeaders(),
                        new Buffer(object.toString().getBytes(StandardCharsets.UTF_8)))));
    }

    private MockResponse create(RecordedRequest request) {
        if (request.getPath().contains("dryRun=")) {
            String name = json(body(request)).at("/metadata/name").asText();
            return handleGet(request.getPath().replaceFirst("\\?.*", "/" + name))
                                    .code()
                            == 200
                    ? refusal(409, "AlreadyExists", name + " already exists")
                    : new MockResponse().setResponseCode(201).setBody(body(request));
        }
        MockResponse response = super.handleCreate(request);
        if (response.code() / 100 != 2) {
            return response;
        }
        String body = Objects.requireNonNull(response.getBody()).readUtf8();
        JsonNode object = json(body);
        String name = object.path("kind").asText().toLowerCase(java.util.Locale.ROOT) + "-"
                + object.at("/metadata/name").asText();
        String uid = name + "-" + made.merge(name, 1, Integer::sum);
        String random = object.at("/metadata/uid").asText();
        map.replaceAll((key, value) -> value.replace(random, uid));
        return new MockResponse().setResponseCode(response.code()).setBody(body.replace(random, uid));
    }

    @Override
    public MockResponse handleUpdate(RecordedRequest request) {
        return admitted(request, this::update);
    }

    private MockResponse update(RecordedRequest request) {
        JsonNode live = live(request);
        JsonNode wanted = json(body(request));
        for (String field : FIXED) {
            if (!live.isMissingNode()
                    && !request.getPath().endsWith("/status")
                    && !(field.equals("/spec/selector")
                            && !live.path("kind").asText().equals("StatefulSet"))
                    && differ(live.at(field), wanted.at(field))) {
                return refusal(422, "Invalid", field + " is immutable");
            }
        }
        return super.handleUpdate(request);
    }

    /**
     * Returns whether a field has changed. A field that one of the versions lacks keeps its value or gets its default.
     */
    private static boolean differ(JsonNode live, JsonNode wanted) {
        return !live.isMissingNode() && !wanted.isMissingNode() && !live.equals(wanted);
    }

    @Override
    public MockResponse handlePatch(RecordedRequest request) {
        JsonNode live = live(request);
        boolean isGrowth = live.path("kind").asText().equals("PersistentVolumeClaim")
                && body(request).contains("spec");
        if (isGrowth && !live.at("/status/phase").asText().equals("Bound")) {
            return refusal(
                    422, "Invalid", "spec is immutable after creation except resources.requests for bound claims");
        }
        MockResponse response = super.handlePatch(request);
        if (isGrowth && response.code() / 100 == 2) {
            ObjectNode patched = (ObjectNode) live(request);
            webhook.review(patched); // may change the size, but refuses no patch
            JsonNode uid = patched.at("/metadata/uid");
            map.replaceAll((key, text) -> read(text).at("/metadata/uid").equals(uid) ? patched.toString() : text);
        }
        return response;
    }

    /** Sends the event again if a watch ends meanwhile, since the watches behind that one have not got it. */
    @Override
    public void processEvent(
            String path,
            AttributeSet query,
            @Nullable AttributeSet old,
            GenericKubernetesResource resource,
            @Nullable String next) {
        String before = old == null ? null : map.get(old);
        while (true) {
            try {
                super.processEvent(path, query, old, resource, next);
                return;
            } catch (RejectedExecutionException e) {
                map.values().remove(next);
                if (old != null && before != null) {
                    map.put(old, before);
                }
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    /** Merges a patch as in RFC 7396: null removes a field. */
    @Override
    public JsonNode merge(JsonNode live, String patch) {
        return merged(live, json(patch));
    }

    private static JsonNode merged(JsonNode live, JsonNode patch) {
        if (!(patch instanceof ObjectNode changes)) {
            return patch;
        }
        ObjectNode merged = live instanceof ObjectNode object ? object.deepCopy() : JSON.createObjectNode();
        changes.properties().forEach(change -> {
            if (change.getValue().isNull()) {
                merged.remove(change.getKey());
            } else {
                merged.set(change.getKey(), merged(merged.path(change.getKey()), change.getValue()));
            }
        });
        return merged;
    }

    /** Answers all later requests with this path prefix with this code; 200 ends that. */
    void answer(String path, int code) {
        refused.put(path, code);
    }

    @Override
    public MockResponse dispatch(RecordedRequest request) {
        for (Map.Entry<String, Integer> refusal : refused.entrySet()) {
            if (refusal.getValue() != 200 && request.getPath().startsWith(refusal.getKey())) {
                return refusal(refusal.getValue(), "Refused", "a test has said so");
            }
        }
        if (request.getPath().endsWith("/selfsubjectrulesreviews")) {
            return new MockResponse().setResponseCode(201).setBody(ALL_RIGHTS);
        }
        if (request.getMethod().equals("POST") && request.getPath().endsWith(EVICTION)) {
            return evict(request);
        }
        if (request.getMethod().equals("DELETE") && !body(request).isEmpty()) {
            JsonNode wanted = json(body(request)).at("/preconditions/resourceVersion");
            if (!wanted.isMissingNode() && !wanted.equals(live(request).at("/metadata/resourceVersion"))) {
                return refusal(409, "Conflict", "the resourceVersion in the precondition does not match");
            }
            if (json(body(request)).path("propagationPolicy").asText().equals("Orphan")) {
                orphan(live(request).at("/metadata/uid"));
            }
        }
        return super.dispatch(request);
    }

    /** Removes an object from the owners of all others. */
    private void orphan(JsonNode uid) {
        map.replaceAll((key, text) -> {
            JsonNode object = read(text).deepCopy();
            boolean isOwned = false;
            for (var owners = object.at("/metadata/ownerReferences").iterator(); owners.hasNext(); ) {
                if (owners.next().path("uid").equals(uid)) {
                    owners.remove();
                    isOwned = true;
                }
            }
            return isOwned ? object.toString() : text;
        });
    }

    private MockResponse evict(RecordedRequest request) {
        String pod = request.getPath().substring(0, request.getPath().length() - EVICTION.length());
        MockResponse found = handleGet(pod);
        if (found.code() != 200) {
            return found;
        }
        String live = Objects.requireNonNull(found.getBody()).readUtf8();
        JsonNode uid = json(live).at("/metadata/uid");
        if (!uid.equals(json(body(request)).at("/deleteOptions/preconditions/uid"))) {
            return refusal(409, "Conflict", "the UID in the precondition does not match");
        }
        if (keepsPods || !allowsEviction.test(Serialization.unmarshal(live, Pod.class))) {
            return refusal(429, "TooManyRequests", "Cannot evict pod as it would violate the pod's disruption budget.");
        }
        handleDelete(pod);
        return new MockResponse().setResponseCode(201).setBody(body(request));
    }

    void judgeEvictions(Predicate<Pod> allows) {
        allowsEviction = allows;
    }

    /** Writes the status of a budget without HTTP, so that this may happen during another request. */
    void writeStatus(PodDisruptionBudget budget) {
        budget.getMetadata().setResourceVersion(String.valueOf(requestResourceVersion()));
        String uid = budget.getMetadata().getUid();
        map.replaceAll((key, text) ->
                read(text).at("/metadata/uid").asText().equals(uid) ? Serialization.asJson(budget) : text);
    }

    /** Sets whether disruption budgets refuse all evictions. */
    void keepPods(boolean keeps) {
        keepsPods = keeps;
    }

    /** Selects only by names and labels, so events of other objects are included. */
    @Override
    public MockResponse handleGet(String path) {
        if (path.startsWith("/api/v1/nodes?")) {
            return hosts(
                    URLDecoder.decode(path.replaceFirst(".*labelSelector=([^&]*).*", "$1"), StandardCharsets.UTF_8));
        }
        return super.handleGet(path.replaceFirst("fieldSelector=involvedObject[^&]*", ""));
    }

    /** Lists hosts by a selector with sets of values, which fabric8's server does not parse. */
    private MockResponse hosts(String selector) {
        List<Node> hosts = new ArrayList<>(all(Node.class));
        REQUIREMENT
                .matcher(selector)
                .results()
                .forEach(rule -> hosts.removeIf(host -> {
                    String value = host.getMetadata().getLabels().get(rule.group(1));
                    if (rule.group(2) == null) {
                        return value == null;
                    }
                    return Arrays.asList(rule.group(3).split(",", -1)).contains(value)
                            == rule.group(2).equals(" notin (");
                }));
        return new MockResponse()
                .setResponseCode(200)
                .setBody(Serialization.asJson(
                        new NodeListBuilder().withItems(hosts).build()));
    }

    /** Returns the body of a request and leaves it readable. */
    private static String body(RecordedRequest request) {
        return new String(request.getBody().getBytes(), StandardCharsets.UTF_8);
    }

    private JsonNode live(RecordedRequest request) {
        MockResponse found = handleGet(request.getPath());
        return found.code() == 200
                ? json(Objects.requireNonNull(found.getBody()).readUtf8())
                : JSON.missingNode();
    }

    private static MockResponse refusal(int code, String reason, String message) {
        return new MockResponse()
                .setResponseCode(code)
                .setBody(Serialization.asJson(new StatusBuilder()
                        .withStatus("Failure")
                        .withCode(code)
                        .withReason(reason)
                        .withMessage(message)
                        .build()));
    }

    /** Returns the parsed text from a cache, since parsing takes most of the time of long tests. */
    private JsonNode read(String text) {
        return read.computeIfAbsent(text, FakeApi::json);
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the objects by kind and name, in order. */
    Map<String, JsonNode> byName() {
        Map<String, JsonNode> byName = new TreeMap<>();
        for (String text : map.values()) {
            JsonNode object = read(text);
            byName.put(
                    object.path("kind").asText() + "/"
                            + object.at("/metadata/name").asText(),
                    object);
        }
        return byName;
    }
}
