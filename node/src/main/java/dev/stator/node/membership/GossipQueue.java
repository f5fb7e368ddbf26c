package dev.stator.node.membership;

import dev.stator.node.message.MemberRecord;
import dev.stator.ring.DiskId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The news to pass on: the latest record of each member. Records that were sent least come first, and among those the
 * newest. Each record is sent a limited number of times, and a message has room for a limited number of bytes. So more
 * news does not cost more traffic; it only takes longer.
 */
final class GossipQueue {
    /** The most bytes of a record on the wire without host name and accusers, for numbers of usual size. */
    private static final int RECORD_BYTES = 100;

    private static final int ACCUSER_BYTES = 16;

    private record Item(MemberRecord record, int told, long number) implements Comparable<Item> {
        @Override
        public int compareTo(Item other) {
            return told != other.told ? Integer.compare(told, other.told) : Long.compare(other.number, number);
        }
    }

    private final int newsMax;
    private final Map<DiskId, Item> byMember = new HashMap<>();
    private final TreeSet<Item> order = new TreeSet<>();
    private long number;

    GossipQueue(int newsMax) {
        this.newsMax = newsMax;
    }

    static int bytesOf(MemberRecord record) {
        return RECORD_BYTES
                + record.profile().endpoint().host().getBytes(StandardCharsets.UTF_8).length
                + ACCUSER_BYTES * record.accusers().size();
    }

    void put(MemberRecord record) {
        remove(record.diskId());
        add(new Item(record, 0, ++number));
        if (byMember.size() > newsMax) {
            remove(order.last().record().diskId());
        }
    }

    void remove(DiskId member) {
        Item item = byMember.remove(member);
        if (item != null) {
            order.remove(item);
        }
    }

    /**
     * The news for the next message, up to {@code bytesMax}. A record that was sent {@code tellings} times is dropped.
     */
    List<MemberRecord> next(int bytesMax, int tellings) {
        List<Item> chosen = new ArrayList<>();
        int bytes = 0;
        for (Item item : order) {
            int more = bytesOf(item.record());
            if (bytes + more > bytesMax) {
                break;
            }
            bytes += more;
            chosen.add(item);
        }
        List<MemberRecord> records = new ArrayList<>(chosen.size());
        for (Item item : chosen) {
            remove(item.record().diskId());
            if (item.told() + 1 < tellings) {
                add(new Item(item.record(), item.told() + 1, item.number()));
            }
            records.add(item.record());
        }
        return records;
    }

    private void add(Item item) {
        byMember.put(item.record().diskId(), item);
        order.add(item);
    }

    int size() {
        return byMember.size();
    }
}
