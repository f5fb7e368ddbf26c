package dev.stator.node.http.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.node.http.message.Body;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.FieldObject;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepresentationTest {
    private static final String ODD_TYPE = "text/plain; charset=\"utf-8\"";

    /** The values have zero to four bytes, since Base64 has three kinds of padding. */
    private final List<Version> values = versions(5);

    @Test
    void jsonHasEachVersionAndTheAnnouncedLength() throws IOException {
        Body body = Representation.jsonBody(values, new FieldObject(KeyState.EMPTY));

        byte[] bytes = body.whole().array();

        assertThat(bytes).hasSize(body.length());
        JsonNode siblings = new ObjectMapper().readTree(bytes).get("siblings");
        assertThat(siblings).hasSize(values.size());
        for (int i = 0; i < values.size(); i++) {
            JsonNode entry = siblings.get(i);
            assertThat(entry.get("value").binaryValue())
                    .isEqualTo(values.get(i).sibling().bytes());
            assertThat(entry.get("size").intValue())
                    .isEqualTo(values.get(i).sibling().size());
            assertThat(entry.get("version").textValue())
                    .isEqualTo(values.get(i).sibling().identity().toString());
            assertThat(entry.get("contentType").textValue()).isEqualTo(ODD_TYPE);
            assertThat(entry.get("lastModified").textValue()).isEqualTo("1970-01-01T00:00:01Z");
        }
    }

    /**
     * Values are encoded in chunks. These values are shorter than a chunk, as long as one, and longer than one or two.
     */
    @Test
    void valuesOfManyChunksAreComplete() throws IOException {
        int piece = Body.CHUNK_BYTES;
        int[] sizes = {piece - 1, piece, piece + 1, 2 * piece, 2 * piece + 2};
        List<Version> large = versionsOf(sizes);
        Body body = Representation.jsonBody(large, new FieldObject(KeyState.EMPTY));

        byte[] bytes = body.whole().array();

        assertThat(bytes).hasSize(body.length());
        JsonNode siblings = new ObjectMapper().readTree(bytes).get("siblings");
        for (int i = 0; i < sizes.length; i++) {
            assertThat(siblings.get(i).get("value").binaryValue())
                    .hasSize(large.get(i).sibling().size())
                    .isEqualTo(large.get(i).sibling().bytes());
        }
    }

    @Test
    void multipartHasEachVersionAndTheAnnouncedLength() {
        Body body = Representation.multipartBody(values, "b");

        String text = new String(body.whole().array(), StandardCharsets.ISO_8859_1);

        assertThat(text).hasSize(body.length()).startsWith("--b\r\n").endsWith("\r\n--b--\r\n");
        String[] parts = text.split("--b(--)?\r\n", -1);
        assertThat(parts).hasSize(values.size() + 2);
        for (int i = 0; i < values.size(); i++) {
            assertThat(parts[i + 1]).endsWith("\r\n\r\n" + "x".repeat(i) + "\r\n");
        }
    }

    private static List<Version> versions(int count) {
        return versionsOf(IntStream.range(0, count).toArray());
    }

    private static List<Version> versionsOf(int... sizes) {
        KeyState state = KeyState.EMPTY;
        for (int i = 0; i < sizes.length; i++) {
            byte[] value = "x".repeat(sizes[i]).getBytes(StandardCharsets.UTF_8);
            ClientWrite put = Spelled.write(Key.of("k"), ODD_TYPE, value, "id-" + i, Optional.empty(), Condition.NONE);
            state = state.put(CausalContext.EMPTY, put.sibling(1_000), new Actor(1, 1))
                    .state();
        }
        return state.values();
    }
}
