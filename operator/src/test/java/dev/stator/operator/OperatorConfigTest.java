package dev.stator.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatorConfigTest {
    @Test
    void environmentOfTheChartIsRead() throws OperatorConfig.InvalidException {
        OperatorConfig config = OperatorConfig.ofEnvironment(Map.of(
                "PATH", "/bin",
                "STATOR_NODE_IMAGE", "stator-node:1",
                "STATOR_OPERATOR_NAMESPACE", "stator-system",
                "STATOR_OPERATOR_NAME", "stator-operator-abc",
                "STATOR_MAX_STORES_UPGRADED_AT_ONCE", "3",
                "STATOR_WATCH_NAMESPACES", "shop, bank,"));

        assertThat(config.nodeImage()).isEqualTo("stator-node:1");
        assertThat(config.namespaces()).containsExactly("bank", "shop");
        assertThat(config.ownNamespace()).isEqualTo("stator-system");
        assertThat(config.ownName()).contains("stator-operator-abc");
        assertThat(config.maxStoresUpgradedAtOnce()).isEqualTo(3);
        assertThat(config.port()).isEqualTo(8080);
    }

    @Test
    void operatorWithoutANameWatchesAllNamespacesAndNeedsNoLease() throws OperatorConfig.InvalidException {
        OperatorConfig config = OperatorConfig.ofEnvironment(Map.of("STATOR_NODE_IMAGE", "stator-node:1"));

        assertThat(config.namespaces()).isEmpty();
        assertThat(config.ownName()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "stator-node:1, stator-cli:1",
        "registry:5000/team/stator-node:1.2, registry:5000/team/stator-cli:1.2",
        "registry:5000/nodes, registry:5000/stator-cli",
        "team/stator-node:1@sha256:abc, team/stator-cli:1",
    })
    void imageOfTheCommandIsBesideThatOfTheNodesUnlessItIsNamed(String nodes, String command)
            throws OperatorConfig.InvalidException {
        assertThat(OperatorConfig.ofEnvironment(Map.of("STATOR_NODE_IMAGE", nodes))
                        .cliImage())
                .isEqualTo(command);
        assertThat(OperatorConfig.ofEnvironment(Map.of("STATOR_NODE_IMAGE", nodes, "STATOR_CLI_IMAGE", "mine:2"))
                        .cliImage())
                .isEqualTo("mine:2");
    }

    @Test
    void allProblemsAreListed() {
        assertThatThrownBy(() -> OperatorConfig.ofEnvironment(Map.of(
                        "STATOR_OPERATOR_NAME", "abc",
                        "STATOR_PORT", "70000",
                        "STATOR_NODEIMAGE", "stator-node:1")))
                .isInstanceOf(OperatorConfig.InvalidException.class)
                .hasMessageContainingAll(
                        "STATOR_NODE_IMAGE is missing",
                        "STATOR_OPERATOR_NAMESPACE is missing",
                        "STATOR_PORT must be 0..65535, not '70000'",
                        "unknown variable STATOR_NODEIMAGE");
    }
}
