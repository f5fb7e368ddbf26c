package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Puts values that are larger than the space that a node's log has reserved, so that they meet a full disk at once. */
final class LargePuts implements AutoCloseable {
    private static final int KEYS = 6;
    private static final int BYTES = 1 << 20;

    private final Cluster cluster;
    private final StatorClient client;
    private final Map<Key, Integer> acknowledged = new HashMap<>();
    private final Set<Integer> perhapsLate = new HashSet<>(); // may stand beside a later value
    private final List<String> failures = new ArrayList<>();
    private int next;

    LargePuts(Cluster cluster) {
        this.cluster = cluster;
        this.client = cluster.client();
    }

    /** Overwrites each key once. */
    void putAll() throws InterruptedException {
        for (int i = 0; i < KEYS; i++) {
            Key key = Key.of("large/" + i);
            int number = next++;
            long begun = System.nanoTime();
            WriteResult result = client.blocking().put(key, value(number));
            if (result instanceof WriteResult.Written written) {
                acknowledged.put(key, number);
                if (KeyHistory.isPerhapsTwice(written, System.nanoTime() - begun)) {
                    perhapsLate.add(number);
                }
            } else {
                failures.add(key + ": " + result);
                if (result instanceof WriteResult.Unknown) {
                    perhapsLate.add(number);
                }
            }
        }
    }

    List<String> failures() {
        return failures;
    }

    /** Checks that every node returns the last acknowledged value of each key, or a later one of unknown outcome. */
    void assertAreStored() throws InterruptedException {
        assertThat(acknowledged).isNotEmpty();
        for (Cluster.Node node : cluster.nodes()) {
            try (StatorClient atOne = cluster.patientClientOf(node)) {
                for (Map.Entry<Key, Integer> key : acknowledged.entrySet()) {
                    int last = key.getValue();
                    assertThat(numbersIn(atOne.blocking().get(key.getKey())))
                            .as("values of %s at %s, where %d was acknowledged", key.getKey(), node.name(), last)
                            .anyMatch(number -> number >= last)
                            .allMatch(number -> number == last || perhapsLate.contains(number));
                }
            }
        }
    }

    private static List<Integer> numbersIn(ReadResult read) {
        List<Integer> numbers = new ArrayList<>();
        for (byte[] value : ChaosUser.bytesIn(read)) {
            int number = ByteBuffer.wrap(value).getInt();
            assertThat(Arrays.equals(value, value(number)))
                    .as("value %d is whole", number)
                    .isTrue();
            numbers.add(number);
        }
        return numbers;
    }

    /** Returns the number, followed by random bytes, which cannot be compressed. */
    private static byte[] value(int number) {
        byte[] value = new byte[BYTES];
        new SplittableRandom(number).nextBytes(value);
        ByteBuffer.wrap(value).putInt(number);
        return value;
    }

    @Override
    public void close() {
        client.close();
    }
}
