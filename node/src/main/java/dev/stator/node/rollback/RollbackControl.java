package dev.stator.node.rollback;

import dev.stator.ring.DiskId;
import java.util.function.Consumer;

/**
 * The way for the operator to report that a person accepts the loss of a quarantined node (PROTOCOL rule 20). Any
 * thread.
 */
public interface RollbackControl {
    /**
     * Notes the acceptance if {@code diskId} is this node's and it is quarantined. {@code then} runs once that is
     * durable, or refused. A repeated acceptance counts once.
     */
    void accept(DiskId diskId, Consumer<Acceptance> then);

    sealed interface Acceptance {
        /**
         * @param beginAnew ends the process, so that it restarts with the acceptance; to be run when the caller has its
         *     answer
         */
        record Accepted(Runnable beginAnew) implements Acceptance {}

        record Refused(String reason) implements Acceptance {}
    }
}
