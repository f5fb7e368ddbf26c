package dev.stator.cli.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdOutputStream;
import dev.stator.cli.text.Warnings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the import of files that exports, people and spreadsheets write. */
class ImportFileTest {
    private static final Instant WRITTEN = Instant.parse("2026-01-01T00:00:00Z");
    private static final String TABLE = "key,value\ncart,\"milk, tea\"\ncaf\u00e9,\"two\nlines\"\n";
    private static final String[] ENTRIES = {"2 cart=milk, tea", "3 caf\u00e9=two\nlines"};

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key,value\ncart,milk\ntea,black\n",
                "\ufeffkey,value\ncart,milk\ntea,black",
                "Key;Value\r\ncart;milk\r\ntea;black\r\n\r\n",
                "\"KEY\"\t\"VALUE\"\ncart\tmilk\n\"tea\"\tblack\n\t\n",
                "key ,value ,,\ncart,milk,,\ntea,black,,\n,,,\n",
                "key, value\ncart, milk\n\"tea\", \"black\"\n",
                "key,value\rcart,milk\rtea,black\r",
                "cart\tmilk\ntea\tblack\n",
                "\ufeffcart\tmilk\n\ufeff\n\ufefftea\tblack\n\ufeff",
                "\ufeff{\"key\":\"cart\",\"value\":\"milk\"}\n\ufeff{\"key\":\"tea\",\"value\":\"black\"}\n",
                "\r\ncart\tmilk\r\ntea\tblack\r\n\r\n"
            })
    void tablesAndTabLinesMayHaveSeveralFormats(String text) throws IOException {
        assertThat(read(text.getBytes(UTF_8), UTF_8))
                .extracting(entry -> entry.replaceFirst("^[0-9]+ ", ""))
                .containsExactly("cart=milk", "tea=black");
    }

    @Test
    void titlesAboveTheHeaderAreSkipped() throws IOException {
        assertThat(read("Prices 2026\n\nsep=;\nvalue;key\nmilk;cart\n")).containsExactly("5 cart=milk");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void byteOrderMarkNamesTheEncoding(String encoding) throws IOException {
        assertThat(read(("\ufeff" + TABLE).getBytes(Charset.forName(encoding)), UTF_8))
                .containsExactly(ENTRIES);
    }

    @Test
    void anotherEncodingMustBeNamed() throws IOException {
        Charset windows = Charset.forName("windows-1252");
        byte[] bytes = TABLE.getBytes(windows);

        assertThat(read(bytes, windows)).containsExactly(ENTRIES);
        assertThat(read(bytes, UTF_8))
                .containsExactly(
                        ENTRIES[0],
                        "3! it is not text in UTF-8; if 'caf\u00e9' looks right, add --encoding windows-1252, else save"
                                + " the file as UTF-8");
    }

    @Test
    void textHasNoNulCharacters() throws IOException {
        String reason = "it has a NUL character: it is not text, or UTF-16 without a byte-order mark; save the"
                + " file as UTF-8";

        assertThat(read("key,value\ncart,mi\0lk\nlast,ok\n")).containsExactly("2! " + reason, "3 last=ok");
        assertThatThrownBy(() -> read(TABLE.getBytes(StandardCharsets.UTF_16LE), UTF_8))
                .hasMessageStartingWith(reason);
    }

    @Test
    void compressedFilesAreKnownByTheirContent() throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(gzip)) {
            out.write(TABLE.getBytes(UTF_8));
        }
        ByteArrayOutputStream zstd = new ByteArrayOutputStream();
        try (ZstdOutputStream out = new ZstdOutputStream(zstd)) {
            out.write(TABLE.getBytes(UTF_8));
        }

        assertThat(read(gzip.toByteArray(), UTF_8)).containsExactly(ENTRIES);
        assertThat(read(zstd.toByteArray(), UTF_8)).containsExactly(ENTRIES);
        assertThatThrownBy(() -> read(java.util.Arrays.copyOf(zstd.toByteArray(), 30), UTF_8))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> read("PK\u0003\u0004")).hasMessageContaining("workbook");
    }

    @Test
    void compressedFilesMayBeJoined() throws IOException {
        List<InputStream> parts = new ArrayList<>();
        for (String part : List.of("a\t1\n", "b\t2\n", "c\t3\n")) {
            parts.add(new ByteArrayInputStream(gzip(part)));
        }
        InputStream pipe = new SequenceInputStream(Collections.enumeration(parts)); // delivers one part at a time

        assertThat(read(pipe, format(UTF_8))).containsExactly("1 a=1", "2 b=2", "3 c=3");
        assertThat(read(joined(gzip("a\t1\n"), new byte[600]), UTF_8))
                .as("a tape's padding")
                .containsExactly("1 a=1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 9, 12, 20, 50})
    void aDamagedPartOfAJoinedFileIsAnError(int length) throws IOException {
        byte[] rest = Arrays.copyOf(gzip("b\t" + "x".repeat(10_000) + "\nc\t3\n"), length);
        byte[] damaged = rest.clone();
        damaged[0]++;

        for (byte[] second : List.of(rest, damaged)) {
            assertThatThrownBy(() -> read(joined(gzip("a\t1\n"), second), UTF_8))
                    .hasMessageStartingWith("it is incomplete or damaged: ");
        }
        byte[] zstd = joined(Zstd.compress("a\t1\n".getBytes(UTF_8)), damaged);
        assertThatThrownBy(() -> read(zstd, UTF_8)).hasMessageStartingWith("it is incomplete or damaged: ");
    }

    @Test
    void gzipFileThatEndsWithinItsTrailerIsAnErrorWithAReason() throws IOException {
        byte[] whole = gzip("a\t1\n");

        assertThatThrownBy(() -> read(Arrays.copyOf(whole, whole.length - 4), UTF_8))
                .hasMessage("it is incomplete or damaged: it ends too early");
    }

    /** The unpacker has a buffer of 64 KiB, and looks for the next part at its end in another way. */
    @Test
    void aDamagedPartIsFoundWhereverTheOneBeforeEnds() throws IOException {
        byte[] damaged = gzip("b\t2\n");
        damaged[0]++;
        for (int length = 65_490; length < 65_530; length++) {
            ByteArrayOutputStream first = new ByteArrayOutputStream();
            try (GZIPOutputStream out = new GZIPOutputStream(first) {
                {
                    def.setLevel(Deflater.NO_COMPRESSION);
                }
            }) {
                out.write(("a\t" + "x".repeat(length - 3) + "\n").getBytes(UTF_8));
            }
            byte[] whole = joined(first.toByteArray(), gzip("b\t2\n"));

            assertThat(read(whole, UTF_8)).hasSize(2);
            assertThatThrownBy(() -> read(joined(first.toByteArray(), damaged), UTF_8))
                    .hasMessageStartingWith("it is incomplete or damaged");
        }
    }

    @Test
    void framesOfPzstdAreRead() throws IOException {
        byte[] skipped = HexFormat.of().parseHex("502a4d180400000010000000");

        assertThat(read(joined(skipped, Zstd.compress("a\t1\n".getBytes(UTF_8))), UTF_8))
                .containsExactly("1 a=1");
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(gzip)) {
            out.write(text.getBytes(UTF_8));
        }
        return gzip.toByteArray();
    }

    private static byte[] joined(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    @Test
    void textIsReadUnchanged() throws IOException {
        assertThat(read("key,value\n a ,=1+1 \n007,1E5\n#x,\"\"\"q\"\"\"\nempty,\nhalf,5\" pipe\n"))
                .containsExactly("2  a ==1+1 ", "3 007=1E5", "4 #x=\"q\"", "5 empty=", "6 half=5\" pipe");
    }

    @Test
    void ambiguousRowsAreMistakes() throws IOException {
        assertThat(read("key,value\ncart,milk,tea\nalone\n,x\nd, \"q\"\nlast,ok\n"))
                .containsExactly(
                        "2! it has more than two cells; a value with ',' in it needs quotes",
                        "3! it has no value",
                        "4! a key has 1 to 1024 bytes, not 0",
                        "5! there is a space before a quote; delete the space",
                        "6 last=ok");
        assertThat(read("a\tb\nno tab\na\tb\tc\nk\t\"x\"\n"))
                .extracting(line -> line.replaceFirst("(;| in front).*", ""))
                .containsExactly(
                        "1 a=b",
                        "2! it has no tab between key and value",
                        "3! it has more than one tab",
                        "4! it has a quote");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "c,\"d\ne,f\ng,\"\"\n",
                "c,\"d\ne,f\ng,\"\"",
                "c,\"d\" e\ne,f\ng,\"\"\n",
                "c,\"d\ne,f\ng,\"\"\n\"h\",\"i\"\n"
            })
    void aBadlyQuotedRowIsTheOnlyOneThatIsLost(String rows) throws IOException {
        assertThat(read("key,value\na,\"b\nb\"\n" + rows))
                .startsWith(
                        "2 a=b\nb",
                        "4! a cell with a quote in it must begin and end with quotes, and double the quote itself",
                        "5 e=f",
                        "6 g=")
                .noneMatch(line -> line.startsWith("7!"));
    }

    @Test
    void tablesMayNumberTheirRows() throws IOException {
        assertThat(read(",key,value\n0,cart,milk\n1,tea,\n")).containsExactly("2 cart=milk", "3 tea=");
        assertThat(read(",key,value\n0,cart,milk,tea\n"))
                .singleElement()
                .asString()
                .startsWith("2! it has more");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "key\tvalue\n"})
    void linesOfDatabasesHaveEscapes(String header) throws IOException {
        String rows = "a\tx\\ny\nb\tC:\\\\new\nc\t\\N\nd\t\"q\" \\t\n";

        assertThat(read(header + rows, Optional.of(true)))
                .extracting(line -> line.replaceFirst("^[0-9]+", ""))
                .containsExactly(
                        " a=x\ny",
                        " b=C:\\new",
                        "! it has \\N for no value; --no-escapes takes it as text",
                        " d=\"q\" \t");
        assertThat(read(header + "a\tx\\ny\nc\t\\N\n", Optional.of(false)))
                .extracting(line -> line.replaceFirst("^[0-9]+", ""))
                .containsExactly(" a=x\\ny", " c=\\N");
    }

    @Test
    void aBackslashThatMayEscapeIsNotGuessed() throws IOException {
        assertThat(read("a\tx\\ny\nb\tC:\\Users\\new\nc\tNULL\n"))
                .extracting(line -> line.replaceFirst("(:| for) .*", ""))
                .containsExactly("1! it has a backslash", "2 b=C:\\Users\\new", "3! it has NULL");
        assertThat(read("key\tvalue\na\t\"C:\\new\"\n")).containsExactly("2 a=C:\\new");
        assertThat(read("key,value\na,C:\\new\nb,\"NULL\"\nc,NULL\n"))
                .containsExactly(
                        "2 a=C:\\new", "3 b=NULL", "4! it has NULL for no value; --no-escapes takes it as text");
    }

    @Test
    void filesWithoutAKnownFormatAreRefused() {
        assertThatThrownBy(() -> read("cart,milk\n")).hasMessageContaining("begins with 'cart,milk'");
        assertThatThrownBy(() -> read("key,value,price\na,b,c\n")).hasMessageContaining("names the column 'price'");
        assertThatThrownBy(() -> read("a\tb\nkey\tvalue\n")).hasMessageContaining("line 1 stands above the header");
    }

    @Test
    void jsonLinesHaveKeysAndVersionsInBase64() throws IOException {
        String lines = """
                {"key":"cart","size":4,"versions":[{"contentType":"text/plain",\
                "lastModified":"2026-01-01T00:00:00.5Z","value":"bWlsaw=="},{"value":""}]}

                {"keyBase64":"/w==","versions":[{"expires":"2027-01-01T00:00:00Z","value":"/w=="}]}
                """;

        try (ImportFile file = ImportFile.open(
                new ByteArrayInputStream(lines.getBytes(UTF_8)), format(UTF_8), 0, new Warnings(_ -> {}))) {
            Line.Entry cart = (Line.Entry) file.next().orElseThrow();
            assertThat(cart.versions()).extracting(Version::contentType).containsExactly("text/plain", Version.BYTES);
            assertThat(cart.versions().get(0).modified()).contains(Instant.parse("2026-01-01T00:00:00.5Z"));
            Line.Entry binary = (Line.Entry) file.next().orElseThrow();
            assertThat(binary.number()).isEqualTo(3);
            assertThat(binary.key().bytes()).containsExactly(0xff);
            assertThat(binary.versions().get(0).value()).containsExactly(0xff);
            assertThat(binary.versions().get(0).expires()).contains(Instant.parse("2027-01-01T00:00:00Z"));
            assertThat(file.next()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"key\":\"a\"}                                           | it has no 'value'",
                "{\"key\":\"a\",\"value\":1.50}                              | 'value' must be a string; in jq, "
                        + "'tojson'",
                "{\"key\":\"a\",\"value\":null}                              | it has no 'value'",
                "{\"key\":\"a\",\"value\":\"\\ud83d\"}                         | the value is not valid Unicode",
                "{\"key\":\"\\ud83d\",\"value\":\"b\"}                         | the text is not valid Unicode",
                "{\"key\":\"a\",\"fieldExpires\":{\"\\ud83d\":1}}           | it is not JSON: Broken surrogate",
                "{\"key\":\"a\",\"value\":\"\",\"base64\":2}                 | 'base64' must be true or false",
                "{\"key\":\"a\",\"value\":\"\",\"expiration_ttl\":\"1h\"}    | 'expiration_ttl' must be a positive",
                "{\"key\":\"a\",\"value\":\"\",\"expiration\":1900000000000} | 'expiration' must be in seconds",
                "{\"after\":\"x\"}                                           | it is the cursor",
                "{\"key\":\"a\",\"versions\":[]}                               | 'versions' must be a list",
                "{\"key\":\"a\",\"versions\":[{\"value\":\"b c\"}]}            | 'value' is not in base64: 'b c'",
                "{\"key\":\"a\",\"versions\":[{\"value\":null}]}               | it has no 'value'",
                "{\"key\":\"a\",\"versions\":[{\"value\":\"\",\"expires\":1}]} | 'expires' must be a time",
                "{\"key\":\"\",\"versions\":[{\"value\":\"\"}]}                | a key has 1 to 1024 bytes",
                "{\"versions\":[{\"value\":\"\"}]}                             | it needs one of 'key' and 'keyBase64'",
                "{\"key\":\"a\",\"key\":\"b\"}                                 | it is not JSON: Duplicate field",
                "{\"key\":\"a\",                                               | the file is incomplete",
                "{\"key\":\"a\"} x                                             | it is not JSON"
            })
    void lineThatIsNotAnEntryIsAMistake(String lineAndReason) throws IOException {
        String[] parts = lineAndReason.split(" +\\| ", -1);

        assertThat(read(parts[0])).singleElement().asString().startsWith("1! " + parts[1]);
    }

    @Test
    void jsonLinesMayHaveValuesAsText() throws IOException {
        assertThat(read("{\"key\":\"a\",\"value\":\"caf\u00e9\\n\"}\n{\"value\":\"\",\"key\":\"b\",\"id\":7}\n"))
                .containsExactly("1 a=caf\u00e9\n", "2 b=");
    }

    /** Nodes drop these spaces too. Otherwise a second import would find another type, and write the key again. */
    @Test
    void spacesAroundAContentTypeAreDropped() throws IOException {
        String line = """
                {"key":"cart","versions":[{"contentType":" text/plain; charset=utf-8\\t","value":""},\
                {"contentType":" ","value":"/w=="}]}
                """;

        try (ImportFile file = ImportFile.open(
                new ByteArrayInputStream(line.getBytes(UTF_8)), format(UTF_8), 0, new Warnings(_ -> {}))) {
            Line.Entry cart = (Line.Entry) file.next().orElseThrow();
            assertThat(cart.versions())
                    .extracting(Version::contentType)
                    .containsExactly("text/plain; charset=utf-8", Version.BYTES);
        }
    }

    @Test
    @Tag("ci")
    void aValueOfTheLargestSizeIsRead() throws IOException {
        byte[] value = new byte[16 << 20];
        String line = "{\"key\":\"a\",\"versions\":[{\"value\":\""
                + java.util.Base64.getEncoder().encodeToString(value) + "\"}]}";

        try (ImportFile file = ImportFile.open(
                new ByteArrayInputStream(line.getBytes(UTF_8)), format(UTF_8), 0, new Warnings(_ -> {}))) {
            Line.Entry entry = (Line.Entry) file.next().orElseThrow();
            assertThat(entry.versions().get(0).value()).hasSize(value.length);
        }
    }

    private static ImportFile.Format format(Charset encoding) {
        return new ImportFile.Format(encoding, Optional.empty(), Optional.of(WRITTEN), InstantSource.system());
    }

    private static List<String> read(String text) throws IOException {
        return read(text.getBytes(UTF_8), UTF_8);
    }

    private static List<String> read(String text, Optional<Boolean> hasEscapes) throws IOException {
        return read(
                new ByteArrayInputStream(text.getBytes(UTF_8)),
                new ImportFile.Format(UTF_8, hasEscapes, Optional.of(WRITTEN), InstantSource.system()));
    }

    private static List<String> read(byte[] bytes, Charset encoding) throws IOException {
        return read(new ByteArrayInputStream(bytes), format(encoding));
    }

    private static List<String> read(InputStream bytes, ImportFile.Format format) throws IOException {
        List<String> read = new ArrayList<>();
        try (ImportFile file = ImportFile.open(bytes, format, 1, new Warnings(_ -> {}))) {
            for (Optional<Line> line = file.next(); line.isPresent(); line = file.next()) {
                if (line.get() instanceof Line.Entry entry) {
                    byte[] value = entry.versions().get(0).value();
                    read.add(entry.number() + " " + entry.key() + "=" + new String(value, UTF_8));
                } else if (line.get() instanceof Line.Mistake mistake) {
                    read.add(mistake.number() + "! " + mistake.reason());
                }
            }
            assertThat(file.fractionRead()).contains(1.0);
        }
        return read;
    }
}
