package dev.stator.node.antientropy;

import dev.stator.node.message.Fence;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The other owners of one partition under one placement, for the proofs of PROTOCOL rules 14 and 16. All of them must
 * answer. A silent or refusing owner, or a new ring, ends the proof.
 */
final class OtherOwners {
    private final AntiEntropyContext context;
    private final Supplier<@Nullable ClusterView> view;
    private final int partition;
    private final Placement placement;
    private final Fence fence;
    private final List<DiskId> others;

    /** @param view the view at the time of asking */
    OtherOwners(AntiEntropyContext context, ClusterView seen, Supplier<@Nullable ClusterView> view, int partition) {
        this.context = context;
        this.view = view;
        this.partition = partition;
        this.placement = seen.ring().placement(partition);
        this.fence = AntiEntropyContext.fence(seen, partition);
        this.others = new ArrayList<>(placement.writers());
        others.remove(seen.self());
    }

    Placement placement() {
        return placement;
    }

    Fence fence() {
        return fence;
    }

    /**
     * @param question answered by {@link Reply.Objections}
     * @param objected gets each owner's objections, perhaps none
     * @param then gets the largest sweep number of all owners, including this one; empty if it is unknown
     */
    void ask(
            Function<RequestId, Message> question,
            BiConsumer<DiskId, List<Key>> objected,
            Consumer<OptionalLong> then) {
        new Round(objected, then).start(question);
    }

    void broadcast(Function<RequestId, Message> message) {
        others.forEach(other -> context.ask(other, message, answer -> {}));
    }

    private final class Round {
        private final BiConsumer<DiskId, List<Key>> objected;
        private final Consumer<OptionalLong> then;
        private long largest;
        private int answers;
        private boolean isAnyMissing;

        Round(BiConsumer<DiskId, List<Key>> objected, Consumer<OptionalLong> then) {
            this.objected = objected;
            this.then = then;
        }

        void start(Function<RequestId, Message> question) {
            for (DiskId other : others) {
                context.ask(other, question, answer -> {
                    answers++;
                    if (answer.isPresent() && answer.get() instanceof Reply.Objections objections) {
                        largest = Math.max(largest, objections.sweep());
                        objected.accept(other, objections.keys());
                    } else {
                        isAnyMissing = true;
                    }
                    if (answers == others.size()) {
                        end();
                    }
                });
            }
            if (others.isEmpty()) {
                end();
            }
        }

        private void end() {
            OptionalLong own = context.sweep();
            boolean isKnown = !isAnyMissing && isPlacementStill() && own.isPresent();
            then.accept(isKnown ? OptionalLong.of(Math.max(largest, own.getAsLong())) : OptionalLong.empty());
        }
    }

    boolean isPlacementStill() {
        ClusterView now = view.get();
        return now != null
                && now.ring().placement(partition).version() == placement.version()
                && now.ring().epoch().number() == fence.epoch();
    }
}
