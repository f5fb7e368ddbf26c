package dev.stator.cli.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.cli.formats.Version;
import dev.stator.client.Context;
import dev.stator.ring.Utf8;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredKeyTest {
    /** Versions are written as value@second. A capital letter has the mark of an incomplete import. */
    @ParameterizedTest
    @CsvSource({
        "a@5,     '',      WRITTEN, WRITTEN",
        "a@5,     a@9,     SAME,    SAME",
        "a@5,     b@9,     KEPT,    WRITTEN",
        "a@5,     b@5,     KEPT,    WRITTEN",
        "a@5,     b@4,     WRITTEN, WRITTEN",
        "a@5 b@5, a@9,     KEPT,    WRITTEN",
        "a@5 b@6, a@5,     WRITTEN, WRITTEN",
        "a@5 b@5, B@9,     WRITTEN, WRITTEN",
        "a@5 b@5, B@9 a@9, WRITTEN, WRITTEN",
        "a@5 b@5, B@9 a@9 b@9, WRITTEN, WRITTEN",
        "a@5 b@5, B@9 a@9 b@9 c@9, SAME, WRITTEN",
        "a@5 b@5 B@5, B@9 a@9 b@9, SAME, SAME",
        "a@5 b@5, B@9 c@9, KEPT,    WRITTEN",
        "a@5 b@5, C@9,     KEPT,    WRITTEN",
        "a@5 b@5, b@9 a@9, SAME,    SAME",
        "a@5,     a@9 b@9, SAME,    WRITTEN",
        "a@5,     a@9 a@9, SAME,    WRITTEN",
        "a@5 a@5, a@9 a@9, SAME,    SAME",
        "a@5 b@5, a@9 c@9, KEPT,    WRITTEN",
        "a@9 b@2, a@5 c@5, WRITTEN, WRITTEN"
    })
    void newerValuesStayUnlessTheImportReplacesThem(
            String file, String store, KeyResult.Done plain, KeyResult.Done replacing) {
        StoredKey stored = new StoredKey(versions(store), new Context("seen"), true);

        assertThat(stored.importing(versions(file), false, Instant.EPOCH)).isEqualTo(plain);
        assertThat(stored.importing(versions(file), true, Instant.EPOCH)).isEqualTo(replacing);
    }

    /** The field tea of the file has expired. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"jam\":[0.1],\"tea\":2} | SAME",
                "{\"jam\":[0.1]} | SAME",
                "{\"jam\":[0.1],\"tea\":3} | WRITTEN",
                "{\"jam\":[0.10000000000000000001]} | WRITTEN",
                "{\"tea\":2} | WRITTEN",
                "{\"egg\":1,\"jam\":[0.1]} | WRITTEN",
                "no JSON | WRITTEN"
            })
    void objectIsUnchangedInAnotherOrderAndWithoutItsExpiredFields(String store, KeyResult.Done replacing) {
        Version file = json("{\"tea\": 2, \"jam\": [ 0.1 ]}").asFields(Map.of("tea", Instant.EPOCH));
        StoredKey stored = new StoredKey(
                List.of(store.startsWith("{") ? json(store).asFields(Map.of("tea", Instant.EPOCH)) : json(store)),
                new Context("seen"),
                true);

        assertThat(stored.importing(List.of(file), true, Instant.EPOCH)).isEqualTo(replacing);
    }

    /** A value is plain, or an object whose field tea expires never or at that second. The store's is newer. */
    @ParameterizedTest
    @CsvSource({
        "never, never, SAME, SAME",
        "900, 900, SAME, SAME",
        "plain, plain, SAME, SAME",
        "never, 900, KEPT, WRITTEN",
        "900, never, KEPT, WRITTEN",
        "900, 905, KEPT, WRITTEN",
        "0, never, KEPT, WRITTEN",
        "never, plain, KEPT, WRITTEN",
        "plain, never, KEPT, WRITTEN",
        "never plain, plain, KEPT, WRITTEN",
        "never plain, plain plain, KEPT, WRITTEN",
        "never plain, plain never, SAME, SAME"
    })
    void kindAndExpiryOfEachFieldCount(String file, String store, KeyResult.Done plain, KeyResult.Done replacing) {
        StoredKey stored = new StoredKey(carts(store), new Context("seen"), true);

        assertThat(stored.importing(carts(file), false, Instant.EPOCH)).isEqualTo(plain);
        assertThat(stored.importing(carts(file), true, Instant.EPOCH)).isEqualTo(replacing);
    }

    @Test
    void objectExpiresWithItsLastField() {
        Instant last = Instant.ofEpochSecond(900);
        Version file = json("{\"jam\":1,\"tea\":2}").asFields(Map.of("jam", last, "tea", last.minusSeconds(60)));
        Version shown = new Version(file.value(), file.contentType(), Optional.empty(), Optional.of(last))
                .with(file.fields().orElseThrow());

        assertThat(new StoredKey(List.of(shown), new Context("seen"), true)
                        .importing(List.of(file), true, Instant.EPOCH))
                .isEqualTo(KeyResult.Done.SAME);
        assertThat(file.asPlain(Instant.EPOCH).expires()).contains(last);
    }

    @Test
    void equalJsonOfAnUnknownKindIsWrittenOnlyToReplaceIt() {
        StoredKey stored = new StoredKey(carts("plain"), new Context("seen"), false);

        assertThat(stored.importing(carts("never"), false, Instant.EPOCH)).isEqualTo(KeyResult.Done.SAME);
        assertThat(stored.importing(carts("never"), true, Instant.EPOCH)).isEqualTo(KeyResult.Done.WRITTEN);
    }

    /** The field old of the file has expired. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                           | KEPT_WITHOUT_FIELDS
            {"items":{"jam":1},"n":1}    | KEPT_WITHOUT_FIELDS
            {"items":{"tea":2},"n":2}    | KEPT
            {"items":3,"n":2,"more":1}   | KEPT
            """)
    void keptObjectThatLacksMembersIsCountedApart(String store, KeyResult.Done result) {
        Version file = json("{\"items\":{\"tea\":1},\"n\":1,\"old\":1}").asFields(Map.of("old", Instant.EPOCH));
        StoredKey stored = new StoredKey(List.of(json(store).asFields(Map.of())), new Context("seen"), true);

        assertThat(stored.importing(List.of(file), false, Instant.EPOCH)).isEqualTo(result);
    }

    @Test
    void objectThatAnImportHasWrittenInPartIsWrittenAgain() {
        String fields =
                IntStream.range(0, 10_001).mapToObj(i -> "\"" + i + "\":1").collect(Collectors.joining(",", "{", "}"));
        Version file = json(fields).asFields(Map.of());
        Version part = ObjectParts.of(file).get(0);
        Version mark = ObjectParts.emptyPart(file).markedIncomplete();

        assertThat(new StoredKey(List.of(mark, part), new Context("seen"), true)
                        .importing(List.of(file), false, Instant.EPOCH))
                .isEqualTo(KeyResult.Done.WRITTEN);
        assertThat(new StoredKey(List.of(mark, file), new Context("seen"), true)
                        .importing(List.of(file), false, Instant.EPOCH))
                .isEqualTo(KeyResult.Done.WRITTEN);
        assertThat(new StoredKey(List.of(part), new Context("seen"), true)
                        .importing(List.of(file), false, Instant.EPOCH))
                .isEqualTo(KeyResult.Done.KEPT_WITHOUT_FIELDS);
    }

    @ParameterizedTest
    @CsvSource({"B@9 a@9, WRITTEN", "B@9 d@9, KEPT", "b@9 a@9, KEPT"})
    void interruptedImportIsRecognisedWithLaterExpiries(String store, KeyResult.Done result) {
        StoredKey stored = new StoredKey(expiringAt(900, store), new Context("seen"), true);

        assertThat(stored.importing(expiringAt(600, "a@5 b@5 c@5"), false, Instant.EPOCH))
                .isEqualTo(result);
    }

    /** The sibling a of the file has expired, and the key in the store was renewed. */
    @ParameterizedTest
    @CsvSource({"B@9 a@9, 300, WRITTEN", "b@9 a@9, 300, KEPT", "B@9 a@9, 700, EXPIRED"})
    void interruptedImportIsRecognisedAfterASiblingHasExpiredInTheFile(String store, long now, KeyResult.Done result) {
        StoredKey stored = new StoredKey(expiringAt(900, store), new Context("seen"), true);
        List<Version> file = Stream.concat(expiringAt(100, "a@5").stream(), expiringAt(600, "b@5 c@5").stream())
                .toList();

        assertThat(stored.importing(file, false, Instant.ofEpochSecond(now))).isEqualTo(result);
    }

    private static List<Version> expiringAt(long second, String text) {
        Optional<Instant> end = Optional.of(Instant.ofEpochSecond(second));
        return versions(text).stream()
                .map(version -> new Version(version.value(), version.contentType(), version.modified(), end))
                .toList();
    }

    private static List<Version> carts(String kinds) {
        Version cart = json("{\"jam\":1,\"tea\":2}");
        return Stream.of(kinds.split(" "))
                .map(kind -> switch (kind) {
                    case "plain" -> cart;
                    case "never" -> cart.asFields(Map.of());
                    default -> cart.asFields(Map.of("tea", Instant.ofEpochSecond(Long.parseLong(kind))));
                })
                .toList();
    }

    private static Version json(String text) {
        return new Version(Utf8.bytes("the value", text), "application/json", Optional.empty(), Optional.empty());
    }

    private static List<Version> versions(String text) {
        return Stream.of(text.split(" "))
                .filter(version -> !version.isEmpty())
                .map(StoredKeyTest::version)
                .toList();
    }

    private static Version version(String text) {
        Version version = new Version(
                new byte[] {(byte) Character.toLowerCase(text.charAt(0))},
                "",
                Optional.of(Instant.ofEpochSecond(Long.parseLong(text.substring(2)))),
                Optional.empty());
        return Character.isUpperCase(text.charAt(0)) ? version.markedIncomplete() : version;
    }
}
