package dev.stator.e2e.k8s;

import dev.stator.testkit.Eventually;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.k3s.K3sContainer;

/**
 * A Kubernetes of several machines, each in a container. The control plane is cordoned: it runs only DNS, the
 * provisioner of volumes and the clients. The other machines have names such as {@code a1}, whose letter is the zone.
 */
final class K3sMachines implements Machine {
    static final String CONTROL_PLANE = "control";

    private static final String TOKEN = "machines";

    private final Network network;
    private final K3sMachine server;
    private final Map<String, GenericContainer<?>> agents = new TreeMap<>();
    private final List<Path> images = new ArrayList<>();

    private K3sMachines(Network network, K3sMachine server) {
        this.network = network;
        this.server = server;
    }

    static K3sMachines start(String... names) {
        Network network = Network.newNetwork();
        K3sContainer server = new K3sContainer(K3sMachine.image())
                .withNetwork(network)
                .withNetworkAliases(CONTROL_PLANE)
                .withEnv("K3S_TOKEN", TOKEN)
                .withCreateContainerCmdModifier(create -> create.withHostName(CONTROL_PLANE));
        K3sMachines machines = new K3sMachines(network, K3sMachine.start(server));
        try {
            new Kubectl(machines, "kube-system")
                    .script("kubectl rollout status deployment/coredns deployment/local-path-provisioner --timeout=0\n"
                            + "kubectl cordon " + CONTROL_PLANE);
            machines.add(names);
            return machines;
        } catch (RuntimeException | Error e) {
            machines.close();
            throw e;
        }
    }

    /** Starts machines with the images of the others. They take pods when this returns. */
    void add(String... names) {
        for (String name : names) {
            agents.put(name, agent(name));
        }
        List.of(names).parallelStream().map(this::agentOf).forEach(agent -> {
            agent.start();
            K3sMachine.run(agent, K3sMachine.DROP_UNROUTED_PACKETS).orFail();
            images.forEach(image -> K3sMachine.load(agent, image));
        });
    }

    private GenericContainer<?> agent(String name) {
        return new GenericContainer<>(K3sMachine.image())
                .withNetwork(network)
                .withPrivilegedMode(true)
                .withTmpFs(Map.of("/run", "", "/var/run", ""))
                .withEnv(Map.of("K3S_URL", "https://" + CONTROL_PLANE + ":6443", "K3S_TOKEN", TOKEN))
                .withCreateContainerCmdModifier(create -> create.withHostName(name))
                .withCommand("agent", "--node-label=topology.kubernetes.io/zone=" + name.charAt(0))
                .waitingFor(Wait.forLogMessage(".*(Node controller sync successful|Running kube-proxy).*", 1))
                .withStartupTimeout(K3sMachine.START_MAX);
    }

    private GenericContainer<?> agentOf(String name) {
        return Objects.requireNonNull(agents.get(name), name);
    }

    /** Switches a machine off without a warning, and destroys its disks. Its Node stays. */
    void destroy(String name) {
        agentOf(name).stop();
        agents.remove(name);
    }

    /** Runs {@code kubectl drain} as the manual does. */
    Output drain(String name, int seconds) {
        return run(List.of(
                "kubectl",
                "drain",
                name,
                "--ignore-daemonsets",
                "--delete-emptydir-data",
                "--timeout=" + seconds + "s"));
    }

    void drain(String name) {
        drain(name, Eventually.KUBERNETES_GUARD_SECONDS).orFail();
    }

    @Override
    public Output runOn(String host, List<String> command) {
        return K3sMachine.run(agentOf(host), command);
    }

    @Override
    public Output run(List<String> command) {
        return server.run(command);
    }

    @Override
    public Optional<String> read(String path) {
        return server.read(path);
    }

    @Override
    public void write(String name, String text) {
        server.write(name, text);
    }

    @Override
    public void copy(Path file) {
        server.copy(file);
    }

    @Override
    public String kubeConfig() {
        return server.kubeConfig();
    }

    @Override
    public void load(Path image) {
        images.add(image);
        server.load(image);
        agents.values().forEach(agent -> K3sMachine.load(agent, image));
    }

    @Override
    public void close() {
        agents.values().forEach(GenericContainer::stop);
        server.close();
        network.close();
    }
}
