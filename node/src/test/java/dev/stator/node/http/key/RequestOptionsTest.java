package dev.stator.node.http.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.node.http.message.Refused;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestOptionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"2030-03-04T10:00:00Z", "1898848800", "1898848800.0", "1898848800000"})
    void usualSpellingsNameTheSameMoment(String text) throws Refused {
        assertThat(Instant.ofEpochMilli(RequestOptions.epochMillis("Header", text)))
                .isEqualTo("2030-03-04T10:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "60", "2s", "2030-03-04", "2030-03-04T10:00:00", "2030-02-30T10:00:00Z"})
    void textThatNamesNoMomentIsRefused(String text) {
        assertThatThrownBy(() -> RequestOptions.epochMillis("Header", text))
                .hasMessageStartingWith("Header must be a time");
    }
}
