package dev.stator.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestTest {
    private static final List<String> COMMANDS =
            List.of("up", "down", "stop", "start", "status", "get", "put", "delete");

    @ParameterizedTest
    @CsvSource({
        "dwon, down", // two letters swapped
        "stauts, status",
        "delte, delete", // a letter left out
        "gett, get", // a letter added
        "pur, put", // a wrong letter
        "stat, status", // only the beginning
        "del, delete"
    })
    void misspeltWordHasANearestName(String word, String meant) {
        assertThat(Nearest.to(word, COMMANDS)).contains(meant);
    }

    @ParameterizedTest
    @CsvSource({"x", "rm", "nonsense", "''"})
    void unrelatedWordHasNoNearestName(String word) {
        assertThat(Nearest.to(word, COMMANDS)).isEmpty();
    }
}
