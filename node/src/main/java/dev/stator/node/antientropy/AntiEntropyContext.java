package dev.stator.node.antientropy;

import dev.stator.node.message.Fence;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.record.MerkleLeaves;
import dev.stator.node.record.Records;
import dev.stator.node.record.TombstoneHorizon;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the exchanges of one shard work with.
 *
 * @param partitions of the store
 * @param sweepNumber that this shard has adopted; empty until it is known
 * @param ownReplica the replica of this shard
 */
record AntiEntropyContext(
        DiskId self,
        int partitions,
        Ports ports,
        Calls calls,
        Records records,
        MerkleLeaves leaves,
        TombstoneHorizon horizon,
        PurgeAges ages,
        Supplier<OptionalLong> sweepNumber,
        LinkedOwners linked,
        BiConsumer<Request.ToReplica, Consumer<Reply>> ownReplica) {
    static final int WAIT_MILLIS = 4_000;

    Storage storage() {
        return ports.storage();
    }

    Telemetry telemetry() {
        return ports.telemetry();
    }

    OptionalLong sweep() {
        return sweepNumber.get();
    }

    /** Asks another owner. {@code then} gets the answer later, or nothing after {@value #WAIT_MILLIS} ms. */
    void ask(DiskId to, Function<RequestId, Message> question, Consumer<Optional<Reply>> then) {
        ports.network().send(to, question.apply(calls.open(to, WAIT_MILLIS, then)));
    }

    /** Asks the replica of this shard. The answer may come inside the call. */
    void askOwn(Function<RequestId, Request.ToReplica> question, Consumer<Optional<Reply>> then) {
        RequestId id = calls.open(self, WAIT_MILLIS, then);
        ownReplica.accept(question.apply(id), reply -> calls.reply(self, reply));
    }

    static Fence fence(ClusterView view, int partition) {
        return view.fence(view.ring().placement(partition));
    }
}
