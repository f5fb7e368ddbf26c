package dev.stator.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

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
        older.heard(NODE, MessageCodec.PATCH_LEVEL - 1, FIRST);

        assertThat(older.all(node -> FIRST)).containsExactly(NODE);
        assertThat(older.all(node -> SECOND)).isEmpty();
    }

    @Test
    void nodeWithoutAGenerationCountsUntilItShowsANewerRelease() {
        older.heard(NODE, 0, Generation.UNKNOWN);
        assertThat(older.all(node -> SECOND)).containsExactly(NODE);

        older.heard(NODE, MessageCodec.PATCH_LEVEL, Generation.UNKNOWN);
        assertThat(older.all(node -> SECOND)).isEmpty();
    }
}
