package dev.stator.e2e.soak;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.e2e.large.DataSet;
import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * A key with the {@link History} of its value, or of each of its fields. Each value carries the number of its write,
 * and its other bytes follow from that number and the key. The thread that has {@link #claim claimed} the key uses it.
 */
final class KnownKey implements CheckedKey {
    static final int FIELDS = 8;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int VALUE_BYTES_MIN = 100;

    private final Family family;
    private final int number;
    private final DataSet loaded;
    private final List<History> histories;
    private final AtomicBoolean isClaimed = new AtomicBoolean();

    KnownKey(Family family, int number, DataSet loaded) {
        this.family = family;
        this.number = number;
        this.loaded = loaded;
        boolean isObject = family == Family.CART;
        this.histories = Stream.generate(() -> new History(family == Family.LOADED ? Write.LOAD : Write.NONE, isObject))
                .limit(isObject ? FIELDS : 1)
                .toList();
    }

    Key key() {
        return family.key(number);
    }

    Family family() {
        return family;
    }

    List<History> histories() {
        return histories;
    }

    /** Returns false if another request uses the key. */
    boolean claim() {
        return isClaimed.compareAndSet(false, true);
    }

    void release() {
        isClaimed.set(false);
    }

    static String fieldName(int field) {
        return "f" + field;
    }

    /** Returns the plain value with this number. On average it is as large as a loaded one. */
    byte[] value(long valueNumber) {
        SplittableRandom random = new SplittableRandom(((long) key().toString().hashCode() << 32) + valueNumber);
        byte[] value = new byte[random.nextInt(VALUE_BYTES_MIN, 2 * loaded.valueBytes() - VALUE_BYTES_MIN)];
        random.nextBytes(value);
        return ByteBuffer.wrap(value).putLong(valueNumber).array();
    }

    @Override
    public void check(List<Version> versions, Reading reading, Findings findings) {
        checkedValues(versions, reading, findings);
    }

    /** Checks the versions, and returns the numbers that they have for each history. */
    List<Set<Long>> checkedValues(List<Version> versions, Reading reading, Findings findings) {
        List<List<History.Shown>> shown = Stream.<List<History.Shown>>generate(ArrayList::new)
                .limit(histories.size())
                .toList();
        for (Version version : versions) {
            if (!(family == Family.CART ? addFields(version, shown) : addValue(version, shown.get(0)))) {
                findings.add(Finding.WRONG_VALUE, reading.source(), key() + " begins with " + version.beginning());
            }
        }
        for (int index = 0; index < histories.size(); index++) {
            History history = histories.get(index);
            for (Finding finding : history.judge(shown.get(index), reading)) {
                String name = key() + (family == Family.CART ? ", field " + fieldName(index) + "," : "");
                findings.add(
                        finding,
                        reading.source(),
                        name + " shows " + shown.get(index) + " at " + Instant.ofEpochMilli(reading.stateFromMillis())
                                + history.describe(shown.get(index), reading));
            }
            history.remember(shown.get(index), reading);
        }
        return shown.stream().map(History::valuesOf).toList();
    }

    /** Returns false for bytes that no write had. */
    private boolean addValue(Version version, List<History.Shown> shown) {
        byte[] bytes = version.bytes();
        OptionalLong expires =
                OptionalLong.of(version.expires().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE));
        if (family == Family.LOADED && Arrays.equals(bytes, loaded.value(number))) {
            return shown.add(new History.Shown(Write.LOAD.value(), expires));
        }
        long valueNumber =
                bytes.length < Long.BYTES ? 0 : ByteBuffer.wrap(bytes).getLong();
        return Arrays.equals(bytes, value(valueNumber)) && shown.add(new History.Shown(valueNumber, expires));
    }

    /** Returns false for an object that no patches give. The expiry of a field is checked only by its effect. */
    private static boolean addFields(Version version, List<List<History.Shown>> shown) {
        JsonNode object;
        try {
            object = JSON.readTree(version.bytes());
        } catch (IOException e) {
            return false;
        }
        int known = 0;
        for (int field = 0; field < FIELDS; field++) {
            JsonNode value = object.path(fieldName(field));
            if (value.isIntegralNumber()) {
                shown.get(field).add(new History.Shown(value.asLong(), OptionalLong.empty()));
                known++;
            }
        }
        return object.isObject() && known == object.size();
    }
}
