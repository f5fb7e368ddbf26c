package dev.stator.node.http.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.node.http.message.Refused;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2030-03-04T10:00:00Z",
                "2030-03-04t10:00:00.000000z",
                "2030-03-04 10:00Z",
                "2030-03-04 10:00:00 UTC",
                "2030-03-04T11:00:00,000+01:00",
                "2030-03-04 11:00:00+01",
                "2030-03-04 15:30:00 +0530 IST",
                "Mon, 04 Mar 2030 10:00:00 GMT",
                "Mon, 04 Mar 2030 05:00:00 -0500",
                "1898848800",
                "1898848800.0",
                "1898848800000"
            })
    void usualSpellingsNameTheSameMoment(String text) throws Refused {
        assertThat(Instant.ofEpochMilli(TimeText.parse("Header", text))).isEqualTo("2030-03-04T10:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "60", "2s", "2030-03-04", "2030-03-04T10:00:00", "2030-02-30T10:00:00Z"})
    void textThatNamesNoMomentIsRefused(String text) {
        assertThatThrownBy(() -> TimeText.parse("Header", text)).hasMessageStartingWith("Header must be a time");
    }
}
