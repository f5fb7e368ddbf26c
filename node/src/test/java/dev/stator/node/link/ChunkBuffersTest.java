package dev.stator.node.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.LinkRequest;
import dev.stator.ring.Key;
import org.junit.jupiter.api.Test;

class ChunkBuffersTest {
    private final ChunkBuffers buffers = new ChunkBuffers(100);

    @Test
    void repeatedChunksAndGapsAreAnsweredWithThePlaceToGoOn() {
        assertThat(add("a", 80, 10)).isZero();
        assertThat(add("a", 80, 0)).isEqualTo(10);
        assertThat(add("a", 80, 10)).isEqualTo(20);
        assertThat(add("a", 80, 0)).isEqualTo(20);
        assertThat(add("a", 80, 30)).isEqualTo(20);
    }

    @Test
    void stateAboveTheLimitIsTakenAloneUntilItExpires() {
        assertThat(add("a", 500, 0)).isEqualTo(10);
        assertThat(add("b", 20, 0)).isZero();

        buffers.expire(1);

        assertThat(add("b", 20, 0)).isEqualTo(10);
    }

    private int add(String key, int size, int offset) {
        return buffers.add(new LinkRequest.Chunk(Key.of(key), 1, size, offset, new byte[10]), 0);
    }
}
