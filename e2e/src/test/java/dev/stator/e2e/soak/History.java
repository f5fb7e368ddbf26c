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
 * those of {@code docs/CONSISTENCY.md} and {@code docs/BACKUP.md}. Pure, and for one thread at a time.
 *
 * <ol>
 *   <li>A reading shows the last write that was acknowledged before it, or a later one (G2). A write that hints hold
 *       counts once they are delivered (G3). A removal and an expired value are shown as no value.
 *   <li>A reading shows no value that was replaced or removed by a write that owners had acknowledged (G4, G5), none
 *       that has expired, and none that was not applied (G7).
 *   <li>There are three exceptions to the second rule. A write of unknown outcome may appear at any time. A write may
 *       stay if it was still in hints when the replacing one was sent. A retried write may appear again after {@value
 *       #RECENT_WRITES} later ones, and a retried patch at any time.
 *   <li>A value has the expiry of its write, or that of its last renewal.
 * </ol>
 */
final class History {
    /** A node recognises a retry among so many replaced writes. */
    static final int RECENT_WRITES = 8;

    private static final int WRITES_TOLD = 4;

    /**
     * One version that a reading shows.
     *
     * @param expiresMillis empty if the reading does not tell; {@code Long.MAX_VALUE} for a value without a TTL
     */
    record Shown(long value, OptionalLong expiresMillis) {}

    private final List<Write> writes = new ArrayList<>(2);
    private final boolean isField;

    History(Write first, boolean isField) {
        this.isField = isField;
        writes.add(first);
    }

    /** Returns the number for the value of the next write, which is that write's index. */
    long nextValue() {
        return writes.size();
    }

    Write last() {
        return writes.get(writes.size() - 1);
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
        int required = lastBefore(reading, reading.hintsDeliveredMillis());
        if (candidates(required, reading).noneMatch(write -> isShown(write, versions, reading))) {
            findings.add(Finding.LOST);
        }
        int replacing = lastBefore(reading, Long.MIN_VALUE);
        for (Shown version : versions) {
            List<Write> sources = candidates(replacing, reading)
                    .filter(write -> write.value() == version.value() && write.mayBePresentAt(reading.readFromMillis()))
                    .toList();
            if (sources.isEmpty()) {
                findings.add(mayStay(version.value(), replacing) ? Finding.EARLIER_ATTEMPT : Finding.RETURNED);
            } else if (sources.stream().noneMatch(write -> hasExpiryOf(write, version))) {
                findings.add(Finding.WRONG_EXPIRY);
            }
        }
        return findings;
    }

    /** Returns the index of the last write that was acknowledged before the reading, with hints if they are home. */
    private int lastBefore(Reading reading, long hintsDeliveredMillis) {
        for (int index = writes.size() - 1; index > 0; index--) {
            Write write = writes.get(index);
            boolean isAtOwners = write.outcome() == Write.Outcome.ACKNOWLEDGED
                    || (write.outcome() == Write.Outcome.HINTED && write.answeredMillis() < hintsDeliveredMillis);
            if (isAtOwners && write.answeredMillis() <= reading.stateFromMillis()) {
                return index;
            }
        }
        return 0;
    }

    private Stream<Write> candidates(int first, Reading reading) {
        return writes.subList(first, writes.size()).stream()
                .filter(write -> write.outcome() != Write.Outcome.NOT_APPLIED)
                .filter(write -> write.sentMillis() <= reading.stateToMillis());
    }

    private static boolean isShown(Write write, List<Shown> versions, Reading reading) {
        return write.mayBeAbsentAt(reading.readToMillis())
                || versions.stream().anyMatch(version -> version.value() == write.value());
    }

    private static boolean hasExpiryOf(Write write, Shown version) {
        return version.expiresMillis().stream().allMatch(write.expiry()::contains);
    }

    private boolean mayStay(long value, int replacing) {
        if (value < 0 || value >= replacing || writes.get(replacing).value() == value) {
            return false;
        }
        Write write = writes.get((int) value);
        List<Write> later = writes.subList((int) value + 1, replacing + 1).stream()
                .filter(each -> !each.isRenewal())
                .toList();
        return switch (write.outcome()) {
            case NOT_APPLIED -> false;
            case UNKNOWN -> true;
            case ACKNOWLEDGED -> mayBeRepeated(write, later);
            case HINTED -> mayBeRepeated(write, later) || later.stream().noneMatch(each -> hasSeen(each, write));
        };
    }

    private boolean mayBeRepeated(Write write, List<Write> later) {
        return write.wasRetried() && (isField || later.size() > RECENT_WRITES);
    }

    private static boolean hasSeen(Write later, Write hinted) {
        return later.outcome() == Write.Outcome.ACKNOWLEDGED && hinted.answeredMillis() < later.hintsDeliveredMillis();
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
