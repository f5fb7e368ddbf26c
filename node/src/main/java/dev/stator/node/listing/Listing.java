package dev.stator.node.listing;

import dev.stator.node.handoff.FullOwners;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Ports;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.Key;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lists keys, for one shard: pages for clients, which begin here and ask the shards of all partitions, stretches of
 * this shard's partitions, and answers for other owners. Few pages are gathered at a time, and others wait.
 */
public final class Listing {
    private static final int PAGES_MAX = 4;
    private static final int WAITING_MAX = 256;

    private final Ports ports;
    private final int partitions;
    private final int readQuorum;
    private final KeyServer server;
    private final StretchOperation.ListingContext context;
    private final Deque<PageOperation> waiting = new ArrayDeque<>();
    private int underWay;
    private @Nullable ClusterView view;

    /**
     * @param ownLeaves answers a question for the Merkle leaves of this node
     * @param partitions of the store
     * @param repair gets the keys of damaged records
     * @param readQuorum R
     */
    public Listing(
            Ports ports,
            Calls calls,
            FullOwners fullOwners,
            BiConsumer<MerkleRequest, Consumer<Reply>> ownLeaves,
            Consumer<Key> repair,
            int partitions,
            int readQuorum) {
        this.ports = ports;
        this.partitions = partitions;
        this.readQuorum = readQuorum;
        this.server = new KeyServer(ports.storage(), ports.clock(), ports.pace(), repair);
        this.context = new StretchOperation.ListingContext(ports, calls, server, fullOwners, ownLeaves, readQuorum);
    }

    public void viewChanged(ClusterView next) {
        view = next;
        server.viewChanged(next);
    }

    /** Answers a question for records or hints. */
    public void serve(KeysRequest request, Consumer<Reply> answer) {
        server.serve(request, answer);
    }

    /** Asks the owners of a partition of this shard. */
    public void ask(Stretch.Question question, Consumer<Stretch> then) {
        if (view == null) {
            then.accept(new Stretch.Unknown(new ReadOutcome.Unavailable(WriteOutcome.Why.NOT_READY)));
        } else {
            new StretchOperation(context, view, question, then).start();
        }
    }

    /** Gathers a page. {@code then} runs once, by the deadline at the latest. */
    public void page(KeysQuery query, int timeoutMillis, Stretch.Shards shards, Consumer<KeysOutcome> then) {
        if (waiting.size() == WAITING_MAX) {
            then.accept(new ReadOutcome.Unavailable(WriteOutcome.Why.OVERLOADED));
            return;
        }
        waiting.add(new PageOperation(ports, partitions, query, timeoutMillis, shards, then));
        beginNext();
    }

    private void beginNext() {
        while (underWay < PAGES_MAX && !waiting.isEmpty()) {
            PageOperation next = waiting.remove();
            if (!next.isEnded()) {
                underWay++;
                next.begin(new ReadOutcome.QuorumNotMet(0, readQuorum), () -> {
                    underWay--;
                    beginNext();
                });
            }
        }
    }
}
