package dev.stator.e2e.soak;

import dev.stator.client.WriteOptions;
import dev.stator.ring.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A value that several clients get, merge and put. It has the number of its put and the hash of its key, and then one
 * bit for that put and for each put that was merged into it.
 */
final class SharedValue extends SharedKey {
    private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;

    /** The numbers of the versions of a reading, and the union of their contents. */
    record Merged(Set<Long> versions, BitSet content) {}

    /** A put that may be sent. */
    @SuppressWarnings("ArrayRecordComponent") // puts are not compared
    record Put(long number, byte[] bytes) {}

    /** The hash of the bytes of each put, by its number. */
    private final Map<Long, Integer> hashes = new HashMap<>();

    SharedValue(Key key) {
        super(key);
    }

    /** Gets and checks the value, and puts the union of its versions with their context, which all stores accept. */
    void update(StoreClient reader, StoreClient writer, long recoveredMillis) throws InterruptedException {
        Optional<StoreClient.Answered<StoreClient.Got>> answered = reader.get(key());
        if (answered.isEmpty()) {
            return;
        }
        StoreClient.Got got = answered.get().result();
        reader.traffic().context(got.context().token().length());
        Merged merged = checkedMerge(
                got.versions(), reader.reading(SOURCE, answered.get(), recoveredMillis), reader.findings());
        Put put = begin(writer.region(), merged, System.currentTimeMillis());
        WriteOptions options = WriteOptions.PLAIN.withContext(got.context());
        end(Write.of(
                put.number(),
                options,
                merged.versions(),
                writer.write("put", key(), store -> store.put(key(), put.bytes(), options)),
                recoveredMillis));
    }

    synchronized Put begin(Region region, Merged merged, long nowMillis) {
        long number = history.begin(region, merged.versions(), nowMillis);
        BitSet content = (BitSet) merged.content().clone();
        content.set((int) number);
        byte[] bits = content.toByteArray();
        byte[] bytes = ByteBuffer.allocate(HEAD_BYTES + bits.length)
                .putLong(number)
                .putInt(key().toString().hashCode())
                .put(bits)
                .array();
        hashes.put(number, Arrays.hashCode(bytes));
        return new Put(number, bytes);
    }

    @Override
    public void check(List<Version> versions, Reading reading, Findings findings) {
        checkedMerge(versions, reading, findings);
    }

    synchronized Merged checkedMerge(List<Version> versions, Reading reading, Findings findings) {
        Set<Long> numbers = new TreeSet<>();
        BitSet content = new BitSet();
        for (Version version : versions) {
            byte[] bytes = version.bytes();
            long number =
                    bytes.length < HEAD_BYTES ? -1 : ByteBuffer.wrap(bytes).getLong();
            Integer hash = hashes.get(number);
            if (hash != null && hash == Arrays.hashCode(bytes)) {
                numbers.add(number);
                content.or(BitSet.valueOf(ByteBuffer.wrap(bytes).position(HEAD_BYTES)));
            } else {
                reportUnwritten(version, reading, findings);
            }
        }
        report(history.judgeValue(numbers, item -> content.get((int) item), reading), numbers, reading, findings);
        return new Merged(numbers, content);
    }
}
