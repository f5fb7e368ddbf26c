package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.desired.NodeCollector;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeJvmTest {
    @Test
    void nodeHasMemoryForSeveralOfItsLargestValues() {
        assertThat(NodeJvm.memory(1)).containsExactly("-Xmx256m", "-XX:MaxDirectMemorySize=192m");
        assertThat(NodeJvm.memory(1 << 20)).isEqualTo(NodeJvm.memory(1));
        assertThat(NodeJvm.memory((1 << 20) + 1)).containsExactly("-Xmx282m", "-XX:MaxDirectMemorySize=209m");
        assertThat(NodeJvm.memory(16 << 20)).containsExactly("-Xmx646m", "-XX:MaxDirectMemorySize=447m");
    }

    @Test
    void collectorDependsOnTheNumberOfNodes() {
        assertThat(command(16))
                .containsAll(NodeCollector.LOCAL.options(List.of()))
                .doesNotContain("-XX:TieredStopAtLevel=1");
        assertThat(command(17))
                .containsAll(NodeCollector.LOCAL_AMONG_MANY.options(List.of()))
                .containsSubsequence("-Xms80m", "-Xms40m");
    }

    @Test
    void optionsOfTheUserComeLastAndReplaceTheCollector() {
        assertThat(command(17, "-XX:+UseZGC"))
                .doesNotContainAnyElementsOf(NodeCollector.LOCAL_AMONG_MANY.options(List.of()))
                .endsWith("-XX:+UseZGC", "dev.stator.node.NodeMain", "node.properties");
    }

    @Test
    void mallocArenasAreLimitedUnlessTheUserHasALimit() {
        Map<String, String> plain = new HashMap<>();
        Map<String, String> own = new HashMap<>(Map.of("MALLOC_ARENA_MAX", "16"));

        NodeJvm.limitMallocArenas(plain);
        NodeJvm.limitMallocArenas(own);

        assertThat(plain).containsEntry("MALLOC_ARENA_MAX", "4");
        assertThat(own).containsEntry("MALLOC_ARENA_MAX", "16");
    }

    @Test
    void nodeHasADecimalPointAndKeepsTheUsersCharacterSet() {
        Map<String, String> environment = new HashMap<>(Map.of("LC_ALL", "de_DE.UTF-8", "LC_CTYPE", "C", "LANG", "C"));

        NodeJvm.useDecimalPoint(environment);

        assertThat(environment).isEqualTo(Map.of("LANG", "de_DE.UTF-8", "LC_NUMERIC", "C"));
    }

    private static List<String> command(int nodes, String... userOptions) {
        ProgramCopy program = new ProgramCopy(Path.of("lib"), List.of());
        return NodeJvm.command(Path.of("java"), program, 1, nodes, List.of(userOptions), Path.of("node.properties"));
    }
}
