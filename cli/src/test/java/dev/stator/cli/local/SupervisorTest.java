package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the supervisor with processes that wait for input and do nothing else. */
@Timeout(60)
class SupervisorTest {
    private final BlockingQueue<Map<String, OptionalLong>> reports = new LinkedBlockingQueue<>();
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final Supervisor supervisor =
            new Supervisor(List.of("a", "b"), SupervisorTest::process, reports::add, messages::add);

    private static ProcessHandle process(String node) throws Failure {
        try {
            return new ProcessBuilder("cat").start().toHandle();
        } catch (IOException e) {
            throw Failure.of("cannot start " + node, e);
        }
    }

    @AfterEach
    void stopAll() throws Exception {
        supervisor.stopAll();
    }

    @Test
    void startedNodeHasAProcessAndStoppedNodeHasNone() throws Exception {
        assertThat(supervisor.start("a")).isTrue();
        assertThat(supervisor.start("a")).as("the node already runs").isFalse();
        ProcessHandle a = livingAs("a");

        assertThat(supervisor.stop("a", false)).isTrue();
        assertThat(a.isAlive()).isFalse();
        assertThat(supervisor.stop("a", false))
                .as("the node is already stopped")
                .isFalse();
        assertThat(reports.stream().reduce((before, after) -> after).orElseThrow())
                .containsEntry("a", OptionalLong.empty())
                .containsEntry("b", OptionalLong.empty());
        assertThat(messages).isEmpty();
    }

    @Test
    void stepBeforeAStartRunsOnlyWhileTheNodeIsStopped() throws Exception {
        List<Boolean> wasRunning = new CopyOnWriteArrayList<>();

        assertThat(supervisor.startAfter("a", () -> wasRunning.add(supervisor.isRunning("a"))))
                .isTrue();
        assertThat(supervisor.startAfter("a", () -> wasRunning.add(supervisor.isRunning("a"))))
                .isFalse();

        assertThat(wasRunning).containsExactly(false);
    }

    @Test
    void nodeThatEndsByItselfIsStartedAgain() throws Exception {
        supervisor.start("a");
        ProcessHandle first = livingAs("a");

        first.destroyForcibly();

        ProcessHandle second = livingAs("a");
        assertThat(second.pid()).isNotEqualTo(first.pid());
        assertThat(supervisor.deaths("a")).isEqualTo(1);
        assertThat(messages).containsExactly("a (pid " + first.pid() + ") exited unexpectedly; restarting it");
    }

    @Test
    void stoppedNodeStaysDown() throws Exception {
        supervisor.start("a");
        supervisor.start("b");
        livingAs("b");

        assertThat(supervisor.stop("a", true)).isTrue();
        supervisor.stop("b", false); // by now the end of a can have no further effect

        assertThat(messages).isEmpty();
        reports.clear();
        supervisor.start("a");
        assertThat(livingAs("a").isAlive()).isTrue();
        assertThat(supervisor.deaths("a")).isZero();
    }

    @Test
    void unknownNodeIsReportedWithTheKnownOnes() {
        assertThatThrownBy(() -> supervisor.start("c"))
                .isInstanceOf(Failure.class)
                .hasMessage("there is no node 'c'; there are a, b");
    }

    @Test
    void stoppedClusterStartsNoNode() throws Exception {
        supervisor.stopAll();

        assertThatThrownBy(() -> supervisor.start("a")).hasMessageContaining("the cluster is stopping");
    }

    @Test
    void stoppedClusterRestartsNoNode() throws Exception {
        supervisor.start("a");
        supervisor.start("b");
        ProcessHandle b = livingAs("b");

        supervisor.stopAll();

        assertThat(b.isAlive()).isFalse();
        assertThat(reports.stream()
                        .reduce((before, after) -> after)
                        .orElseThrow()
                        .values())
                .containsOnly(OptionalLong.empty());
        assertThat(messages).isEmpty();
    }

    /**
     * Waits until the supervisor reports a new process for this node.
     */
    private ProcessHandle livingAs(String node) throws InterruptedException {
        while (true) {
            OptionalLong pid = reports.take().getOrDefault(node, OptionalLong.empty());
            if (pid.isPresent() && ProcessHandle.of(pid.getAsLong()).isPresent()) {
                return ProcessHandle.of(pid.getAsLong()).get();
            }
        }
    }
}
