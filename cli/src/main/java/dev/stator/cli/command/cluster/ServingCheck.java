package dev.stator.cli.command.cluster;

import dev.stator.cli.local.ClusterFile;
import dev.stator.cli.local.Failure;
import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.operator.admin.NodeAdmin;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/**
 * Checks, as the last step of a start, that the store answers a read. A store with a quarantined node passes without an
 * answer: the start has reported the quarantine, and a decision about it needs running nodes.
 */
final class ServingCheck {
    /** On a busy machine the first reads can be late, and a start that fails stops all nodes. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** More for each node: ready nodes still connect to each other, on the processors that all share. */
    private static final Duration PATIENCE_EACH = Duration.ofSeconds(10);

    private static final long REST_MILLIS = 200;

    private ServingCheck() {}

    static void require(ClusterFile cluster) throws Failure, InterruptedException {
        require(
                cluster,
                PATIENCE.plus(PATIENCE_EACH.multipliedBy(cluster.nodes().size())));
    }

    static void require(ClusterFile cluster, Duration patience) throws Failure, InterruptedException {
        long begun = System.nanoTime();
        List<Address> nodes =
                cluster.nodes().stream().map(node -> Address.parse(node.url())).toList();
        try (StatorClient client = StatorClient.open(
                ClientConfig.of(nodes, Files.readString(cluster.ca())).withoutRing())) {
            while (client.blocking().get(Key.of("stator-up")) instanceof ReadResult.Failed failed
                    && cluster.nodes().stream()
                            .allMatch(node -> NodeAdmin.quarantine(node.admin()).isEmpty())) {
                if (System.nanoTime() - begun >= patience.toNanos()) {
                    throw new Failure("the nodes are ready, but requests fail: " + failed.reason());
                }
                Thread.sleep(REST_MILLIS);
            }
        } catch (IOException e) {
            throw Failure.of("cannot read " + cluster.ca(), e);
        }
    }
}
