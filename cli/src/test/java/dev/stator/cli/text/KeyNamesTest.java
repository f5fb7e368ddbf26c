package dev.stator.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.Key;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"a\nbc", "a\u2028b\u0085", "\udb40\udc67a", "\\u0041\n", "\\u000a\n", "base64:\n"})
    void aPrintedNameIsReadBack(String text) {
        String name = KeyNames.of(Key.of(text));

        assertThat(name).matches("[ -~]+");
        assertThat(KeyNames.decoded(name)).contains(Key.of(text));
    }

    @Test
    void aKeyThatIsNoTextIsReadBack() {
        assertThat(KeyNames.decoded("base64:/3g=")).contains(Key.of(new byte[] {-1, 'x'}));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart", "C:\\users", "\\u0041", "\\ud800", "base64:YQ==", "base64:", "base64:?"})
    void textThatIsPrintedForNoOtherKeyIsNotDecoded(String text) {
        assertThat(KeyNames.decoded(text)).isEmpty();
    }
}
