package dev.stator.node.record;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.port.Clock;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.FieldChange;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import java.util.Optional;

/**
 * Names the versions that one shard makes: with dots that say what they have seen ({@link DotVersioning}), or, in
 * LastWriteWins stores, with stamps that say when they were made ({@link StampVersioning}).
 */
public interface Versioning {
    long incarnation();

    /**
     * Applies a write to a record.
     *
     * @param context what the write has seen
     * @param clock this node's, for writes without a time from another node
     */
    KeyState.Put put(StoredRecord record, CausalContext context, ClientWrite write, Clock clock);

    /**
     * Applies a second attempt of a write, which must not win over what has replaced the first one. Empty if nobody can
     * tell whether it would.
     */
    default Optional<KeyState.Put> putAgain(
            StoredRecord record, CausalContext context, ClientWrite write, Clock clock) {
        return Optional.of(put(record, context, write, clock));
    }

    /** Applies a write of fields to a record. Only stores with dots have fields. */
    default KeyState.Put change(StoredRecord record, FieldChange change) {
        throw new IllegalStateException("a store without dots has got a change of fields");
    }

    /** Learns what a peer or a context knows, before it is merged into {@code record}. */
    void observe(StoredRecord record, DottedSet seen);

    /** Learns the dots of anything that was read. */
    void observe(DottedSet seen);
}
