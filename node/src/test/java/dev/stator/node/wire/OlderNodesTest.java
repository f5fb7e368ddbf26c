package dev.stator.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.Feature;
import dev.stator.node.message.Generation;
import dev.stator.ring.DiskId;
import org.junit.jupiter.api.Test;

class OlderNodesTest {
    private static final DiskId NODE = new DiskId(0, 1);
    private static final Generation FIRST = new Generation(1, 7);
    private static final Generation SECOND = new Generation(2, 7);

    private final OlderNodes older = new OlderNodes();

    @Test
    void nodeCountsAsOlderUntilItStartsAgain() {
        older.heard(NODE, MessageCodec.levelOf(Feature.PATCHES) - 1, FIRST);

        assertThat(older.without(Feature.PATCHES, node -> FIRST)).containsExactly(NODE);
        assertThat(older.without(Feature.PATCHES, node -> SECOND)).isEmpty();
    }

    @Test
    void nodeWithoutAGenerationCountsUntilItShowsANewerRelease() {
        older.heard(NODE, 0, Generation.UNKNOWN);
        assertThat(older.without(Feature.PATCHES, node -> SECOND)).containsExactly(NODE);

        older.heard(NODE, MessageCodec.levelOf(Feature.PATCHES), Generation.UNKNOWN);
        assertThat(older.without(Feature.PATCHES, node -> SECOND)).isEmpty();
    }
}
