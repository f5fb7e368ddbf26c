package dev.stator.operator.fake;

import com.fasterxml.jackson.databind.JsonNode;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.Manifest;
import dev.stator.operator.dependent.StoreApi;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes cluster with one namespace {@code shop}. {@link #settle} lets all parts except the operator do their
 * work.
 */
public final class FakeCluster implements AutoCloseable {
    public static final String NAMESPACE = "shop";

    /** A store of three nodes with the smallest number of partitions. */
    public static final String CART = """
            apiVersion: stator.dev/v1alpha1
            kind: KeyValueStore
            metadata: {name: cart, namespace: shop}
            spec:
              partitions: 16
              nodePools:
              - {name: std, replicas: 3}
            """;

    private static final Logger SERVER_LOG = Logger.getLogger(MockWebServer.class.getName());
    private static final int HOSTS = 6;

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** All clients share it, since Jackson takes long to analyse the classes of Kubernetes. */
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    /** The state that each manifest leads to in a new cluster. Most tests begin with one of a few manifests. */
    private static final Map<String, Moment> FIRST_STATES = new ConcurrentHashMap<>();

    private final FakeApi api = new FakeApi();
    private final FakeNodes nodes = new FakeNodes();
    private final @Nullable KubernetesMockServer server;
    private final KubernetesClient client;
    private final KubernetesClient operatorsClient;
    private final List<KubernetesClient> otherClients = new ArrayList<>();
    private @Nullable FakeOperator acting;
    private final Controllers controllers;
    private final FakeHosts hosts;
    private Consumer<String> beforeEviction = pod -> {};
    private final FakeApi.Snapshot withoutStores;
    private boolean areNodesScripted;
    private Instant now = START;

    /** Creates a cluster whose API supports no watches, and so needs no socket. */
    public FakeCluster() {
        this(false);
    }

    /**
     * Returns a cluster for tests that run the operator's framework. The test itself should poll, since the server can
     * block for a minute if a watch closes while it sends an event.
     */
    public static FakeCluster withWatches() {
        return new FakeCluster(true);
    }

    private FakeCluster(boolean hasWatches) {
        if (hasWatches) {
            SERVER_LOG.setLevel(Level.WARNING); // otherwise the server logs every request
            server = new KubernetesMockServer(new Context(), new MockWebServer(), new HashMap<>(), api, false);
            server.init();
        } else {
            server = null;
        }
        client = client(new Interceptor() {});
        operatorsClient = client(new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                Objects.requireNonNull(acting).before(request);
            }
        });
        hosts = new FakeHosts(api, client);
        Budgets budgets = new Budgets(api, api::writeStatus);
        controllers = new Controllers(api, client, nodes, hosts, budgets);
        api.judgeEvictions(pod -> {
            boolean isAllowed = budgets.allowEviction(pod);
            if (isAllowed) {
                beforeEviction.accept(pod.getMetadata().getName());
            }
            return isAllowed;
        });
        client.resource(new StorageClassBuilder()
                        .withNewMetadata()
                        .withName("standard")
                        .endMetadata()
                        .withProvisioner("test")
                        .withAllowVolumeExpansion(true)
                        .build())
                .create();
        for (int number = 0; number < HOSTS; number++) {
            host(number);
        }
        withoutStores = api.snapshot();
    }

    private void host(int number) {
        client.resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName("host-" + number)
                        .addToLabels("topology.kubernetes.io/zone", "zone-" + number)
                        .endMetadata()
                        .build())
                .create();
    }

    /** Returns the client that all operators share, since a new client takes long to start. */
    KubernetesClient operatorsClient() {
        return operatorsClient;
    }

    /** Attributes requests to this operator while the action runs. One operator may act while another is suspended. */
    <T> T acting(FakeOperator operator, Supplier<T> act) {
        FakeOperator before = acting;
        acting = operator;
        try {
            return act.get();
        } finally {
            acting = before;
        }
    }

    private KubernetesClient client(Interceptor interceptor) {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl(server == null ? "http://127.0.0.1/" : server.url("/"))
                        .withNamespace(NAMESPACE)
                        .withRequestRetryBackoffLimit(0)
                        .withWatchReconnectInterval(50)
                        .build())
                .withKubernetesSerialization(SERIALIZATION)
                .withHttpClientFactory(new DirectHttpClient.Factory(api, server != null))
                .withHttpClientBuilderConsumer(builder -> builder.addOrReplaceInterceptor("test", interceptor))
                .build();
    }

    /** Lets the API answer all later requests with this path prefix with this code; 200 ends that. */
    public void answer(String path, int code) {
        api.answer(path, code);
    }

    /** Replaces the admission webhook. */
    public void admitBy(Webhook webhook) {
        api.admitBy(webhook);
    }

    /** Lets no volume grow, so that a larger size needs a new StatefulSet. */
    public void forbidGrowth() {
        client.storage()
                .v1()
                .storageClasses()
                .withName("standard")
                .edit(standard ->
                        standard.edit().withAllowVolumeExpansion(false).build());
    }

    /** Returns the writes of one pass of a new operator, as methods and paths. */
    public List<String> writesOfAPass() {
        List<String> writes = new ArrayList<>();
        operator((operator, request, write) ->
                        writes.add(request.method() + " " + request.uri().getPath()))
                .reconcile(store());
        return writes;
    }

    /** Returns the API that users see, in the cluster's namespace. */
    public KubernetesClient api() {
        return client;
    }

    /** Returns another client, which runs a task before it gets each answer. The cluster closes it. */
    public KubernetesClient api(Consumer<HttpResponse<?>> beforeAnswer) {
        KubernetesClient other = client(new Interceptor() {
            @Override
            public void after(
                    HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> body) {
                beforeAnswer.accept(response);
            }
        });
        otherClients.add(other);
        return other;
    }

    public FakeNodes nodes() {
        areNodesScripted = true;
        return nodes;
    }

    public FakeHosts hosts() {
        return hosts;
    }

    /** Runs a task before each eviction that the budget allows, with the name of the pod. */
    public void beforeEviction(Consumer<String> task) {
        beforeEviction = task;
    }

    /** Evicts a pod as a drain does, and returns whether it is gone. */
    public boolean evict(String pod) {
        return all(Pod.class).stream()
                .filter(found -> found.getMetadata().getName().equals(pod))
                .allMatch(new StoreApi(client, store())::evict);
    }

    /** Returns the pods that could be evicted first. */
    public List<String> evictable() {
        Budgets dryRun = new Budgets(api, budget -> {});
        return all(Pod.class).stream()
                .filter(dryRun::allowEviction)
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    /** Returns the pods to which a Service sends connections. */
    public List<String> inService(String service) {
        Map<String, String> selector =
                client.services().withName(service).get().getSpec().getSelector();
        return all(Pod.class).stream()
                .filter(pod ->
                        isReady(pod) && pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()))
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    /** Gives a node an empty disk, as "Replace a disk" of the manual does. */
    public void replaceDisk(String node) {
        client.persistentVolumeClaims().withName("data-" + node).delete();
        client.pods().withName(node).delete();
    }

    /** Returns all objects of a kind quickly. Callers must not change them. */
    public <T extends HasMetadata> List<T> all(Class<T> kind) {
        return api.all(kind);
    }

    public static boolean isReady(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True"));
    }

    /** Applies a manifest as {@code kubectl apply} does. */
    public void apply(String manifest) {
        KeyValueStore wanted = ((Manifest.Loaded) Manifest.load(manifest)).store();
        KeyValueStore live = client.resource(wanted).get();
        if (live == null) {
            client.resource(wanted).create();
        } else {
            live.setSpec(wanted.getSpec());
            client.resource(live).update();
        }
    }

    /** Applies a manifest, and lets operator and cluster work until nothing changes. */
    public void applyAndRest(String manifest) {
        boolean isNew = !areNodesScripted
                && !api.refuses()
                && now.equals(START)
                && api.snapshot().equals(withoutStores);
        Moment known = isNew ? FIRST_STATES.get(manifest) : null;
        if (known != null) {
            backTo(known);
            return;
        }
        apply(manifest);
        rest();
        if (isNew) {
            FIRST_STATES.put(manifest, moment());
        }
    }

    /** Deletes the store, with its objects, as {@code kubectl delete kvs cart} does. */
    public void delete() {
        KeyValueStore store = store();
        client.resource(store).delete();
        operator().reconcile(store);
        settle();
    }

    /** Deletes the store as {@code kubectl delete kvs cart --cascade=orphan} does. */
    public void orphan() {
        controllers.forget(store());
        client.resource(store()).delete();
        settle();
    }

    /** Sets an annotation as {@code kubectl annotate kvs cart} does. */
    public void annotate(String name, String value) {
        client.resource(store()).edit(store -> {
            Map<String, String> annotations = new HashMap<>();
            if (store.getMetadata().getAnnotations() != null) {
                annotations.putAll(store.getMetadata().getAnnotations());
            }
            annotations.put(name, value);
            store.getMetadata().setAnnotations(annotations);
            return store;
        });
    }

    /** Returns an operator without faults. */
    public FakeOperator operator() {
        return operator((operator, request, write) -> {});
    }

    /** @param beforeWrite called before each write */
    public FakeOperator operator(FakeOperator.BeforeWrite beforeWrite) {
        return new FakeOperator(this, Clock.fixed(now, ZoneOffset.UTC), beforeWrite, "stator-node:1", Optional.empty());
    }

    /** Returns an operator whose clock follows {@link #pass}. */
    public FakeOperator operatorThatSeesTimePass() {
        InstantSource time = () -> now;
        return new FakeOperator(
                this,
                time.withZone(ZoneOffset.UTC),
                (operator, request, write) -> {},
                "stator-node:1",
                Optional.empty());
    }

    /** Returns an operator of a version with this image for the nodes. */
    public FakeOperator operatorOf(String nodeImage) {
        return new FakeOperator(
                this, Clock.fixed(now, ZoneOffset.UTC), (operator, request, write) -> {}, nodeImage, Optional.empty());
    }

    /** Returns an operator in this namespace, beside others. */
    public FakeOperator operatorIn(String namespace, String nodeImage) {
        return new FakeOperator(
                this,
                Clock.fixed(now, ZoneOffset.UTC),
                (operator, request, write) -> {},
                nodeImage,
                Optional.of(namespace));
    }

    /** Sets whether disruption budgets refuse all evictions. */
    public void keepPods(boolean keeps) {
        api.keepPods(keeps);
    }

    /** Dates the creation of a pod to {@link #now}. Other pods count as old. */
    public void isNew(String pod) {
        api.createdAt(pod, now);
    }

    public Instant now() {
        return now;
    }

    public void pass(Duration time) {
        now = now.plus(time);
    }

    public KeyValueStore store() {
        return Objects.requireNonNull(client.resources(KeyValueStore.class)
                .inNamespace(NAMESPACE)
                .withName("cart")
                .get());
    }

    public KeyValueStoreStatus status() {
        return Objects.requireNonNull(store().getStatus(), "status");
    }

    /** Returns the epoch in the status. */
    public Long epoch() {
        return Objects.requireNonNull(Objects.requireNonNull(status().ring()).epoch());
    }

    /** Returns a condition of the store as {@code status reason}. */
    public String condition(String type) {
        return status().conditions().stream()
                .filter(condition -> condition.getType().equals(type))
                .map(condition -> condition.getStatus() + " " + condition.getReason())
                .findFirst()
                .orElse("none");
    }

    public String message(String type) {
        return status().conditions().stream()
                .filter(condition -> condition.getType().equals(type))
                .map(Condition::getMessage)
                .findFirst()
                .orElse("none");
    }

    /** Returns all events so far as {@code type reason}. */
    public List<String> events() {
        return client.v1().events().inNamespace(NAMESPACE).list().getItems().stream()
                .map(event -> event.getType() + " " + event.getReason())
                .toList();
    }

    /** Returns the containers in the template of a StatefulSet. */
    public List<Container> containers(String statefulSet) {
        return client.apps()
                .statefulSets()
                .withName(statefulSet)
                .get()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers();
    }

    /** Returns the names of all pods. */
    public List<String> pods() {
        return client.pods().list().getItems().stream()
                .map(pod -> pod.getMetadata().getName())
                .sorted()
                .toList();
    }

    /** Returns the UIDs of all pods. A UID ends with the number of pods that had the name so far. */
    public List<String> lives() {
        return client.pods().list().getItems().stream()
                .map(pod -> pod.getMetadata().getUid())
                .sorted()
                .toList();
    }

    /** Lets controllers, kubelets and nodes work until they have nothing to do. */
    public void settle() {
        Map<String, JsonNode> before;
        do {
            before = api.byName();
            controllers.work();
            nodes.gossip();
        } while (!api.byName().equals(before));
    }

    /** Lets an operator and the cluster take turns, so that a change is under way. */
    public void work(int passes) {
        FakeOperator operator = operator();
        for (int pass = 0; pass < passes; pass++) {
            operator.reconcile(store());
            settle();
        }
    }

    /** Lets an operator and the cluster work until nothing changes. */
    public void rest() {
        rest(operator());
    }

    public void rest(FakeOperator operator) {
        rest(operator, living -> living);
    }

    /** @param next chooses the operator that continues after one that could not finish */
    public void rest(FakeOperator operator, UnaryOperator<FakeOperator> next) {
        new Work(this, operator, next).untilRest();
    }

    Map<String, JsonNode> objects() {
        return api.byName();
    }

    /** The state of the whole cluster, which a test can restore. */
    public record Moment(FakeApi.Snapshot api, Map<String, Object> nodes, Instant now) {}

    public Moment moment() {
        return new Moment(api.snapshot(), nodes.snapshot(), now);
    }

    public void backTo(Moment moment) {
        api.restore(moment.api());
        nodes.restore(moment.nodes());
        now = moment.now();
    }

    @Override
    public void close() {
        client.close();
        operatorsClient.close();
        otherClients.forEach(KubernetesClient::close);
        if (server == null) {
            return;
        }
        try {
            server.destroy();
        } catch (RejectedExecutionException e) {
            // The server has ended before it could wait for its own end.
        } catch (IllegalStateException e) {
            // A watch of the operator closed while the server sent an event. The server then closes a minute later.
            if (!(e.getCause() instanceof TimeoutException)) {
                throw e;
            }
        }
    }
}
