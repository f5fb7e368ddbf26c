package dev.stator.ring.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2030-03-04 10:00:00Z",
                "2030-03-04t10:00z",
                "2030-03-04 11:00:00+01",
                "2030-03-04T04:30:00,000-05:30",
                "2030-03-04 11:00:00 +0100 CET",
                "2030-03-04 10:00:00.000000 UTC",
                "2030-03-04t10:00:00.000000z",
                "2030-03-04 10:00:00 UTC",
                "2030-03-04T11:00:00,000+01:00",
                "2030-03-04 15:30:00 +0530 IST",
                "Mon, 04 Mar 2030 05:00:00 -0500",
                "Mon, 04 Mar 2030 10:00:00 utc",
                "Mon, 04 Mar 2030 10:00:00 GMT"
            })
    void aTimeHasSeveralForms(String text) {
        assertThat(Times.parse(text)).contains(Instant.parse("2030-03-04T10:00:00Z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2030-03-04 10:00:00", "2030-03-04", "2030-02-30T10:00:00Z", "03/04/2030", "60"})
    void nothingIsGuessed(String text) {
        assertThat(Times.parse(text)).isEmpty();
    }
}
