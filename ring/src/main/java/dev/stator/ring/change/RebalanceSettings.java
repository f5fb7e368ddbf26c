package dev.stator.ring.change;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The settings that change in running nodes, since restarts wait for the moves that they govern. A driver writes them
 * to a properties file beside the certificate of the internode authority, and nodes read it every few seconds.
 *
 * @param maxConcurrentTransfers how many partitions a node copies at a time
 * @param targetP99Millis the latency of requests above which background work slows down
 */
public record RebalanceSettings(int maxConcurrentTransfers, int targetP99Millis) {
    public static final String FILE_NAME = "rebalance.properties";
    public static final int TRANSFERS_MAX = 1_000;
    public static final int TARGET_MILLIS_MAX = 10_000;

    private static final String TRANSFERS = "maxConcurrentTransfers";
    private static final String TARGET = "targetP99Millis";

    public RebalanceSettings {
        requireRange(TRANSFERS, maxConcurrentTransfers, TRANSFERS_MAX);
        requireRange(TARGET, targetP99Millis, TARGET_MILLIS_MAX);
    }

    /**
     * Reads the file's text. It ignores other keys, which a later release may write.
     *
     * @throws IllegalArgumentException if a setting is missing or invalid
     */
    public static RebalanceSettings parse(String text) {
        Properties file = new Properties();
        try {
            file.load(new StringReader(text));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new RebalanceSettings(number(file, TRANSFERS), number(file, TARGET));
    }

    public String text() {
        return TRANSFERS + "=" + maxConcurrentTransfers + "\n" + TARGET + "=" + targetP99Millis + "\n";
    }

    private static int number(Properties file, String key) {
        String value = file.getProperty(key, "").strip();
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(key + " must be a whole number, not '" + value + "'", e);
        }
    }

    private static void requireRange(String key, int value, int most) {
        if (value < 1 || value > most) {
            throw new IllegalArgumentException(key + " must be from 1 to " + most + ", not " + value);
        }
    }
}
