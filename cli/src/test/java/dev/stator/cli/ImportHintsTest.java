package dev.stator.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the hints that an import prints. Needs jq. */
@Tag("ci")
class ImportHintsTest {
    private static final String ITEM = "{\"id\":{\"N\":\"7\"},\"name\":{\"S\":\"Ada\"}}";

    @TempDir
    private Path directory;

    private final MemoryKeys keys = new MemoryKeys();

    @AutoClose
    private FakeStore store;

    @BeforeEach
    void open() throws Exception {
        store = new FakeStore(directory).servedBy(keys);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"Item\":" + ITEM + "}\n", "{\n\"Items\": [" + ITEM + "],\n\"Count\": 1\n}\n"})
    void theRecipeForDynamoDbStoresEachItemUnderItsId(String file) throws Exception {
        String error = imported(file).isError(Main.FAILED).err();
        String recipe = error.substring(error.indexOf("jq -c")).strip();

        imported(filtered(file, recipe)).prints("1 key written\n");

        assertThat(keys.values()).isEqualTo(Map.of("7", ITEM));
        assertThat(Path.of("../docs/operate/IMPORT.md")).content(UTF_8).contains(recipe);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"key\":\"a\",\"value\":\"1\"} {\"key\":\"b\",\"value\":\"2\"}",
                "{\"key\":\"a\",\n\"value\":\"1\"}\n{\"key\":\"b\",\n\"value\":\"2\"}"
            })
    void jqPutsEachObjectIntoOneLine(String file) throws Exception {
        imported(file).says("'jq -c .'");

        imported(filtered(file, "jq -c .")).prints("2 keys written\n");

        assertThat(keys.values()).isEqualTo(Map.of("a", "1", "b", "2"));
    }

    @Test
    void jqMakesAStringOfAValue() throws Exception {
        String file = "{\"key\":\"a\",\"value\":[1]}";
        imported(file).says("'tojson'");

        imported(filtered(file, "jq -c '.value |= tojson'")).prints("1 key written\n");

        assertThat(keys.values()).isEqualTo(Map.of("a", "[1]"));
    }

    private Called imported(String text) {
        return Called.withInput(text, store.called("import", "-"));
    }

    private String filtered(String text, String command) throws Exception {
        Process process = new ProcessBuilder("sh", "-c", command)
                .redirectInput(
                        Files.writeString(directory.resolve("input"), text).toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
