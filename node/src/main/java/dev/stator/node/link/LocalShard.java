package dev.stator.node.link;

import dev.stator.node.message.LinkReply;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.record.RecordReader;
import dev.stator.ring.Key;
import java.util.List;
import java.util.function.Consumer;

/** What links need of the other parts of their shard. On its loop; answers may come inside the call. */
public interface LocalShard {
    /** Reads the newest applied record, whole. */
    void read(Key key, RecordReader reader);

    /** Answers as an owner of the partition. */
    void serve(MerkleRequest question, Consumer<Reply> answer);

    /** Brings one state, or a run of states, to the owners. */
    void arrive(List<Reply.KeyRecord> run, int timeoutMillis, Consumer<LinkReply.Outcome> then);

    /** May this shard keep hints of the partition that fewer than W owners hold? */
    boolean mayHaveUndeliveredHints(int partition);

    /** A number that grows with each change of a record. */
    long recordWrites();

    int clientRequestsUnderWay();
}
