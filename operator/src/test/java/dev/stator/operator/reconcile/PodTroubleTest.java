package dev.stator.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.plan.model.VolumeHost;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Explanations for pods that do not serve. */
class PodTroubleTest {
    @Test
    void nodeThatEndsAtEachStartIsExplainedByItsLastError() {
        assertThat(trouble("""
                {name: node, ready: false, restartCount: 4, state: {waiting: {reason: CrashLoopBackOff}},
                 lastState: {terminated: {exitCode: 2, reason: Error, message: "\
                 NOTE: Picked up JDK_JAVA_OPTIONS: -Xms48m -Xmx256m\\n\
                 2026-01-01T00:00:00.000Z INFO  NodeMain starts\\n\
                 2026-01-01T00:00:01.000Z ERROR NodeMain the node cannot start\\n\
                 java.io.IOException: no such file\\n\
                 \\tat dev.stator.node.Node.open(Node.java:1)\\n\
                 \\t... 7 more\\n\
                 the node cannot start: the database in /data cannot be opened\\n"}}}
                """)).hasValue("Error: the node cannot start: the database in /data cannot be opened");
    }

    @Test
    void refusedConfigurationIsQuotedWithoutTheBannerOfTheJvm() {
        assertThat(PodTrouble.lastError("""
                NOTE: Picked up JDK_JAVA_OPTIONS: -Xms48m
                environment:
                  STATOR_FACTOR must be 1..7, not '9'
                """)).isEqualTo("environment: STATOR_FACTOR must be 1..7, not '9'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"more", "common frames omitted"}) // as the JDK and Logback end a trace
    void causeOfAnErrorIsTheLastOneOfItsTrace(String end) {
        assertThat(PodTrouble.lastError("""
                2026-01-01T00:00:01.000Z ERROR NodeMain the node ends: it cannot go on safely
                java.lang.IllegalStateException: a write failed
                \tat dev.stator.node.Disk.write(Disk.java:1)
                Caused by: java.io.IOException: Input/output error
                \tat java.base/sun.nio.ch.FileDispatcherImpl.write0(Native Method)
                \t... 3 %s
                """.formatted(end)))
                .isEqualTo("the node ends: it cannot go on safely: Caused by: java.io.IOException: Input/output error");
    }

    @Test
    void nodeThatNeedsMoreMemoryIsReported() {
        assertThat(trouble("""
                {name: node, ready: false, state: {running: {}},
                 lastState: {terminated: {exitCode: 137, reason: OOMKilled, message: "INFO all is well"}}}
                """)).hasValue("OOMKilled: it used more memory than resources.limits.memory");
    }

    @Test
    void missingImageIsNamed() {
        assertThat(trouble("""
                {name: node, ready: false, state: {waiting: {reason: ImagePullBackOff, message: 'image "x" not found'}}}
                """)).hasValue("ImagePullBackOff: image \"x\" not found");
    }

    @Test
    void unreachableNodeIsDistinguishedFromAStartingOne() {
        assertThat(trouble("{name: node, ready: false, started: true, state: {running: {}}}"))
                .hasValueSatisfying(why -> assertThat(why).contains("runs", "port 9090", "NetworkPolicy"));
        assertThat(trouble("{name: node, ready: false, started: false, state: {running: {}}}"))
                .isEmpty();
        assertThat(trouble("{name: node, ready: false, state: {waiting: {reason: ContainerCreating}}}"))
                .isEmpty();
    }

    @Test
    void hostThatIsOffIsNamedWithTheSolution() {
        Pod pod = pod("{name: node, ready: true, started: true, state: {running: {}}}");

        assertThat(PodTrouble.of(pod, Optional.of(host(VolumeHost.State.NOT_READY)), false))
                .hasValueSatisfying(why -> assertThat(why)
                        .contains("host worker-3")
                        .contains("kubectl taint nodes worker-3 "
                                + "node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"));
        assertThat(PodTrouble.of(pod, Optional.of(host(VolumeHost.State.READY)), true))
                .isEmpty();
    }

    @Test
    void failingInitContainerIsNamed() {
        Pod pod = pod("{name: node, ready: false, state: {waiting: {reason: PodInitializing}}}");
        assertThat(PodTrouble.of(pod, Optional.empty(), false)).isEmpty();

        pod.getStatus().setInitContainerStatuses(pod("""
                {name: done, ready: true, state: {terminated: {exitCode: 0}}, lastState: {terminated: {exitCode: 1}}},
                {name: mesh, ready: false, state: {terminated: {exitCode: 1, reason: Error, message: no iptables}}}
                """).getStatus().getContainerStatuses());

        assertThat(PodTrouble.of(pod, Optional.empty(), false))
                .hasValue("its init container mesh fails: Error: no iptables");
    }

    @Test
    void sidecarIsNotTakenForTheNode() {
        String node = "{name: node, ready: true, started: true, state: {running: {}}}";
        String running = "{name: proxy, ready: false, started: true, state: {running: {}}}, ";

        assertThat(trouble("{name: proxy, ready: false, lastState: {terminated: {reason: OOMKilled}}}, " + node))
                .hasValue("its container proxy fails: OOMKilled: it used more memory than its own limit");
        assertThat(trouble(running + node)).hasValue("the node is ready, but its container proxy is not");
        assertThat(trouble(running + "{name: node, ready: false, started: false, state: {running: {}}}"))
                .isEmpty();
    }

    private static VolumeHost host(VolumeHost.State state) {
        return new VolumeHost("worker-3", state);
    }

    private static Optional<String> trouble(String container) {
        return PodTrouble.of(pod(container), Optional.empty(), false);
    }

    private static Pod pod(String container) {
        return Serialization.unmarshal(
                "apiVersion: v1\nkind: Pod\nmetadata: {name: cart-std-0}\nspec: {nodeName: worker-3}\n"
                        + "status: {containerStatuses: ["
                        + container.replace("\n", " ") + "]}",
                Pod.class);
    }
}
