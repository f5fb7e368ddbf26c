package dev.stator.node.rocks;

import dev.stator.node.port.NoTelemetry;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.record.MerkleLeaves;
import dev.stator.node.record.RecordReader;
import dev.stator.node.record.Records;
import dev.stator.node.rocks.database.RocksOptions;
import dev.stator.node.rocks.directory.DataDirectory;
import dev.stator.node.version.StoredRecord;
import dev.stator.ring.Key;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Writes records with their leaves until the process is killed, and prints each durable write as {@code ack KEY
 * SEQUENCE .}. Its arguments are a directory and the first sequence number.
 */
final class KilledWriter {
    static final int KEYS = 40;
    private static final int IN_FLIGHT = 100;
    private static final String PADDING = "x".repeat(1000);
    private static final String BLOB_PADDING = "x".repeat(32 * 1024);
    private static final int WRITES_PER_BLOB = 7;
    private static final int BLOB_KEYS = 100;
    private static final long MIB = 1 << 20;

    private final Records records;
    private final PrintStream out = new PrintStream(System.out, true);
    private long next;

    private KilledWriter(Storage storage, long first) {
        MerkleLeaves leaves = new MerkleLeaves(storage, TestRecords.SETTINGS.partitions(), 1);
        this.records = new Records(storage, Table.RECORDS, new NoTelemetry(), 0, leaves);
        this.next = first;
    }

    /** Returns options with small buffers, so that the process writes tables and recycles log files while it runs. */
    static RocksOptions options() {
        return new RocksOptions(MIB, MIB, 8 * MIB, 3, 2, 1, 100, MIB, Duration.ZERO, 1);
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        DataDirectory directory = DataDirectory.open(Path.of(args[0]), TestRecords.SETTINGS);
        RocksEngine engine = RocksEngine.open(
                directory, options(), fatal -> Runtime.getRuntime().halt(3));
        ExecutorService loop = Executors.newSingleThreadExecutor();
        Storage storage = engine.storage(loop);
        loop.execute(() -> {
            KilledWriter writer = new KilledWriter(storage, Long.parseLong(args[1]));
            for (int i = 0; i < IN_FLIGHT; i++) {
                writer.writeNext();
            }
        });
        while (true) { // until the kill, which thus often meets a collection of blobs
            engine.blobs().steer();
            Thread.sleep(1);
        }
    }

    /** Returns the value of a key, which contains the sequence number. */
    static String value(long sequence) {
        return sequence + " " + (isBlob(sequence) ? BLOB_PADDING : PADDING);
    }

    static long sequenceOf(String value) {
        return Long.parseLong(value.substring(0, value.indexOf(' ')));
    }

    private static boolean isBlob(long sequence) {
        return sequence % WRITES_PER_BLOB == 0;
    }

    /** Blobs are overwritten in no order, so their files have live blobs beside garbage. */
    private static String key(long sequence) {
        return isBlob(sequence) ? "blob" + new SplittableRandom(sequence).nextInt(BLOB_KEYS) : "k" + sequence % KEYS;
    }

    private void writeNext() {
        long sequence = next++;
        String key = key(sequence);
        records.take(Key.of(key), new RecordReader() {
            @Override
            public void found(StoredRecord before) {
                StoredRecord record = TestRecords.record(value(sequence));
                records.write(Key.of(key), record, acknowledging(key, sequence));
            }

            @Override
            public void failed(String reason) {
                throw new IllegalStateException(reason);
            }
        });
    }

    private Storage.Progress acknowledging(String key, long sequence) {
        return new Storage.Progress() {
            @Override
            public void applied() {}

            @Override
            public void durable() {
                out.println("ack " + key + " " + sequence + " .");
                writeNext();
            }

            @Override
            public void failed(String reason) {
                throw new IllegalStateException(reason);
            }
        };
    }
}
