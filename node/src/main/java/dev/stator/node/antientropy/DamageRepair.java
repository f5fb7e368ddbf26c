package dev.stator.node.antientropy;

import dev.stator.node.message.Fence;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.RecordReader;
import dev.stator.node.version.DotConflictException;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces damaged records by the other owners' states (FAILURES 8), one after the other:
 *
 * <ol>
 *   <li>All other owners that reads ask are asked for their states. Joining and leaving owners ask in the same way.
 *   <li>Enough of them must answer to include one of any W owners of an acknowledged write, without this node.
 *       Otherwise an unreadable record could become one that lacks the write, and reads would count it. With W=1 this
 *       node may be the only owner of a write, so all others must answer. Fewer answers do if the record's
 *       metadata is intact, and they have the bytes of all its versions: another owner may be damaged too.
 *   <li>The record is read once more. If memory still has it, it is written again. If not, the merged answers replace
 *       it, without an own actor, so that this node's next version gets a new name (PROTOCOL rule 2). If only a value's
 *       bytes are wrong, only they are replaced.
 *   <li>A record that was written since the question, and is damaged again, needs new answers. The old ones may lack a
 *       write that this node has acknowledged.
 *   <li>If all other owners lack the key, no acknowledged write is in the damaged record, or the key was purged
 *       elsewhere. The record is dropped, but not with W=1.
 *   <li>A failed attempt is repeated later, after other keys.
 * </ol>
 */
final class DamageRepair {
    private static final int DAMAGED_MAX = 10_000;
    private static final long RETRY_MILLIS = 5_000;

    private final AntiEntropyContext context;
    private final Timers timers;
    private final int writeQuorum;
    private final Set<Key> damaged = new LinkedHashSet<>();
    private @Nullable ClusterView view;
    private boolean isRunning;

    DamageRepair(AntiEntropyContext context, Timers timers, int writeQuorum) {
        this.context = context;
        this.timers = timers;
        this.writeQuorum = writeQuorum;
    }

    void viewChanged(ClusterView newView) {
        view = newView;
        start();
    }

    /** The record of this key is damaged. If too many are known already, the background pass finds it again. */
    void add(Key key) {
        if (damaged.size() < DAMAGED_MAX && damaged.add(key)) {
            start();
        }
    }

    private void start() {
        if (!isRunning && !damaged.isEmpty()) {
            isRunning = true;
            timers.after(1, this::next);
        }
    }

    private void next() {
        Iterator<Key> first = damaged.iterator();
        ClusterView now = view;
        if (now == null || !first.hasNext()) {
            isRunning = false;
            return;
        }
        Key key = first.next();
        Placement placement = now.placementOf(key);
        if (!placement.writers().contains(now.self())) { // this node no longer owns the key
            ended(key, true);
            return;
        }
        List<DiskId> others = new ArrayList<>(placement.readers());
        others.remove(now.self());
        fetch(key, now, others, Math.min(others.size(), others.size() + 1 - writeQuorum + 1));
    }

    private void fetch(Key key, ClusterView now, List<DiskId> others, int required) {
        Fence fence = AntiEntropyContext.fence(now, key.partition(context.partitions()));
        List<Optional<KeyState>> answers = new ArrayList<>();
        context.records().watch(key);
        for (DiskId other : others) {
            context.ask(other, id -> new Request.Read(id, fence, key, AntiEntropyContext.WAIT_MILLIS, 0), reply -> {
                answers.add( // a state that was damaged, there or on its way, does not arrive as one
                        reply.isPresent() && reply.get() instanceof Reply.State state
                                ? Optional.of(state.state())
                                : Optional.empty());
                if (answers.size() == others.size()) {
                    decide(key, answers, required);
                }
            });
        }
        if (others.isEmpty()) {
            ended(key, true);
        }
    }

    private void decide(Key key, List<Optional<KeyState>> answers, int required) {
        try {
            KeyState theirs = KeyState.EMPTY;
            int count = 0;
            for (Optional<KeyState> answer : answers) {
                theirs = answer.isPresent() ? theirs.merge(answer.get()) : theirs;
                count += answer.isPresent() ? 1 : 0;
            }
            boolean isUnknown = theirs.isAbsent() && (count < answers.size() || writeQuorum == 1);
            if (count < required || isUnknown) {
                completeMetadata(key, theirs);
            } else {
                replace(key, theirs);
            }
        } catch (DotConflictException e) {
            conflict(key, e);
        }
    }

    private void completeMetadata(Key key, KeyState theirs) {
        Consumer<StoredRecord> complete = metadata -> {
            try {
                KeyState whole = metadata.state().withoutBytes().merge(theirs);
                if (!metadata.state().isAbsent() && whole.isWhole()) {
                    replace(key, whole);
                } else {
                    ended(key, false);
                }
            } catch (DotConflictException e) {
                conflict(key, e);
            }
        };
        context.records().readMetadata(key, RecordReader.of(complete, () -> ended(key, false)));
    }

    private void replace(Key key, KeyState theirs) {
        context.records().takeWhole(key, new RecordReader() {
            @Override
            public void found(StoredRecord record) {
                if (record.state().isAbsent()) {
                    ended(key, true);
                } else if (record.state()
                        .isIntact()) { // memory has it, or a write has replaced it: so the disk gets it again
                    context.records().write(key, record, healed(key));
                } else {
                    repair(key, record, theirs);
                }
            }

            @Override
            public void failed(String reason) {
                ended(key, false);
            }

            @Override
            public void damaged(String reason) {
                if (context.records().isWrittenSinceWatch(key)) {
                    ended(key, false);
                    return;
                }
                context.telemetry()
                        .warn("a damaged record is repaired from other replicas; partition="
                                + key.partition(context.partitions()) + " reason=" + reason);
                if (theirs.isAbsent()) {
                    context.records().drop(key, healed(key));
                } else {
                    context.records().write(key, new StoredRecord(theirs, null), healed(key));
                }
            }
        });
    }

    private void repair(Key key, StoredRecord record, KeyState theirs) {
        try {
            KeyState mended = record.state().withoutBytes().merge(theirs);
            if (mended.isWhole()) {
                context.records().write(key, record.withState(mended), healed(key));
            } else {
                ended(key, false);
            }
        } catch (DotConflictException e) {
            conflict(key, e);
        }
    }

    private void conflict(Key key, DotConflictException e) {
        context.telemetry().count(Telemetry.Counter.DOT_CONFLICT);
        context.telemetry().warn("owners disagree about one version: " + e.getMessage());
        ended(key, false);
    }

    private Storage.Progress healed(Key key) {
        return Storage.Progress.whenDurable(
                () -> {
                    context.telemetry().count(Telemetry.Counter.RECORD_HEALED);
                    ended(key, true);
                },
                reason -> ended(key, false));
    }

    private void ended(Key key, boolean isDone) {
        damaged.remove(key);
        if (!isDone) {
            damaged.add(key); // at the end of the queue
        }
        timers.after(isDone ? 1 : RETRY_MILLIS, this::next);
    }
}
