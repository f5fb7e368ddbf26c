package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a command ends with one line of error and exit code 1 when its output cannot be written. */
class FullDiskTest {
    private static final String REASON = "cannot write the output: No space left on device";

    @TempDir
    private Path directory;

    @AutoClose
    private FakeStore store;

    @BeforeEach
    void open() throws Exception {
        store = new FakeStore(directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"get cart", "get cart --context", "ring", "ring --json", "ring --locate cart"})
    void unwritableOutputOfAKeyCommandIsAnError(String words) {
        store.answers(200, "application/json", "{\"members\":[],\"partition\":0,\"owners\":[]}");

        Called.withRoomFor(1, store.called(words.split(" ")))
                .isError(Main.FAILED)
                .says(REASON);
    }

    @ParameterizedTest
    @ValueSource(ints = {300, 404})
    void unwritableContextIsAnError(int status) {
        store.answers(status, "application/json", "{\"siblings\":[]}");

        Called.withRoomFor(1, store.called("get", "cart", "--context"))
                .isError(Main.FAILED)
                .says(REASON);
    }

    @Test
    void unwritableStatusIsAnError() throws Exception {
        String data =
                store.asCluster(directory.resolve("cart"), Optional.empty()).toString();

        for (String[] words : new String[][] {{"status"}, {"status", "--json"}, {"down"}}) {
            Called.withRoomFor(
                            1,
                            Stream.concat(Stream.of(words), Stream.of("--data", data))
                                    .toArray(String[]::new))
                    .isError(Main.FAILED)
                    .says(REASON);
        }
    }

    @Test
    void unwritablePlanIsAnError() throws Exception {
        String scenario = "{\"n\":1,\"partitions\":16,\"steps\":[{\"members\":[{\"name\":\"a\"}]}]}";
        String file =
                Files.writeString(directory.resolve("plan.json"), scenario).toString();

        Called.withRoomFor(1, "plan", file).isError(Main.FAILED).says(REASON);
        Called.withRoomFor(1, "plan", file, "--json").isError(Main.FAILED).says(REASON);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "--version", "get --help"})
    void unwritableHelpIsAnError(String words) {
        Called.withRoomFor(1, words.split(" ")).isError(Main.FAILED).says(REASON);
    }

    @Test
    void outputBeforeTheDiskWasFullRemains() {
        store.answers(200, "text/plain", "milk");

        assertThat(Called.withRoomFor(3, store.called("get", "cart")).out()).isEqualTo("mil");
        Called.withRoomFor(4, store.called("get", "cart")).prints("milk");
    }
}
