package dev.stator.node.coordinator;

import dev.stator.node.message.Reply;
import dev.stator.node.message.WriteOutcome;

/**
 * One step of a {@link WriteOperation}: asking, deciding, replicating, or waiting between them. A phase owns its
 * requests and timers, and ends by one call of {@link Next}.
 */
interface WritePhase {
    WritePhase NONE = () -> {};

    /** The operation, as its phases see it. Each call stops the calling phase, unless it says otherwise. */
    interface Next {
        void ask(ReadPlan plan);

        void decide(ReadPlan plan, ReadBeforeWriteDecision asked);

        /** Returns the next phase, which the caller starts while it still has the key. */
        ReplicaWrites replicate(DecidedWrite decided);

        /** The node has no memory for the values of the answers. The write asks again later. */
        void awaitRoom();

        /** This node or an owner has a newer ring than the phase has used. */
        void awaitNewerRing();

        void end(WriteOutcome outcome);

        /** This node does not coordinate the write, and has done nothing (PROTOCOL rule 8). */
        void decline(Reply.Reason reason);

        /** Another node knows this write, so nothing may refuse it any more. The calling phase goes on. */
        void foundEarlierAttempt();

        boolean mayBeApplied();
    }

    /** Makes the phase ignore all later answers and timers. It may be called any number of times. */
    void stop();
}
