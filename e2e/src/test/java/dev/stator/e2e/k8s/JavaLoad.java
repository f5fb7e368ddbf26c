package dev.stator.e2e.k8s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.e2e.Shell;
import dev.stator.testkit.Eventually;
import java.nio.file.Path;
import java.util.List;

/** Runs {@link JavaClientProgram} beside the client pod, in the image of the nodes, which has Java and Netty. */
final class JavaLoad {
    private static final Path ARCHIVE = Path.of("target", "java-load.tar");
    private static final String PACK = "tar cf " + ARCHIVE + " -C target/test-classes dev/stator/e2e/k8s"
            + "/JavaClientProgram.class -C ../../../client/target/classes .";

    private final Kubectl kubectl;

    private JavaLoad(Kubectl kubectl) {
        this.kubectl = kubectl;
    }

    /** Returns when the store has this much data, and the requests have begun. */
    static JavaLoad start(Installation installed, KubernetesStore store, int megabytes) {
        Kubectl kubectl = store.kubectl();
        String image =
                kubectl.json("pod/cart-std-0").at("/spec/containers/0/image").asText();
        String host = kubectl.run("get", "nodes", "-o", "name").contains("node/" + K3sMachines.CONTROL_PLANE + "\n")
                ? "  nodeName: " + K3sMachines.CONTROL_PLANE + "\n" // which no test drains
                : "";
        kubectl.apply(Manual.clientManifest(image)
                .replace("{name: client}", "{name: java}")
                .replace("spec:\n", "spec:\n" + host));
        new Shell(Path.of(".")).run(List.of("sh", "-c", PACK), 60).orFail();
        installed.machine().copy(ARCHIVE);
        kubectl.script("""
                kubectl wait pod/java --for=condition=Ready --timeout=0
                kubectl exec -i java -- sh -c 'mkdir /tmp/classes && tar x -C /tmp/classes' < java-load.tar
                kubectl exec java -- sh -c 'java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
                  -cp "/tmp/classes:/app/libs/*" %s %d >/tmp/log 2>&1 </dev/null &'
                """.formatted(JavaClientProgram.class.getName(), megabytes));
        JavaLoad load = new JavaLoad(kubectl);
        load.await("working");
        return load;
    }

    /** Ends the requests, and checks that none has failed and that every acknowledged key has its value. */
    void stopAndAssertNothingFailed() {
        kubectl.run("exec", "java", "--", "touch", "/tmp/stop");
        List<String> lines = await("ended");
        System.out.println("measured: the Java client has " + lines.getLast());

        assertThat(linesOf(lines, "lost")).isEmpty();
        assertThat(linesOf(lines, "failed")).isEmpty();
    }

    private List<String> await(String word) {
        List<String> lines = Eventually.byKubectl("the line '" + word + "' of the Java client")
                .until(
                        () -> kubectl.run("exec", "java", "--", "cat", "/tmp/log")
                                .lines()
                                .toList(),
                        log -> !linesOf(log, word).isEmpty()
                                || !linesOf(log, "Exception in").isEmpty());
        assertThat(linesOf(lines, word)).as(String.join("\n", lines)).isNotEmpty();
        return lines;
    }

    private static List<String> linesOf(List<String> lines, String word) {
        return lines.stream().filter(line -> line.startsWith(word)).toList();
    }
}
