package dev.stator.node.compare;

import dev.stator.node.message.Arc;
import java.util.Optional;
import java.util.function.Consumer;

/** This node and the one that it compares with. Each {@code then} runs once, on the loop. */
public interface ComparedReplicas {
    /** Does the other side's own comparison bring the keys that only it has? */
    boolean isOneWay();

    /** Where this owner begins to fill the other side, as a share of the partition, from 0 to below 1. */
    default double shareBefore() {
        return 0;
    }

    /** How many arcs may be examined at a time. */
    int arcsAtOnce();

    /** Reads the sums of the leaves, or of arcs that both rings have. {@code then} gets nothing after a failure. */
    void leaves(Consumer<Optional<Sums>> then);

    /** Reads the sums of the parts of an arc. {@code then} runs later, and gets nothing after a failure. */
    void parts(Arc arc, Consumer<Optional<Sums>> then);

    /** Lets the other side have what it lacks in this arc. {@code then} runs later, and learns whether to go on. */
    void reconcile(Arc arc, boolean isEmptyThere, Consumer<Boolean> then);
}
