package dev.stator.node.membership;

import dev.stator.node.message.Gossip;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.TableDigest;
import dev.stator.node.port.Network;
import dev.stator.ring.DiskId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends gossip. Every message begins with this node's own record. If the receiver is believed to be in another state
 * than it says, that record follows, and then some news.
 */
final class GossipSender {
    private final GossipContext context;
    private final MemberTable table;
    private final GossipQueue gossipQueue;
    private final Network network;
    private final Supplier<MemberRecord> own;
    private final BiConsumer<Long, DiskId> asked;
    private long lastId;

    GossipSender(
            GossipContext context,
            MemberTable table,
            GossipQueue gossipQueue,
            Network network,
            Supplier<MemberRecord> own,
            BiConsumer<Long, DiskId> asked) {
        this.context = context;
        this.table = table;
        this.gossipQueue = gossipQueue;
        this.network = network;
        this.own = own;
        this.asked = asked;
        this.lastId = context.randomness().bits()
                >>> 16; // so that answers to an earlier generation match no question of this one
    }

    /**
     * Asks whether a member is alive. The message includes what is believed of the member, so that it can contradict.
     * Returns the question's id.
     */
    long ping(DiskId to) {
        long id = ++lastId;
        asked.accept(id, to);
        Optional<MemberRecord> believed = table.record(to).filter(record -> !record.isAlive());
        believed.ifPresent(silent -> checkConnection(to));
        network.send(to, new Gossip.Ping(id, own.get(), newsWith(believed)));
        return id;
    }

    void checkConnection(DiskId to) {
        network.check(to);
    }

    void ask(DiskId helper, long id, DiskId target) {
        network.send(helper, new Gossip.PingRequest(id, target, own.get(), newsWith(Optional.empty())));
    }

    /** @param asker its own record */
    void ack(DiskId to, long id, MemberRecord asker) {
        Optional<MemberRecord> believed = table.recordFor(asker)
                .filter(record -> record.overrides(asker) || asker.groups().lacks(record.groups()));
        sendAck(to, id, believed);
    }

    void relayAck(DiskId to, long id) {
        sendAck(to, id, Optional.empty());
    }

    private void sendAck(DiskId to, long id, Optional<MemberRecord> believed) {
        long wallMillis = context.clock().wall().millis();
        network.send(to, new Gossip.Ack(id, own.get(), newsWith(believed), wallMillis));
    }

    void nack(DiskId to, long id) {
        network.send(to, new Gossip.Nack(id, own.get(), newsWith(Optional.empty())));
    }

    long digest(DiskId to, TableDigest digest) {
        long id = ++lastId;
        network.send(to, new Gossip.Digest(id, own.get(), digest));
        return id;
    }

    void differences(DiskId to, long id, List<Integer> buckets, boolean isWhole, List<MemberRecord> records) {
        network.send(to, new Gossip.Differences(id, own.get(), buckets, isWhole, records));
    }

    void sendNews(DiskId to, List<MemberRecord> records) {
        network.send(to, new Gossip.News(++lastId, own.get(), records));
    }

    private List<MemberRecord> newsWith(Optional<MemberRecord> first) {
        int room = context.settings().newsBytesMax()
                - first.map(GossipQueue::bytesOf).orElse(0);
        List<MemberRecord> told = gossipQueue.next(
                room, context.settings().tellings(table.roster().size()));
        return first.isEmpty()
                ? told
                : Stream.concat(first.stream(), told.stream()).toList();
    }
}
