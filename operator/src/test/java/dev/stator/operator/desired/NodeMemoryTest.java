package dev.stator.operator.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.NodeResources;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeMemoryTest {
    private static final int MIB = 1 << 20;

    @Test
    void heapFollowsTheContainersLimitAtItsStart() {
        String options = options(Map.of("memory", new Quantity("2Gi")), Map.of(), MIB);

        assertThat(options)
                .contains("-XX:MaxRAMPercentage=40", "-XX:MinRAMPercentage=40")
                .doesNotContain("-Xmx", "ErgoHeapSizeLimit", "MaxDirectMemorySize");
    }

    @Test
    void heapWithoutALimitIsThatOfASmallStoreOrSmaller() {
        assertThat(NodeMemory.of(null, MIB).javaOptions())
                .contains("-XX:MaxRAMPercentage=40", "-XX:ErgoHeapSizeLimit=256m");
        assertThat(options(Map.of("cpu", new Quantity("2")), Map.of(), MIB)).contains("ErgoHeapSizeLimit=256m");
    }

    @Test
    void heapWithoutALimitFollowsTheRequestAndTheLargestValue() {
        assertThat(options(Map.of(), Map.of("memory", new Quantity("4000Mi")), MIB))
                .contains("ErgoHeapSizeLimit=1600m");
        assertThat(options(Map.of(), Map.of("memory", new Quantity("100Mi")), 16 * MIB))
                .contains("ErgoHeapSizeLimit=646m");
    }

    @Test
    void onlyASmallMemoryLimitKeepsTheSerialCollector() {
        assertThat(collectorUnder("639Mi")).isEqualTo(NodeCollector.SMALL_POD);
        assertThat(collectorUnder("640Mi")).isEqualTo(NodeCollector.POD);
        assertThat(NodeMemory.of(null, MIB).collector()).isEqualTo(NodeCollector.POD);
    }

    private static NodeCollector collectorUnder(String limit) {
        return NodeMemory.of(new NodeResources(Map.of("memory", new Quantity(limit)), Map.of()), MIB)
                .collector();
    }

    private static String options(Map<String, Quantity> limits, Map<String, Quantity> requests, int maxValueBytes) {
        return NodeMemory.of(new NodeResources(limits, requests), maxValueBytes).javaOptions();
    }
}
