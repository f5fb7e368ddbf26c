package dev.stator.ring.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
    @ParameterizedTest
    @CsvSource({"500ms, PT0.5S", "0s, PT0S", "15m, PT15M", "012h, PT12H", "30d, P30D", "86400000000ms, P1000D"})
    void numberHasAUnit(String text, Duration duration) {
        assertThat(Durations.parse(text)).contains(duration);
    }

    @Test
    void hugeNumberDoesNotOverflow() {
        assertThat(Durations.parse("9".repeat(400) + "d")).contains(Duration.ofMillis(Long.MAX_VALUE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "s", "1.5s", "-1s", "1 s", "1S", "1h30m"})
    void otherTextIsNoDuration(String text) {
        assertThat(Durations.parse(text)).isEmpty();
    }
}
