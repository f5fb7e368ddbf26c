package dev.stator.e2e.k8s;

import dev.stator.operator.desired.Names;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Runs a node of {@link SimulatedNodesProgram} for each started pod of the store {@code cart}, and does the work of the
 * readiness probe. The disk ID of a node is the UID of its claim.
 */
final class SimulatedPods implements AutoCloseable {
    private static final String STORE_LABEL = "app.kubernetes.io/instance";
    private static final String PROGRAM = """
            apiVersion: v1
            kind: Pod
            metadata: {name: simulated-nodes}
            spec:
              hostNetwork: true
              terminationGracePeriodSeconds: 0
              containers:
              - name: nodes
                image: %s
                resources: {requests: {cpu: 500m}}
                command: [java, -Xmx1g, -XX:+UseSerialGC,
                  -cp, "/program/nodes.jar:/app/resources:/app/classes:/app/classpath/*:/app/libs/*", %s, "%s"]
                volumeMounts: [{name: program, mountPath: /program}, {name: tls, mountPath: /tls}]
              volumes:
              - {name: program, configMap: {name: simulated-nodes}}
              - {name: tls, secret: {secretName: cart-internode}}
            """;

    private final KubernetesClient client;
    private final SimulatedHosts hosts;
    private final String namespace;
    private final SharedIndexInformer<Pod> pods;
    private final SharedIndexInformer<PersistentVolumeClaim> claims;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final Set<String> failed = ConcurrentHashMap.newKeySet();
    private volatile long pagesServed;

    /** The operator must have made the StatefulSet. */
    SimulatedPods(KubernetesClient client, SimulatedHosts hosts, String namespace) throws IOException {
        this.client = client;
        this.hosts = hosts;
        this.namespace = namespace;
        startProgram();
        pods = client.pods()
                .inNamespace(namespace)
                .withLabel(STORE_LABEL, "cart")
                .inform();
        claims = client.persistentVolumeClaims().inNamespace(namespace).inform();
        repeat(() -> claims.getStore().list().forEach(hosts::provision));
        repeat(this::probe);
    }

    private void startProgram() throws IOException {
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        Path root = Path.of("target", "test-classes");
        try (ZipOutputStream zip = new ZipOutputStream(jar);
                var files = Files.newDirectoryStream(root.resolve("dev/stator/e2e/k8s"), "SimulatedNodesProgram*")) {
            for (Path file : files) {
                zip.putNextEntry(new ZipEntry(root.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("simulated-nodes")
                        .endMetadata()
                        .withBinaryData(Map.of("nodes.jar", Base64.getEncoder().encodeToString(jar.toByteArray())))
                        .build())
                .inNamespace(namespace)
                .create();
        StatefulSet set = client.apps()
                .statefulSets()
                .inNamespace(namespace)
                .withName("cart-std")
                .require();
        String image =
                set.getSpec().getTemplate().getSpec().getContainers().get(0).getImage();
        String clusterId = set.getSpec().getTemplate().getMetadata().getLabels().get(Names.CLUSTER_ID);
        client.resource(PROGRAM.formatted(image, SimulatedNodesProgram.class.getName(), clusterId))
                .inNamespace(namespace)
                .create();
    }

    private void repeat(Runnable task) {
        var _ = threads.scheduleWithFixedDelay(
                () -> {
                    try {
                        task.run();
                    } catch (KubernetesClientException e) {
                        System.out.println("the simulation repeats a step: " + e.getMessage());
                    }
                },
                0,
                1,
                TimeUnit.SECONDS);
    }

    private void probe() {
        List<Pod> started =
                all().stream().filter(pod -> pod.getStatus().getPodIP() != null).toList();
        String running = started.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && !failed.contains(name(pod)))
                .map(this::line)
                .collect(Collectors.joining());
        List<String> answer = post("", running).lines().toList();
        pagesServed = Long.parseLong(answer.get(0));
        Set<String> ready = Set.copyOf(answer);
        started.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .filter(pod -> isReady(pod) != ready.contains(name(pod)))
                .forEach(pod -> markReady(pod, !isReady(pod)));
    }

    private String post(String page, String body) {
        String path = "/api/v1/namespaces/%s/pods/simulated-nodes:%d/proxy/%s";
        return client.raw(path.formatted(namespace, SimulatedNodesProgram.PORT, page), "POST", body);
    }

    private String line(Pod pod) {
        PersistentVolumeClaim claim = claims.getStore().getByKey(namespace + "/data-" + name(pod));
        return claim == null
                ? ""
                : "%s %s %s %b\n"
                        .formatted(
                                name(pod),
                                pod.getStatus().getPodIP(),
                                claim.getMetadata().getUid().replace("-", ""),
                                !hosts.isSilent(pod.getSpec().getNodeName()));
    }

    private void markReady(Pod pod, boolean isReady) {
        String patch = """
                {"metadata": {"uid": "%s"},
                 "status": {"conditions": [{"type": "Ready", "status": "%s", "lastTransitionTime": "%s"}]}}
                """.formatted(
                        pod.getMetadata().getUid(),
                        isReady ? "True" : "False",
                        Instant.now().truncatedTo(ChronoUnit.SECONDS));
        client.resource(pod).subresource("status").patch(PatchContext.of(PatchType.STRATEGIC_MERGE), patch);
    }

    static String name(Pod pod) {
        return pod.getMetadata().getName();
    }

    static boolean isReady(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> condition.getType().equals("Ready")
                                && condition.getStatus().equals("True"));
    }

    List<Pod> all() {
        return pods.getStore().list();
    }

    SharedIndexInformer<Pod> informer() {
        return pods;
    }

    /** Stops the node of this name, also in later pods, until {@link #recover}. */
    void fail(String node) {
        failed.add(node);
    }

    void recover(String node) {
        failed.remove(node);
    }

    /** While copies are held, no move gets beyond its first phase. */
    void holdCopies(boolean holds) {
        post("hold", Boolean.toString(holds));
    }

    /** Returns how many status pages all nodes have served; about a second old. */
    long pagesServed() {
        return pagesServed;
    }

    @Override
    public void close() {
        threads.shutdownNow();
        pods.close();
        claims.close();
    }
}
