package dev.stator.node.antientropy;

import dev.stator.node.message.MerkleRequest.ComparePast;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.Actor;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.LeafSum;
import dev.stator.node.version.Mark;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.SweepSeen;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the known dots of a key short (PROTOCOL rule 16). Each start of a process names versions under a new actor, so
 * a key that is written for years knows more and more actors without a live version. When {@link AntiEntropyPass} finds
 * a record with many actors:
 *
 * <ol>
 *   <li>The record is marked, and watched for the lifetime of a tombstone. Any write removes the mark.
 *   <li>The owners agree, the sweep goes on, and the owners are asked once more, as in {@link Tombstones}.
 *   <li>The first owner to get there tells all others to forget at once. While only some have forgotten, a read may
 *       bring the dots back. That does no harm, and the next attempt follows later.
 * </ol>
 *
 * At most {@value #AT_ONCE_MAX} keys are handled at a time. The next pass finds the others.
 */
final class ClockPruning {
    private static final long QUIET_MILLIS = Message.AGE_MILLIS_MAX; // as in Tombstones
    private static final int AT_ONCE_MAX = 64;

    private final AntiEntropyContext context;
    private final Timers timers;
    private final int entriesMax;
    private @Nullable ClusterView view;
    private SweepSeen sweep = SweepSeen.NONE;
    private int underWay;

    ClockPruning(AntiEntropyContext context, Timers timers, int entriesMax) {
        this.context = context;
        this.timers = timers;
        this.entriesMax = entriesMax;
    }

    void viewChanged(ClusterView newView) {
        view = newView;
    }

    void sweepChanged(SweepSeen newSweep) {
        sweep = newSweep;
    }

    void check(Key key, StoredRecord record) {
        ClusterView now = view;
        boolean isLinked = context.linked().linkSet() != 0; // a linked store may hold a version of any actor
        if (now == null || isLinked || record.state().known().entries().size() <= entriesMax) {
            return;
        }
        switch (decision(record, now.placementOf(key))) {
            case KEEP, WAIT -> {}
            case WATCH -> watch(key, record);
            case AGREE -> begin(() -> new Attempt(now, key, record).agree());
            case PRUNE -> begin(() -> new Attempt(now, key, record).prune());
        }
    }

    private PruneDecision decision(StoredRecord record, Placement placement) {
        return PruneDecision.of(record, placement, context.horizon().millis(), sweep.drained(), entriesMax);
    }

    private void begin(Runnable attempt) {
        if (underWay < AT_ONCE_MAX) {
            underWay++;
            attempt.run();
        }
    }

    private void watch(Key key, StoredRecord found) {
        Mark.ManyActors mark = new Mark.ManyActors(context.horizon().now(), Mark.OldTombstones.NOT_AGREED);
        take(key, found, record -> write(key, record.withMark(mark)));
    }

    private void write(Key key, StoredRecord record) {
        context.records().write(key, record, Storage.Progress.UNWATCHED);
    }

    /** Takes the record if it is still as it was found. */
    private void take(Key key, StoredRecord found, Consumer<StoredRecord> then) {
        context.records().takeWhole(key, RecordReader.ifFound(record -> {
            if (record.equals(found)) {
                then.accept(record);
            }
        })); // the next pass finds the record again
    }

    private final class Attempt {
        private final Key key;
        private final StoredRecord found;
        private final Set<Actor> actors;
        private final DottedSet past;
        private final OtherOwners owners;
        private boolean isRefused;

        Attempt(ClusterView seen, Key key, StoredRecord found) {
            this.key = key;
            this.found = found;
            this.actors = PruneDecision.past(found);
            this.past = found.state().known().of(actors);
            this.owners = new OtherOwners(context, seen, () -> view, key.partition(context.partitions()));
        }

        void agree() {
            ask(_ -> timers.after(
                    QUIET_MILLIS,
                    () -> ask(number -> {
                        if (found.mark() instanceof Mark.ManyActors watched) {
                            Mark.OldTombstones agreement =
                                    new Mark.OldTombstones(owners.placement().version(), number);
                            Mark.ManyActors agreed = new Mark.ManyActors(watched.since(), agreement);
                            take(key, found, record -> write(key, record.withMark(agreed)));
                        }
                        underWay--;
                    })));
        }

        void prune() {
            ask(ignored -> {
                take(key, found, record -> {
                    if (decision(record, owners.placement()) == PruneDecision.PRUNE) {
                        owners.broadcast(id -> question(id, true));
                        context.telemetry().count(Telemetry.Counter.PRUNED);
                        write(key, record.withState(record.state().forgetting(actors)));
                    }
                });
                underWay--;
            });
        }

        /** {@code then} gets the largest sweep number, unless an owner objects. */
        private void ask(LongConsumer then) {
            owners.ask(id -> question(id, false), (owner, objected) -> isRefused |= !objected.isEmpty(), largest -> {
                if (isRefused || largest.isEmpty()) {
                    underWay--;
                } else {
                    then.accept(largest.getAsLong());
                }
            });
        }

        private ComparePast question(RequestId id, boolean isForGood) {
            LeafSum sum = LeafSum.of(key, found.state());
            return new ComparePast(id, owners.fence(), key.partition(context.partitions()), key, sum, past, isForGood);
        }
    }

    /** Answers another owner's question, and forgets dots if it says so. */
    void serve(ComparePast question, Consumer<Reply> answer) {
        context.records().takeWhole(question.key(), new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                boolean agrees = agrees(question, record);
                if (agrees && question.isForGood()) {
                    Set<Actor> actors = question.past().actors();
                    write(question.key(), record.withState(record.state().forgetting(actors)));
                }
                reply(agrees);
            }

            @Override
            public void failed(String reason) {
                reply(false);
            }

            private void reply(boolean agrees) {
                List<Key> objections = agrees ? List.of() : List.of(question.key());
                answer.accept(
                        new Reply.Objections(question.id(), context.sweep().orElseThrow(), objections));
            }
        });
    }

    private boolean agrees(ComparePast question, StoredRecord record) {
        Actor own = record.localActor();
        return context.linked().linkSet() == 0
                && record.mark() instanceof Mark.ManyActors watched
                && watched.since() < context.horizon().millis()
                && LeafSum.of(question.key(), record.state()).equals(question.sum())
                && record.state().known().containsAll(question.past())
                && (own == null || !question.past().actors().contains(own));
    }
}
