package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.config.NodeConfig;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.Manifest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that nodes read the settings of a manifest from their configuration files. */
class NodePropertiesTest {
    @TempDir
    Path directory;

    @Test
    void settingsOfTheManifestReachTheNode() throws Exception {
        NodeConfig config = started(store("""
                {replication: {factor: 3, readQuorum: 1, writeQuorum: 3, quorum: Strict}, partitions: 64,
                 limits: {maxValueBytes: 65536, maxSiblings: 10}, hintedHandoff: {maxBytesPerNode: 1Mi},
                 nodePools: [{name: std, replicas: 3}]}"""));

        assertThat(config.settings().readQuorum()).isEqualTo(1);
        assertThat(config.settings().writeQuorum()).isEqualTo(3);
        assertThat(config.settings().partitions()).isEqualTo(64);
        assertThat(config.limits().maxValueBytes()).isEqualTo(65536);
        assertThat(config.limits().maxSiblings()).isEqualTo(10);
        assertThat(config.limits().hintBytesMax()).isEqualTo(1 << 20);
    }

    /** The operator omits the default from the configuration of its pods, so nodes must have the same default. */
    @Test
    void manifestWithoutHintLimitGivesTheDefaultOfANode() throws Exception {
        KeyValueStore store = store("{nodePools: [{name: std, replicas: 3}]}");
        Path file = directory.resolve("least.properties");
        String silent = properties(store).replaceAll("hintBytesMax=.*\n", "");
        Files.writeString(file, silent);

        assertThat(silent).doesNotContain("hintBytesMax");
        assertThat(NodeConfig.read(file).limits().hintBytesMax())
                .isEqualTo(started(store).limits().hintBytesMax())
                .isEqualTo(store.getSpec().hintedHandoff().bytesMax());
    }

    @Test
    void keysOutsideTheManifestReachTheNode() throws Exception {
        NodeConfig config = started(store("{nodePools: [{name: std, replicas: 3}]}"));

        assertThat(config.limits().diskCapacityBytes()).isEqualTo(1_000_000);
        assertThat(config.lifetimes().tombstoneMillis()).isEqualTo(3_000);
        assertThat(config.lifetimes().sweepMillis()).isEqualTo(2_000);
    }

    private NodeConfig started(KeyValueStore store) throws Exception {
        Path file = directory.resolve("node.properties");
        Files.writeString(file, properties(store));
        return NodeConfig.read(file);
    }

    private String properties(KeyValueStore store) {
        ClusterDirectory cluster = new ClusterDirectory(directory);
        Identity identity = new Identity("cluster", Map.of("cart-std-0", new NodePorts(1001, 1002, 1003, 1004)));
        return NodeProperties.of(
                store,
                identity,
                "cart-std-0",
                cluster,
                new LocalTls(cluster, "cart", "cluster", Instant.parse("2026-01-01T00:00:00Z")),
                1,
                Map.of("diskCapacityBytes", 1_000_000L, "tombstoneMillis", 3_000L, "sweepMillis", 2_000L));
    }

    private static KeyValueStore store(String spec) {
        return ((Manifest.Loaded) Manifest.load("""
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: cart}
                spec: %s
                """.formatted(spec))).store();
    }
}
