package dev.stator.e2e.large;

import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import java.util.Arrays;
import java.util.SplittableRandom;

/** The keys of a store. Each key has a number, from which its name and its incompressible value follow. */
public record DataSet(long keys, int valueBytes, int partitions) {
    /** How many keys a node or a region misses. Their numbers follow those of the loaded keys. */
    static final int MISSED_KEYS = 2_000;

    private static final long KEYS_MAX = 1_000_000_000L;
    private static final int VALUE_BYTES_MAX = 1 << 20;

    public DataSet {
        if (keys < MISSED_KEYS || keys > KEYS_MAX) {
            throw new IllegalArgumentException("--keys must be " + MISSED_KEYS + " to " + KEYS_MAX + ", not " + keys);
        }
        if (valueBytes < 1 || valueBytes > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException("--value-bytes must be 1 to " + VALUE_BYTES_MAX + ", not " + valueBytes);
        }
        if (partitions < 16 || Integer.bitCount(partitions) != 1) {
            throw new IllegalArgumentException("--partitions must be a power of two from 16 on, not " + partitions);
        }
    }

    public String name() {
        return keys + "x" + valueBytes + "-p" + partitions;
    }

    /** Returns the size of all keys and values. */
    public long liveBytes() {
        return keys * (keyName(0).length() + valueBytes);
    }

    public Key key(long number) {
        return Key.of(keyName(number));
    }

    /** Returns a prefix that exactly ten loaded keys have. */
    String prefixOfTen() {
        String name = keyName(keys / 2);
        return name.substring(0, name.length() - 1);
    }

    public byte[] value(long number) {
        byte[] value = new byte[valueBytes];
        new SplittableRandom(number).nextBytes(value);
        return value;
    }

    /** Returns whether a read of this key gives its value. A put that was sent twice may have left it twice. */
    boolean isReadable(StatorClient client, long number) throws InterruptedException {
        ReadResult result = client.blocking().get(key(number));
        if (result instanceof ReadResult.Siblings siblings) {
            return siblings.versions().stream().allMatch(version -> Arrays.equals(version.value(), value(number)));
        }
        return result instanceof ReadResult.Found found && Arrays.equals(found.value(), value(number));
    }

    /** Hints are off, so that only a comparison finds what a node has missed. */
    String manifest(int nodes) {
        return manifestWithHints(nodes) + "  hintedHandoff: {maxBytesPerNode: \"0\"}\n";
    }

    String manifestWithHints(int nodes) {
        return """
                apiVersion: stator.dev/v1alpha1
                kind: KeyValueStore
                metadata: {name: cart}
                spec:
                  replication: {factor: 3, readQuorum: 2, writeQuorum: 2}
                  partitions: %d
                  nodePools:
                  - {name: std, replicas: %d, capacityWeight: 100, storage: {size: 1Ti}}
                """.formatted(partitions, nodes);
    }

    public static String keyName(long number) {
        return "key-" + Long.toString(10 * KEYS_MAX + number).substring(1);
    }
}
