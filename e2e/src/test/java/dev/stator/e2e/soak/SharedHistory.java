package dev.stator.e2e.soak;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * The writes of a key that several clients write at once in both stores, and what a reading must show of them. Each
 * write adds one item, which has the write's number, and removes items that its client has read. In a cart an item is a
 * field. In a merged value it is the version of a put, which later puts remove as they merge its content. Pure, and for
 * one thread at a time.
 *
 * <ol>
 *   <li>A write is in effect in its own store when owners have acknowledged it, or its hints are delivered (G2, G3). It
 *       is in effect in the other store when the link has been in step since.
 *   <li>A reading has the item of each write that is in effect (G4). A cart may lack an item whose removal was sent. A
 *       value must have the content of that item in one of its versions.
 *   <li>A reading shows no item whose removal is in effect, and has seen it (G5). {@link Knowledge} says when it has.
 *   <li>A reading has no item that was not sent, or not applied (G7).
 * </ol>
 */
final class SharedHistory {
    private static final class Item {
        private final Region region;
        private final List<Item> removals = new ArrayList<>(1);
        private Write write;

        private Item(Region region, Write write) {
            this.region = region;
            this.write = write;
        }

        private boolean isInEffect(Region where, long millis, long recoveredMillis) {
            return write.isAtOwners(millis, recoveredMillis)
                    && (where == region || write.answeredMillis() <= recoveredMillis - Region.LAG_MILLIS_MAX);
        }

        private boolean isInEffect(Reading reading) {
            return isInEffect(reading.region(), reading.stateFromMillis(), reading.recoveredMillis());
        }

        private boolean hasSeen(Item earlier) {
            Knowledge knowledge = write.knowledge();
            return knowledge.covers(
                    earlier.write,
                    earlier.isInEffect(region, write.sentMillis(), knowledge.recoveredMillis()),
                    earlier.write.wasRetried() || earlier.write.outcome() == Write.Outcome.UNKNOWN);
        }

        @Override
        public String toString() {
            return region + " " + write;
        }
    }

    private final List<Item> items = new ArrayList<>();

    /** Notes a write before it is sent, since a reading may show it before its answer. Returns its item. */
    long begin(Region region, Set<Long> removed, long nowMillis) {
        Item item = new Item(region, Write.unanswered(items.size(), nowMillis));
        removed.stream()
                .filter(this::exists)
                .forEach(number -> item(number).removals.add(item));
        items.add(item);
        return item.write.value();
    }

    /** Notes the answer to the write that has added the item {@code write.value()}. */
    void end(Write write) {
        item(write.value()).write = write;
    }

    /** Returns the items of a cart that break a rule or need an exception. */
    Map<Finding, SortedSet<Long>> judgeCart(Set<Long> fields, Reading reading) {
        return judge(
                fields,
                number -> fields.contains(number)
                        || item(number).removals.stream().anyMatch(removal -> removal.write.mayBeIn(reading)),
                reading);
    }

    /**
     * Returns the items of a value that break a rule or need an exception.
     *
     * @param isMerged tells whether one of the versions has the content of an item
     */
    Map<Finding, SortedSet<Long>> judgeValue(Set<Long> versions, LongPredicate isMerged, Reading reading) {
        return judge(versions, isMerged, reading);
    }

    private Map<Finding, SortedSet<Long>> judge(Set<Long> shown, LongPredicate isAccountedFor, Reading reading) {
        Map<Finding, SortedSet<Long>> findings = new EnumMap<>(Finding.class);
        for (long number = 0; number < items.size(); number++) {
            if (item(number).isInEffect(reading) && !isAccountedFor.test(number)) {
                add(findings, Finding.LOST, number);
            }
        }
        for (long number : shown) {
            if (!exists(number) || !item(number).write.mayBeIn(reading)) {
                add(findings, Finding.WRONG_VALUE, number);
                continue;
            }
            Item item = item(number);
            List<Item> removals = item.removals.stream()
                    .filter(removal -> removal.isInEffect(reading))
                    .toList();
            if (!removals.isEmpty()) {
                boolean wasSeen = removals.stream().anyMatch(removal -> removal.hasSeen(item));
                add(findings, wasSeen ? Finding.RETURNED : Finding.EXCUSED, number);
            }
        }
        return findings;
    }

    /** Describes the writes that have added and removed an item. */
    String describe(long number) {
        if (!exists(number)) {
            return "\n    no write has added #" + number;
        }
        StringBuilder text = new StringBuilder("\n    added by " + item(number));
        item(number).removals.forEach(removal -> text.append("\n    removed by " + removal));
        return text.toString();
    }

    private boolean exists(long number) {
        return number >= 0 && number < items.size();
    }

    private Item item(long number) {
        return items.get((int) number);
    }

    private static void add(Map<Finding, SortedSet<Long>> findings, Finding finding, long number) {
        findings.computeIfAbsent(finding, _ -> new TreeSet<>()).add(number);
    }
}
