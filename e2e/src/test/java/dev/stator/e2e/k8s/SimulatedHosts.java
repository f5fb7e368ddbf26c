package dev.stator.e2e.k8s;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Hosts in three zones with local disks, whose kubelets KWOK simulates. The addresses of their pods are local to the
 * container of the control plane, where {@link SimulatedNodesProgram} answers at them.
 */
final class SimulatedHosts implements AutoCloseable {
    /** The fields of a pool whose pods run on these hosts. */
    static final String POOL = """
            storage: {size: 10Gi, storageClassName: simulated}, template: {nodeSelector: {type: simulated}, \
            tolerations: [{key: simulated, operator: Exists}]}""";

    private static final int HOSTS = 100;
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final Path STAGES = Path.of("src/test/resources/kwok.yaml");

    private final Machine machine;
    private final KubernetesClient client;
    private final Process kwok;
    private final Set<String> provisioned = ConcurrentHashMap.newKeySet();
    private final Set<String> silent = ConcurrentHashMap.newKeySet();

    SimulatedHosts(Machine machine, KubernetesClient client, Path directory) throws IOException {
        this.machine = machine;
        this.client = client;
        Path kubeConfig = Files.writeString(directory.resolve("kubeconfig"), machine.kubeConfig());
        for (String zone : ZONES) {
            machine.run(List.of("ip", "route", "add", "local", network(zone), "dev", "lo"))
                    .orFail();
        }
        client.resource("""
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: simulated}
                provisioner: stator.dev/simulated
                volumeBindingMode: WaitForFirstConsumer
                """).create();
        IntStream.range(0, HOSTS).forEach(this::add);
        kwok = new ProcessBuilder(
                        "kwok",
                        "--kubeconfig=" + kubeConfig,
                        "--config=" + STAGES,
                        "--manage-nodes-with-label-selector=type=simulated",
                        "--node-lease-duration-seconds=24")
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "kwok.log").toFile())
                .start();
    }

    /** Each zone has 64 networks of 256 addresses. The real host has the first network of the cluster. */
    private static String network(String zone) {
        return "10.42." + firstNetwork(zone) + ".0/18";
    }

    private static int firstNetwork(String zone) {
        return 64 * (1 + ZONES.indexOf(zone));
    }

    void add(int number) {
        String zone = ZONES.get(number % ZONES.size());
        client.resource("""
                apiVersion: v1
                kind: Node
                metadata:
                  name: %1$s
                  labels: {type: simulated, kubernetes.io/hostname: %1$s, topology.kubernetes.io/zone: %2$s}
                spec:
                  podCIDR: 10.42.%3$d.0/24
                  taints: [{key: simulated, effect: NoSchedule}]
                """.formatted(zone + "-" + number, zone, firstNetwork(zone) + number / ZONES.size()))
                .create();
    }

    static String zoneOf(String host) {
        return host.substring(0, host.indexOf('-'));
    }

    /** Makes the volume of a claim, once the scheduler has chosen its host. */
    void provision(PersistentVolumeClaim claim) {
        String host = claim.getMetadata().getAnnotations().get("volume.kubernetes.io/selected-node");
        String uid = claim.getMetadata().getUid();
        if (host != null && !provisioned.contains(uid)) {
            client.resource("""
                    apiVersion: v1
                    kind: PersistentVolume
                    metadata: {name: pvc-%1$s}
                    spec:
                      storageClassName: simulated
                      capacity: {storage: 10Gi}
                      accessModes: [%5$s]
                      local: {path: /disks/%1$s}
                      claimRef: {namespace: %2$s, name: %3$s, uid: %1$s}
                      nodeAffinity:
                        required:
                          nodeSelectorTerms:
                          - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%4$s]}]
                    """.formatted(
                                    uid,
                                    claim.getMetadata().getNamespace(),
                                    claim.getMetadata().getName(),
                                    host,
                                    claim.getSpec().getAccessModes().get(0)))
                    .create();
            provisioned.add(uid);
        }
    }

    void cordon(String zone, boolean isCordoned) {
        machine.run(List.of("kubectl", isCordoned ? "cordon" : "uncordon", "-l", "topology.kubernetes.io/zone=" + zone))
                .orFail();
    }

    /** Drops all packets to the pods of a zone, or ends that. Its kubelets still reach the control plane. */
    void silence(String zone, boolean isSilent) {
        machine.run(List.of("iptables", isSilent ? "-I" : "-D", "INPUT", "-d", network(zone), "-j", "DROP"))
                .orFail();
        if (isSilent) {
            silent.add(zone);
        } else {
            silent.remove(zone);
        }
    }

    boolean isSilent(String host) {
        return silent.contains(zoneOf(host));
    }

    @Override
    public void close() {
        kwok.destroyForcibly().onExit().join();
    }
}
