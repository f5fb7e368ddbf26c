package dev.stator.node.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NearestFirstTest {
    private static final DiskId A = new DiskId(0, 1);
    private static final DiskId B = new DiskId(0, 2);
    private static final DiskId C = new DiskId(0, 3);

    private static List<DiskId> order(int ofA, int ofB, int ofC) {
        return ClusterView.nearestFirst(List.of(A, B, C), Map.of(A, ofA, B, ofB, C, ofC)::get);
    }

    @Test
    void nearNodesComeFirst() {
        assertThat(order(90, 30, 1)).containsExactly(C, B, A);
    }

    @Test
    void nodesAtAboutTheSameDistanceStayInTheirOrder() {
        assertThat(order(31, 30, 1)).containsExactly(C, A, B);
        assertThat(order(3, 0, 1)).containsExactly(A, B, C);
    }
}
