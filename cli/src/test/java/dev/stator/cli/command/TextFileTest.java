package dev.stator.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.cli.local.Failure;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
    private static final String TEXT = "name: caf\u00e9\nzone: \ud83e\udd5b\n";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void byteOrderMarkSelectsTheEncodingAndIsDropped(String encoding) throws Exception {
        byte[] bytes = ("\ufeff" + TEXT).getBytes(Charset.forName(encoding));
        Path file = Files.write(directory.resolve("marked"), bytes);

        assertThat(TextFile.read(file)).isEqualTo(TEXT);
        assertThat(TextFile.read(Path.of("-"), new ByteArrayInputStream(bytes))).isEqualTo(TEXT);
    }

    @Test
    void textWithoutAMarkIsUtf8() throws Exception {
        assertThat(TextFile.read(Files.writeString(directory.resolve("plain"), TEXT)))
                .isEqualTo(TEXT);
        assertThat(TextFile.read(Files.writeString(directory.resolve("empty"), "")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"windows-1252, 2", "UTF-16LE, 1", "UTF-16BE, 1"})
    void otherEncodingIsRefusedWithItsLine(String encoding, int line) throws Exception {
        Path file = Files.write(directory.resolve("other"), ("a: b\n" + TEXT).getBytes(Charset.forName(encoding)));

        assertThatThrownBy(() -> TextFile.read(file))
                .isInstanceOf(Failure.class)
                .hasMessageStartingWith("cannot read " + file + ": line " + line + " ")
                .hasMessageEndingWith("; save it as UTF-8");
    }

    @Test
    void truncatedCharacterIsRefused() {
        InputStream half = new ByteArrayInputStream("caf\u00e9".getBytes(StandardCharsets.UTF_8), 0, 4);

        assertThatThrownBy(() -> TextFile.read(Path.of("-"), half))
                .isInstanceOf(Failure.class)
                .hasMessageStartingWith("cannot read standard input: line 1 ");
    }
}
