package dev.stator.ring.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingTest {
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
        assertThat(Spelling.nearest(word, COMMANDS)).contains(meant);
    }

    @ParameterizedTest
    @CsvSource({"x", "rm", "nonsense", "''"})
    void unrelatedWordHasNoNearestName(String word) {
        assertThat(Spelling.nearest(word, COMMANDS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"retyr, true", "retr, true", "retrry, true", "petry, true", "rtyr, false", "retries, false"})
    void typoIsOneError(String word, boolean isTypo) {
        assertThat(Spelling.isTypoOf(word, "retry")).isEqualTo(isTypo);
    }
}
