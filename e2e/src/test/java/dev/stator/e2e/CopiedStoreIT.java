package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of the directory of a linked store, on real processes. */
@Tag("ci")
class CopiedStoreIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    @Test
    void copyChangesNoOtherStoreUntilItIsCalledTheOriginal() throws IOException {
        Shell shell = Shell.in(directory);
        try (Cluster eu = Cluster.in(shell, ".stator/cart-eu");
                Cluster us = Cluster.in(shell, ".stator/cart-us");
                Cluster copy = Cluster.in(shell, "drill")) {
            shell.stator("up", "--links", "eu,us", "--detach").orFail();
            eu.stator("put", "cart", "milk").orFail();
            await(us, "cart", "milk");
            eu.stator("down").orFail();
            eu.bash("cp -a .stator/cart-eu drill").orFail();
            eu.upAgain().orFail();
            eu.bash("cp .stator/cart-eu/cluster.json .stator/cart-eu/supervisor.* drill")
                    .orFail(); // as a live copy
            List<Cluster.Node> nodes = eu.nodes();

            assertThat(copy.stator("delete", "cart").err()).contains("no node of 'cart' runs");
            assertThat(copy.stator("down").out()).contains("nothing runs");
            copy.upAgain().orFail();
            assertThat(copy.statusOf(0).path("members").findValuesAsText("address"))
                    .hasSize(3)
                    .noneMatch(address ->
                            nodes.stream().anyMatch(node -> node.url().endsWith(address)));
            copy.stator("put", "cart", "drill").orFail();
            us.stator("put", "later", "tea").orFail();
            await(eu, "later", "tea");

            assertThat(copy.stator("status").out()).contains("Link to us: Paused", "--original");
            assertThat(copy.stator("get", "later").err()).contains("has no value");
            assertThat(List.of(eu, us))
                    .map(real -> real.stator("get", "cart").out())
                    .containsOnly("milk");
            assertThat(eu.nodes()).isEqualTo(nodes);
            assertThat(shell.stator("up", "--links", "eu=drill,us", "--original", "--detach")
                            .err())
                    .contains("the original of eu still runs");

            eu.stator("down").orFail();
            shell.stator("up", "--links", "eu=drill,us", "--original", "--detach")
                    .orFail();

            await(us, "cart", "drill");
            await(copy, "later", "tea");
        }
    }

    private static void await(Cluster cluster, String key, String value) {
        Awaitility.await(key)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> cluster.stator("get", key).out(), value::equals);
    }
}
