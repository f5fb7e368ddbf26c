package dev.stator.cli.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.cli.FakeStore;
import dev.stator.cli.formats.Line;
import dev.stator.cli.formats.Version;
import dev.stator.client.Context;
import dev.stator.client.DetailedRead;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import dev.stator.ring.Utf8;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The puts of siblings that expire at different times. The store acknowledges each one with the context "seen". */
class KeyImportTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    @AutoClose
    private FakeStore store;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        store = new FakeStore(directory).answers(204, "text/plain", "");
    }

    @Test
    void markLastsAsLongAsAnySibling() {
        importTaking(0, expiring("old", 900), expiring("new", 60));

        assertThat(puts()).containsExactly("old marked, after read", "old, after read", "new, after seen");
    }

    @Test
    void markOfAnObjectHasNoFields() {
        importTaking(0, expiring("{\"tea\":1}", 900).asFields(Map.of()), expiring("new", 60));

        assertThat(puts()).containsExactly("{} marked, after read", "new, after seen");
    }

    @Test
    void newestSiblingReplacesTheMarkAlthoughItHasExpiredMeanwhile() {
        importTaking(100, expiring("old", 900), expiring("new", 60));

        assertThat(puts()).containsExactly("old marked, after read", "old, after read", "new, after seen");
        assertThat(store.ttl()).isEqualTo("1000ms");
    }

    @Test
    void nothingMoreIsWrittenOnceAllSiblingsHaveExpired() {
        importTaking(1_000, expiring("old", 900), expiring("new", 60));

        assertThat(puts()).containsExactly("old marked, after read");
    }

    private void importTaking(long secondsPerPut, Version... oldestFirst) {
        InstantSource clock = () -> START.plusSeconds(secondsPerPut * puts().size());
        Line.Entry entry = new Line.Entry(1, Key.of("cart"), List.of(oldestFirst));
        DetailedRead read = new DetailedRead(new ReadResult.NotFound(new Context("read"), false), List.of());
        try (StatorClient client = store.patientClient()) {
            KeyImport key = new KeyImport(client.batching(), entry, false, true, clock);

            assertThat(key.after(read).join()).isEqualTo(KeyResult.Done.WRITTEN);
        }
    }

    /** A put that the client has repeated is listed once. */
    private List<String> puts() {
        return store.asked().stream()
                .filter(asked -> asked.method().equals("PUT"))
                .map(put ->
                        put.body() + (put.type().endsWith("incomplete") ? " marked" : "") + ", after " + put.context())
                .distinct()
                .toList();
    }

    private static Version expiring(String value, long seconds) {
        return new Version(
                Utf8.bytes("the value", value), "", Optional.empty(), Optional.of(START.plusSeconds(seconds)));
    }
}
