package dev.stator.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Profile;
import dev.stator.node.message.RingVersion;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;

class GossipQueueTest {
    private static final int PLENTY = 1 << 20;

    private final GossipQueue gossipQueue = new GossipQueue(3);

    private static MemberRecord member(int number) {
        Profile profile = new Profile(new Endpoint("host", 1, 2), DiskState.OK);
        return MemberRecord.born(new DiskId(0, number), new Generation(1, number), profile, RingVersion.NONE);
    }

    private static List<MemberRecord> members(int... numbers) {
        return java.util.Arrays.stream(numbers)
                .mapToObj(GossipQueueTest::member)
                .toList();
    }

    @Test
    void leastSentAndNewestRecordsComeFirst() {
        gossipQueue.put(member(1));
        gossipQueue.put(member(2));
        int one = GossipQueue.bytesOf(member(1));

        assertThat(gossipQueue.next(one, 9)).isEqualTo(members(2));
        assertThat(gossipQueue.next(one, 9)).isEqualTo(members(1));
        gossipQueue.put(member(3));
        assertThat(gossipQueue.next(2 * one, 9)).isEqualTo(members(3, 2));
    }

    @Test
    void recordIsDroppedOnceItWasSentOftenEnough() {
        gossipQueue.put(member(1));

        assertThat(gossipQueue.next(PLENTY, 2)).isEqualTo(members(1));
        assertThat(gossipQueue.next(PLENTY, 2)).isEqualTo(members(1));
        assertThat(gossipQueue.next(PLENTY, 2)).isEmpty();
    }

    @Test
    void laterRecordReplacesTheEarlierOne() {
        gossipQueue.put(member(1));
        MemberRecord later = member(1).reborn(new Generation(2, 0));
        gossipQueue.put(later);

        assertThat(gossipQueue.next(PLENTY, 9)).containsExactly(later);
    }

    @Test
    void recordsFitIntoTheMessage() {
        gossipQueue.put(member(1));

        assertThat(gossipQueue.next(GossipQueue.bytesOf(member(1)) - 1, 9)).isEmpty();
    }

    @Test
    void fullQueueDropsTheMostSentRecord() {
        gossipQueue.put(member(1));
        gossipQueue.next(PLENTY, 9);
        gossipQueue.put(member(2));
        gossipQueue.put(member(3));
        gossipQueue.put(member(4));

        assertThat(gossipQueue.size()).isEqualTo(3);
        assertThat(gossipQueue.next(PLENTY, 9)).isEqualTo(members(4, 3, 2));
    }
}
