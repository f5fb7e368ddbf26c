package dev.stator.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.admin.NodeAdmin;
import org.junit.jupiter.api.Test;

class PeerViewsTest {
    private final PeerViews views = new PeerViews();

    /** Returns a status in which node {@code by} reports the member n1. */
    private void says(String by, String liveness, boolean isReachable, boolean isSlow) {
        String member = "{\"name\":\"n1\",\"liveness\":\"%s\",\"reachable\":%s,\"slow\":%s}"
                .formatted(liveness, isReachable, isSlow);
        views.add(NodeAdmin.parse("{\"name\":\"%s\",\"members\":[%s]}".formatted(by, member))
                .orElseThrow());
    }

    @Test
    void agreeingNodesGiveOneWord() {
        says("n2", "DEAD", false, false);
        says("n3", "DEAD", false, false);

        assertThat(views.of("n1")).isEqualTo("dead");
    }

    @Test
    void disagreeingNodesAreCounted() {
        says("n2", "SUSPECT", false, false);
        says("n3", "ALIVE", false, false);
        says("n4", "ALIVE", true, true);
        says("n5", "ALIVE", true, false);
        says("n6", "ALIVE", true, false);

        assertThat(views.of("n1")).isEqualTo("alive to 2, slow to 1, suspect to 1, unreachable to 1");
    }

    @Test
    void unreachableNodeInQuarantineIsShownAsInQuarantine() {
        views.add(NodeAdmin.parse(
                        "{\"name\":\"n2\",\"members\":[{\"name\":\"n1\",\"liveness\":\"ALIVE\",\"reachable\":false,"
                                + "\"slow\":false,\"disk\":\"in_doubt\"}]}")
                .orElseThrow());

        assertThat(views.of("n1")).isEqualTo("in doubt");
    }

    @Test
    void ownViewOfANodeDoesNotCount() {
        says("n1", "ALIVE", true, false);

        assertThat(views.of("n1")).isEqualTo("-");
    }
}
