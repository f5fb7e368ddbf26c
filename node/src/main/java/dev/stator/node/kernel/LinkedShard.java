package dev.stator.node.kernel;

import dev.stator.node.antientropy.AntiEntropy;
import dev.stator.node.coordinator.Coordinator;
import dev.stator.node.handoff.HintBook;
import dev.stator.node.link.LocalShard;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.record.RecordReader;
import dev.stator.node.record.Records;
import dev.stator.ring.Key;
import java.util.function.Consumer;

/** The parts of a shard, as its links use them. */
record LinkedShard(Records records, HintBook hints, Coordinator coordinator, AntiEntropy antiEntropy)
        implements LocalShard {
    @Override
    public void read(Key key, RecordReader reader) {
        records.read(key, reader);
    }

    @Override
    public void serve(MerkleRequest question, Consumer<Reply> answer) {
        antiEntropy.serve(question, answer);
    }

    @Override
    public void arrive(Reply.KeyRecord record, int timeoutMillis, Consumer<LinkReply.Outcome> then) {
        coordinator.arrive(record, timeoutMillis, then);
    }

    @Override
    public boolean mayHaveUndeliveredHints(int partition) {
        return !hints.isCounted() || hints.isAnyCounted(partition);
    }

    @Override
    public long recordWrites() {
        return records.writes();
    }

    @Override
    public int usersUnderWay() {
        return coordinator.underWay();
    }
}
