package dev.stator.node.version;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a version expires, and how it is stored (PROTOCOL rule 21). */
class ExpiryTest {
    private static final long TIME = 1_765_000_000_000L;
    private static final long TTL = 60_000;
    private static final Actor ACTOR = new Actor(7, 1);
    private static final KeyState MILK = put(KeyState.EMPTY, "milk", Spelled.withTtl("text/plain", TTL));

    @ParameterizedTest
    @CsvSource({"-1, true", "59999, true", "60000, false", "60001, false", "9999999999, false"})
    void valueIsThereUntilItsMoment(long after, boolean isThere) {
        KeyState seen = MILK.at(TIME + after);

        assertThat(seen.values()).hasSize(isThere ? 1 : 0);
        assertThat(seen.live()).as("a tombstone remains").hasSize(1);
        assertThat(CausalContext.of(seen)).as("the context of a read").isEqualTo(CausalContext.of(MILK));
    }

    @Test
    void otherVersionsOfTheKeyStay() {
        KeyState both = put(MILK, "tea", "text/plain");

        assertThat(both.at(TIME + TTL).values())
                .extracting(version -> version.sibling().contentType())
                .containsExactly("text/plain");
        assertThat(put(KeyState.EMPTY, "tea", "text/plain")
                        .at(Long.MAX_VALUE - 1)
                        .values())
                .hasSize(1);
    }

    @Test
    void ageOfAnExpiredValueBeginsAtItsMoment() {
        assertThat(MILK.isOld(new AgeLimits(Long.MAX_VALUE, TIME + TTL))).isFalse();
        assertThat(MILK.isOld(new AgeLimits(0, TIME + TTL + 1))).isTrue();
        assertThat(put(MILK, "tea", "text/plain").isOld(new AgeLimits(Long.MAX_VALUE, Long.MAX_VALUE)))
                .isFalse();
    }

    @Test
    void storedValueIsReadBack() {
        StoredRecord record = new StoredRecord(MILK, ACTOR);

        Sibling read =
                StoredRecord.decoded(record.encoded()).state().live().get(0).sibling();

        assertThat(read).isEqualTo(MILK.live().get(0).sibling());
        assertThat(read.contentType()).isEqualTo("text/plain");
        assertThat(read.expires()).isEqualTo(TIME + TTL);
        assertThat(read.withoutBytes().expires()).isEqualTo(TIME + TTL);
    }

    /** Nodes of release 18b957b read states in this way. They find a value with a longer type, and nothing unknown. */
    @Test
    void nodeWithoutExpiryReadsTheValue() {
        ByteSink sink = new ByteSink(64);
        StateCodec.write(MILK, sink);

        ByteSource source = new ByteSource(sink.toByteArray(), 0, sink.length());

        assertThat(StateCodec.readDots(source)).isEqualTo(MILK.known());
        assertThat(source.varint()).as("versions").isEqualTo(1);
        assertThat(StateCodec.readActor(source)).isEqualTo(ACTOR);
        assertThat(source.varint()).as("counter").isEqualTo(1);
        assertThat(source.int8()).as("a value, with its bytes").isEqualTo(3);
        source.int64();
        assertThat(source.varint()).isEqualTo(TIME);
        assertThat(source.int64()).isEqualTo(WriteIdentity.hash(bytes("milk")));
        assertThat(source.text(1024)).isEqualTo("text/plain;stator-ttl=60000");
        assertThat(source.sized(4)).isEqualTo(bytes("milk"));
        assertThat(source.varint()).as("replaced writes").isZero();
        source.finish();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "5",
                "text/plain",
                "text/plain; charset=utf-8",
                "text/plain;stator-ttl=",
                "text/plain;stator-ttl=x1",
                "text/plain;stator-ttl=01",
                "stator/field;name=\"",
                "stator/field;name=\"tea\";a=b",
                "stator/patch",
                "stator/patch;mode=merged",
                "text/plain;stator-ttl=1;a=1",
                "text/plain;stator-ttl=1234567890123"
            })
    void otherTypesAreLeftAsTheyAre(String type) {
        assertThat(StoredType.parse(type)).isEqualTo(VersionType.ofValue(type));
        assertThat(StoredType.of(VersionType.ofValue(type))).isEqualTo(type);
    }

    @Test
    void longestLifetimeFitsIntoTheParameter() {
        long tenYears = 3_650L * 86_400_000;

        String stored = StoredType.of(VersionType.ofValue("a/b").withTtl(tenYears));

        assertThat(StoredType.parse(stored).ttlMillis()).isEqualTo(tenYears);
        assertThat(stored).hasSize("a/b".length() + StoredType.TTL_LENGTH_MAX);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NONE         | a/b  | 5 | a/b;stator-ttl=5
            FIELD        | t"ea | 5 | stator/field;name="t"ea";stator-ttl=5
            FIELD        | ''   | 0 | stator/field;name=""
            MERGE_PATCH  | ''   | 7 | stator/patch;mode=merge;stator-ttl=7
            WHOLE_OBJECT | ''   | 0 | stator/patch;mode=replace
            REPLACED     | tea  | 0 | stator/replaced;name="tea"
            REMOVED      | tea  | 0 | stator/removed;name="tea"
            """)
    void typesKeepTheirReleasedSpelling(FieldRole role, String label, long ttlMillis, String stored) {
        VersionType type = new VersionType(role, label, ttlMillis);

        assertThat(StoredType.of(type)).isEqualTo(stored);
        assertThat(StoredType.parse(stored)).isEqualTo(type);
    }

    private static KeyState put(KeyState before, String value, String type) {
        long hash = WriteIdentity.hash(bytes(value));
        WriteIdentity write = Spelled.identity(value, Sibling.Kind.VALUE, hash, type);
        return before.put(CausalContext.EMPTY, Spelled.value(write, TIME, type, hash, bytes(value)), ACTOR)
                .state();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
