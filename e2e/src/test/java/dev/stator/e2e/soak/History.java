package dev.stator.e2e.soak;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The writes of one value or of one field, which follow each other, and what a reading must show of them. The rules are
 * those of {@code docs/develop/CONSISTENCY.md} and {@code docs/operate/BACKUP.md}. Pure, and for one thread at a time.
 *
 * <ol>
 *   <li>A reading shows the last write that was acknowledged before it, or a later one (G2). A write that hints hold
 *       counts once they are delivered (G3). A removal and an expired value are shown as no value.
 *   <li>A reading shows no value that has expired, none that was not applied (G7), and none that a write of rule 1 has
 *       seen (G4, G5). {@link Knowledge} says what a write has seen. A value that it may have missed is excused.
 *   <li>A write of unknown outcome may have an attempt that later writes have missed. So may a retried patch, and
 *       any retried write after {@value #RECENT_WRITES} later ones.
 *   <li>A write is <i>settled</i> once the stores have recovered {@value Write#SETTLING_MILLIS} ms or more after its
 *       answer. That ends all excuses: each later write that reaches an owner has seen all of its attempts. And if a
 *       reading lacks its value while all writes are settled, no later reading shows that value.
 *   <li>A value has the expiry of its write, or that of its last renewal.
 * </ol>
 */
final class History {
    /** A node recognises a retry among so many replaced writes. */
    static final int RECENT_WRITES = 8;

    private static final int WRITES_TOLD = 4;
    private static final Remains NO_REMAINS = new Remains(0, Set.of(), 0);

    /**
     * One version that a reading shows.
     *
     * @param expiresMillis empty if the reading does not tell; {@code Long.MAX_VALUE} for a value without a TTL
     */
    record Shown(long value, OptionalLong expiresMillis) {}

    /** The values that the first so many writes have left, as a reading has shown when all of them were settled. */
    private record Remains(int writes, Set<Long> values, long readMillis) {}

    private final List<Write> writes = new ArrayList<>(2);
    private final boolean isField;
    private Remains remains = NO_REMAINS;

    History(Write first, boolean isField) {
        this.isField = isField;
        writes.add(first);
    }

    /** Returns the number for the value of the next write, which is that write's index. */
    long nextValue() {
        return writes.size();
    }

    Write last() {
        return writes.getLast();
    }

    boolean hasHadValue() {
        return writes.stream().anyMatch(write -> write.value() != Write.REMOVED);
    }

    void add(Write write) {
        writes.add(write);
    }

    /** Returns the rules that the reading breaks, and the exceptions that it needs. */
    Set<Finding> judge(List<Shown> versions, Reading reading) {
        Set<Finding> findings = EnumSet.noneOf(Finding.class);
        int required = lastBefore(reading, reading.recoveredMillis());
        if (candidates(required, reading).noneMatch(write -> isShown(write, versions, reading))) {
            findings.add(Finding.LOST);
        }
        int replacing = lastBefore(reading, Long.MIN_VALUE);
        for (Shown version : versions) {
            long value = version.value();
            List<Write> sources = candidates(replacing, reading)
                    .filter(write -> write.value() == value && write.mayBePresentAt(reading.readFromMillis()))
                    .toList();
            if (isGone(value, reading) || (sources.isEmpty() && !isOvertaken(value, replacing))) {
                findings.add(Finding.RETURNED);
            } else if (!sources.isEmpty() && sources.stream().noneMatch(write -> hasExpiryOf(write, version))) {
                findings.add(Finding.WRONG_EXPIRY);
            } else if (isOvertaken(value, required)) {
                findings.add(Finding.EXCUSED);
            }
        }
        return findings;
    }

    /** Notes a reading for later ones. A field that shows a value may hide earlier ones, so it is not noted. */
    void remember(List<Shown> versions, Reading reading) {
        if (last().isSettledBy(reading.recoveredMillis()) && (!isField || versions.isEmpty())) {
            remains = new Remains(writes.size(), valuesOf(versions), reading.stateToMillis());
        }
    }

    static Set<Long> valuesOf(List<Shown> versions) {
        return versions.stream().map(Shown::value).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the index of the last write that was acknowledged before the reading, with hints if they are home. */
    private int lastBefore(Reading reading, long recoveredMillis) {
        for (int index = writes.size() - 1; index > 0; index--) {
            if (writes.get(index).isAtOwners(reading.stateFromMillis(), recoveredMillis)) {
                return index;
            }
        }
        return 0;
    }

    private Stream<Write> candidates(int first, Reading reading) {
        return writes.subList(first, writes.size()).stream().filter(write -> write.mayBeIn(reading));
    }

    private static boolean isShown(Write write, List<Shown> versions, Reading reading) {
        return write.mayBeAbsentAt(reading.readToMillis())
                || versions.stream().anyMatch(version -> version.value() == write.value());
    }

    private static boolean hasExpiryOf(Write write, Shown version) {
        return version.expiresMillis().stream().allMatch(write.expiry()::contains);
    }

    /** Returns whether the value may have been written, and the write with this index has followed it with another. */
    private boolean isOvertaken(long value, int index) {
        return wasSent(value)
                && writes.get((int) value).outcome() != Write.Outcome.NOT_APPLIED
                && value < index
                && writes.get(index).value() != value;
    }

    /** Returns whether no attempt of this value's write can be left. */
    private boolean isGone(long value, Reading reading) {
        if (!wasSent(value)) {
            return false;
        }
        if (value < remains.writes()
                && !remains.values().contains(value)
                && remains.readMillis() <= reading.stateFromMillis()) {
            return true;
        }
        Write write = writes.get((int) value);
        List<Write> later = candidates((int) value + 1, reading)
                .filter(each -> !each.isRenewal())
                .toList();
        boolean mayBeRepeated = write.outcome() == Write.Outcome.UNKNOWN
                || (write.wasRetried() && (isField || later.size() > RECENT_WRITES));
        return later.stream()
                .filter(each -> each.isAtOwners(reading.stateFromMillis(), reading.recoveredMillis()))
                .anyMatch(each -> each.knowledge()
                        .covers(
                                write,
                                write.isAtOwners(
                                        each.sentMillis(), each.knowledge().recoveredMillis()),
                                mayBeRepeated));
    }

    private boolean wasSent(long value) {
        return value >= 0 && value < writes.size() && writes.get((int) value).value() == value;
    }

    /** Describes the writes of the shown values, and the last ones before the reading. */
    String describe(List<Shown> versions, Reading reading) {
        int last = lastBefore(reading, Long.MIN_VALUE);
        return IntStream.range(0, writes.size())
                .filter(index -> Math.abs(index - last) < WRITES_TOLD
                        || versions.stream().anyMatch(version -> version.value() == index))
                .mapToObj(index -> "\n    " + index + ": " + writes.get(index))
                .collect(Collectors.joining());
    }
}
