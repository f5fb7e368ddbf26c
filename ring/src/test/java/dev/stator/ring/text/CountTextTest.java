package dev.stator.ring.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountTextTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0 bytes, 0.0 KiB",
        "512, 512 bytes, 0.5 KiB",
        "1024, 1.0 KiB, 1.0 KiB",
        "125829120, 120 MiB, 120.0 MiB"
    })
    void sizeHasABinaryUnit(long bytes, String brief, String withDecimal) {
        assertThat(CountText.bytes(bytes)).isEqualTo(brief);
        assertThat(CountText.bytesWithDecimal(bytes)).isEqualTo(withDecimal);
    }

    @Test
    void onlyOneIsSingular() {
        assertThat(CountText.of(1, "key")).isEqualTo("1 key");
        assertThat(CountText.of(2_000, "key")).isEqualTo("2,000 keys");
    }
}
