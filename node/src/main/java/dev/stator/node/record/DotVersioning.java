package dev.stator.node.record;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Randomness;
import dev.stator.node.port.Telemetry;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.FieldChange;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;

/**
 * Names the versions that this shard makes (PROTOCOL rules 1 to 3):
 *
 * <ol>
 *   <li>The shard draws an incarnation at every start of the process. Shards share nothing.
 *   <li>A key's actor is continued only if its own record holds one of this incarnation. Otherwise the shard makes a
 *       new actor. A peer's state never names this shard's actor.
 *   <li>A peer or a context may know a dot of that actor above the shard's own counter. Then the disk lost writes while
 *       the process ran: the shard draws a new incarnation and counts an alarm.
 * </ol>
 */
public final class DotVersioning implements Versioning {
    private final Randomness randomness;
    private final Telemetry telemetry;
    private long incarnation;
    private long seq;

    public DotVersioning(Randomness randomness, Telemetry telemetry) {
        this.randomness = randomness;
        this.telemetry = telemetry;
        this.incarnation = randomness.bits();
    }

    @Override
    public long incarnation() {
        return incarnation;
    }

    @Override
    public KeyState.Put put(StoredRecord record, CausalContext context, ClientWrite write, Clock clock) {
        return record.state().put(context, write.sibling(clock.wall().millis()), next(record, context.dots()));
    }

    @Override
    public KeyState.Put change(StoredRecord record, FieldChange change) {
        return change.applied(
                next(record, change.base().known().union(change.context().dots())));
    }

    @Override
    public void observe(DottedSet seen) {}

    /** The actor of the next version of this record. {@code seen} is what the writer has seen. */
    public Actor next(StoredRecord record, DottedSet seen) {
        observe(record, seen);
        Actor own = record.localActor();
        return own != null && own.incarnation() == incarnation ? own : new Actor(incarnation, ++seq);
    }

    /** Raises the alarm of PROTOCOL rule 3 if {@code seen} has more dots of this shard's actor than the record. */
    @Override
    public void observe(StoredRecord record, DottedSet seen) {
        Actor own = record.localActor();
        if (own != null
                && own.incarnation() == incarnation
                && seen.highest(own) > record.state().known().highest(own)) {
            telemetry.count(Telemetry.Counter.DOT_AMNESIA);
            telemetry.warn(
                    "the disk lost writes while the process ran: a peer knows later versions of this node than its own"
                            + " record; actor=" + own + " own="
                            + record.state().known().highest(own) + " known="
                            + seen.highest(own));
            incarnation = randomness.bits();
            seq = 0;
        }
    }
}
