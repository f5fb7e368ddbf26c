package dev.stator.operator;

import static dev.stator.operator.fake.FakeCluster.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.admin.PodNodes;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.testkit.Eventually;
import io.javaoperatorsdk.operator.Operator;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeadershipTest {
    @Test
    void operatorReleasesItsLeaseWhenItEnds() throws OperatorConfig.InvalidException {
        OperatorConfig config = OperatorConfig.ofEnvironment(Map.of(
                "STATOR_NODE_IMAGE", "stator-node:1",
                "STATOR_OPERATOR_NAMESPACE", NAMESPACE,
                "STATOR_OPERATOR_NAME", "stator-operator-1"));
        try (FakeCluster cluster = FakeCluster.withWatches();
                PodNodes nodes = new PodNodes(1, 1)) {
            Leadership leadership = new Leadership(cluster.api(), NAMESPACE, "stator-operator-1");
            Operator operator = OperatorMain.operator(cluster.api(), Duration.ofSeconds(10), Optional.of(leadership));
            OperatorMain.register(operator, config, cluster.api(), nodes);
            operator.start();
            Eventually.await("the operator's lease")
                    .pollInSameThread()
                    .until(() -> holder(cluster), Optional.of("stator-operator-1")::equals);

            leadership.end(operator);

            assertThat(holder(cluster)).contains("");
        }
    }

    /** Returns empty without a lease, and an empty name for a lease that nobody holds. */
    private static Optional<String> holder(FakeCluster cluster) {
        return Optional.ofNullable(
                        cluster.api().leases().withName("stator-operator").get())
                .map(lease -> Objects.requireNonNullElse(lease.getSpec().getHolderIdentity(), ""));
    }
}
