package dev.stator.e2e.compare;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** Changes one field of a JSON object. Each number has two such objects: one of fields, and one as a plain value. */
record JsonObjects(StatorClient client) {
    static final int FIELDS = 20;

    private static final int LOAD_IN_FLIGHT_MAX = 32;
    private static final WriteOptions AS_JSON = WriteOptions.PLAIN.withContentType("application/json");
    private static final String FIRST =
            IntStream.range(0, FIELDS).mapToObj(field -> member(field, 0)).collect(joining(",", "{", "}"));

    /** Writes both objects of each number below the count. */
    void load(long count) {
        List<CompletableFuture<WriteResult>> writes = new ArrayList<>();
        for (long number = 0; number < count; number++) {
            writes.add(client.patch(patched(number), FIRST));
            writes.add(client.put(updated(number), FIRST.getBytes(UTF_8), AS_JSON));
            if (writes.size() >= LOAD_IN_FLIGHT_MAX || number == count - 1) {
                writes.forEach(write -> StatorServers.requireWritten(write.join()));
                writes.clear();
            }
        }
    }

    CompletionStage<?> patch(long number, int field, long value) {
        return client.patch(patched(number), "{" + member(field, value) + "}")
                .thenAccept(StatorServers::requireWritten);
    }

    /** Gets the plain value, and puts it with the context. Of siblings, the first one counts. */
    CompletionStage<?> update(long number, int field, long value) {
        return client.update(
                        updated(number),
                        versions -> versions.get(0),
                        object -> with(object.orElseThrow(), field, value))
                .thenAccept(StatorServers::requireWritten);
    }

    private static Key patched(long number) {
        return Key.of("patched-" + number);
    }

    private static Key updated(long number) {
        return Key.of("updated-" + number);
    }

    /** All members have the same length, so the place of a field follows from its number. */
    private static byte[] with(byte[] object, int field, long value) {
        byte[] member = member(field, value).getBytes(UTF_8);
        System.arraycopy(member, 0, object, 1 + field * (member.length + 1), member.length);
        return object;
    }

    private static String member(int field, long value) {
        return "\"field-" + (char) ('a' + field) + "\":\"" + HexFormat.of().toHexDigits(value) + "\"";
    }
}
