package dev.stator.e2e.k8s;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.ExecConfig;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.k3s.K3sContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * A Kubernetes of one node in a container, which is removed after the tests. {@code STATOR_K3S_IMAGE} replaces the
 * public image.
 */
final class K3sMachine implements Machine {
    private static final String PUBLIC_IMAGE = "rancher/k3s:v1.36.3-k3s1";
    private static final String DIRECTORY = "/tmp/";
    static final Duration START_MAX = Duration.ofMinutes(5);

    /** Packets for a Service without endpoints would otherwise leave the cluster once a NetworkPolicy exists. */
    static final List<String> DROP_UNROUTED_PACKETS =
            List.of("iptables", "-t", "mangle", "-A", "POSTROUTING", "-d", "10.43.0.0/16", "-j", "DROP");

    /** Gives DNS and the provisioner of volumes a share of the processors, and prints a token for {@link ApiServer}. */
    private static final String SET_UP = """
            kubectl -n kube-system apply -f requests.yaml >&2
            kubectl -n kube-system delete pods --all --wait=false >&2
            kubectl -n default create serviceaccount tests >&2
            kubectl create clusterrolebinding tests --clusterrole=cluster-admin --serviceaccount=default:tests >&2
            kubectl -n default create token tests --duration=24h
            """;

    private final K3sContainer container;
    private final ApiServer api;

    private K3sMachine(K3sContainer container) {
        this.container = container;
        run(DROP_UNROUTED_PACKETS).orFail();
        write("requests.yaml", Installation.DEFAULT_REQUESTS);
        String token = run(List.of("sh", "-ec", SET_UP)).orFail().strip();
        this.api = new ApiServer(container.getKubeConfigYaml(), token);
    }

    static DockerImageName image() {
        String image = Optional.ofNullable(System.getenv("STATOR_K3S_IMAGE")).orElse(PUBLIC_IMAGE);
        return DockerImageName.parse(image).asCompatibleSubstituteFor("rancher/k3s");
    }

    static K3sMachine start() {
        return start(new K3sContainer(image()));
    }

    static K3sMachine start(K3sContainer container) {
        container.withStartupAttempts(2); // a K3s sometimes hangs at its start, and a second one starts within seconds
        container.withStartupTimeout(START_MAX);
        try {
            container.start();
            return new K3sMachine(container);
        } catch (RuntimeException | Error e) {
            container.stop();
            throw e;
        }
    }

    @Override
    public Optional<String> read(String path) {
        return api.read(path);
    }

    @Override
    public Output run(List<String> command) {
        return run(container, command);
    }

    @Override
    public Output runOn(String host, List<String> command) {
        return run(command);
    }

    static Output run(GenericContainer<?> container, List<String> command) {
        try {
            ExecResult result = container.execInContainer(ExecConfig.builder()
                    .workDir(DIRECTORY)
                    .command(command.toArray(new String[0]))
                    .build());
            return new Output(result.getExitCode(), result.getStdout(), result.getStderr());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    @Override
    public void write(String name, String text) {
        container.copyFileToContainer(Transferable.of(text), DIRECTORY + name);
    }

    @Override
    public void copy(Path file) {
        container.copyFileToContainer(MountableFile.forHostPath(file), DIRECTORY + file.getFileName());
    }

    @Override
    public String kubeConfig() {
        return container.getKubeConfigYaml();
    }

    @Override
    public void load(Path image) {
        load(container, image);
    }

    static void load(GenericContainer<?> container, Path image) {
        String file = DIRECTORY + image.getFileName();
        container.copyFileToContainer(MountableFile.forHostPath(image), file);
        run(container, List.of("ctr", "-n", "k8s.io", "images", "import", file)).orFail();
        run(container, List.of("rm", file)).orFail();
    }

    @Override
    public void close() {
        container.stop();
    }
}
