package dev.stator.node.replica;

import dev.stator.node.handoff.HintBook;
import dev.stator.node.message.Fence;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.ByteBudget;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Telemetry;
import dev.stator.node.record.HeldBytes;
import dev.stator.node.record.RecordReader;
import dev.stator.node.record.Records;
import dev.stator.node.record.Versioning;
import dev.stator.node.version.DotConflictException;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves what coordinators ask of an owner or a fallback: reads, writes and hints (PROTOCOL §2, and the fence of §3).
 * {@code Shard} calls it on its loop with each such request. Hinted handoff, repairs and moves also write through it,
 * so each state from another node is merged into the {@link Records} in the same way:
 *
 * <ol>
 *   <li>A request under an older ring is served if its partition has the same placement, else refused as STALE_EPOCH. A
 *       request under a newer ring waits until that ring is here.
 *   <li>The placement is compared again when the key is taken and when a record has been read, since a new ring may
 *       have moved the partition meanwhile.
 *   <li>A read gets the applied record, an ask its metadata. A read with an equal digest gets "same", for which the
 *       metadata is enough. An unreadable record is refused, and never counts as empty.
 *   <li>A write is merged under the taken key, and acknowledged once durable. Missing bytes are asked for, and bytes
 *       that do not match their hash are refused. A write that changes nothing also waits for an fsync (PROTOCOL rule
 *       9).
 *   <li>A run is merged state by state in the same way, after one scan for all of its keys ({@link RunMerge}).
 *   <li>A hint is merged in the same way, into the {@link HintBook}, while that has room. It is read from there.
 *   <li>A late write is dropped. While too many bytes wait for the disk, further writes are refused as BUSY. A
 *       write counts with the siblings that it keeps, since the record is written whole.
 *   <li>A full disk takes only tombstones and merges that shrink, and continues to serve reads.
 * </ol>
 */
public final class Replica {
    private static final int HELD_MAX = 1024;

    private static final int PER_WRITE_BYTES = 512;

    /** Tells whether requests for a partition must wait, since the node's data of it may be of an earlier time. */
    public interface PartitionGate {
        boolean isClosed(int partition);
    }

    private record Held(Request.ToReplica request, Consumer<Reply> answer, Clock.Ticks deadline) {}

    private final DiskId self;
    private final boolean isBuffered;
    private final Records records;
    private final HintBook hints;
    private final Versioning versioning;
    private final Clock clock;
    private final Telemetry telemetry;
    private final ByteBudget copies;
    private final PartitionGate gate;
    private final Deque<Held> held = new ArrayDeque<>();
    private Consumer<Key> handoffReport = key -> {};
    private @Nullable ClusterView view;

    /** @param isBuffered whether writes count as durable before their fsync, as in Buffered stores */
    public Replica(
            DiskId self,
            boolean isBuffered,
            Records records,
            HintBook hints,
            Versioning versioning,
            Ports ports,
            PartitionGate gate) {
        this.self = self;
        this.isBuffered = isBuffered;
        this.records = records;
        this.hints = hints;
        this.versioning = versioning;
        this.clock = ports.clock();
        this.telemetry = ports.telemetry();
        this.copies = ports.copies();
        this.gate = gate;
    }

    /** {@code to} learns the key of each record that a node changes which does not own it, as by hinted handoff. */
    public void reportHandoffs(Consumer<Key> to) {
        handoffReport = to;
    }

    public void viewChanged(ClusterView newView) {
        view = newView;
        resume();
    }

    /** Serves the requests that waited for a ring or for a partition. */
    public void resume() {
        List<Held> waiting = List.copyOf(held);
        held.clear();
        for (Held request : waiting) {
            if (!clock.monotonic().isAfter(request.deadline())) {
                serve(request.request(), request.answer());
            }
        }
    }

    public void serve(Request.ToReplica request, Consumer<Reply> answer) {
        serve(request, true, answer);
    }

    /** @param isUsed false for the states of a run, which stay out of the cache: clients hardly need them soon */
    private void serve(Request.ToReplica request, boolean isUsed, Consumer<Reply> answer) {
        ClusterView now = view;
        if (now == null || request.fence().epoch() > now.ring().epoch().number()) {
            hold(request, answer);
            return;
        }
        Placement placement = now.placementOf(request.key());
        if (request.fence().placementVersion() != placement.version()) {
            refuse(request, Reply.Reason.STALE_EPOCH, answer);
        } else if (request instanceof Request.Write write) {
            if (!placement.writers().contains(self)) {
                refuse(request, Reply.Reason.NOT_OWNER, answer);
            } else if (gate.isClosed(now.ring().partitionOf(request.key()))) {
                hold(request, answer);
            } else {
                merge(write, write.state(), records, isUsed, answer);
            }
        } else if (request instanceof Request.WriteRun run) {
            if (now.ring().partitionOf(run.key()) != now.ring().partitionOf(run.lastKey())) {
                refuse(request, Reply.Reason.NOT_OWNER, answer);
            } else {
                new RunMerge(run, clock, answer).start(records, (write, then) -> serve(write, false, then));
            }
        } else if (request instanceof Request.Hint hint) {
            keep(hint, placement, answer);
        } else if (request instanceof Request.ReadHint read) {
            readHint(read, answer);
        } else if (!placement.readers().contains(self) && !placement.owners().contains(self)) {
            refuse(request, Reply.Reason.NOT_OWNER, answer);
        } else if (request instanceof Request.Read read) {
            read(read, answer);
        } else if (request instanceof Request.Ask ask) {
            ask(ask, answer);
        } else {
            throw new IllegalStateException("not a replica's request: " + request);
        }
    }

    private void hold(Request.ToReplica request, Consumer<Reply> answer) {
        if (held.size() >= HELD_MAX) {
            refuse(request, view == null ? Reply.Reason.NOT_READY : Reply.Reason.BEHIND, answer);
        } else {
            held.add(new Held(request, answer, clock.monotonic().plusMillis(request.timeoutMillis())));
        }
    }

    private void refuse(Request.ToReplica request, Reply.Reason reason, Consumer<Reply> answer) {
        long epoch = view == null ? 0 : view.ring().epoch().number();
        answer.accept(new Reply.Refused(request.id(), reason, epoch));
    }

    /** Does a newer ring have another placement of the key's partition than the request? */
    private boolean isStale(Request.ToReplica request) {
        return view == null
                || view.placementOf(request.key()).version() != request.fence().placementVersion();
    }

    private void read(Request.Read request, Consumer<Reply> answer) {
        RecordReader whole = answering(request, answer, state -> answer.accept(new Reply.State(request.id(), state)));
        if (request.digest() == 0) {
            records.readAfterDelay(request.key(), whole);
            return;
        }
        records.readMetadata(request.key(), answering(request, answer, state -> {
            if (request.digest() == state.digest()) {
                answer.accept(new Reply.Same(request.id()));
            } else if (state.isWhole()) {
                answer.accept(new Reply.State(request.id(), state));
            } else {
                records.read(request.key(), whole);
            }
        }));
    }

    private void ask(Request.Ask request, Consumer<Reply> answer) {
        Consumer<KeyState> reply = state -> answer.accept(new Reply.State(request.id(), state.withoutBytes()));
        records.readMetadata(request.key(), answering(request, answer, reply));
    }

    private void readHint(Request.ReadHint request, Consumer<Reply> answer) {
        Consumer<KeyState> reply = state ->
                answer.accept(new Reply.State(request.id(), request.withValues() ? state : state.withoutBytes()));
        hints.records().read(request.key(), answering(request, answer, reply));
    }

    private RecordReader answering(Request.ToReplica request, Consumer<Reply> answer, Consumer<KeyState> then) {
        return RecordReader.of(
                record -> {
                    if (isStale(request)) {
                        refuse(request, Reply.Reason.STALE_EPOCH, answer);
                    } else {
                        then.accept(record.state());
                    }
                },
                () -> refuse(request, Reply.Reason.READ_ERROR, answer));
    }

    /**
     * Keeps a hint for owners out of reach. An owner keeps no hints, since its reads would miss them. During a move,
     * the two nodes of the move may keep hints: each is an owner in only one of the two sets.
     */
    private void keep(Request.Hint hint, Placement placement, Consumer<Reply> answer) {
        if (placement.owners().contains(self) && placement.newOwners().contains(self)) {
            refuse(hint, Reply.Reason.NOT_OWNER, answer);
        } else if (!hints.hasRoom()) {
            telemetry.count(Telemetry.Counter.HINT_REFUSED);
            refuse(hint, Reply.Reason.BUSY, answer);
        } else {
            telemetry.count(Telemetry.Counter.HINT_KEPT);
            merge(hint, hint.state(), hints.records(), true, answer);
        }
    }

    /**
     * Merges a hint of this node into its own record, if the node owns the key now. {@code then} learns whether it is
     * durable.
     */
    public void mergeOwn(Key key, KeyState state, Consumer<Boolean> then) {
        ClusterView now = view;
        if (now == null
                || !now.placementOf(key).writers().contains(self)
                || gate.isClosed(now.ring().partitionOf(key))) {
            then.accept(false);
            return;
        }
        Fence fence = now.fence(now.placementOf(key));
        Request.Write request = new Request.Write(new RequestId(0), fence, key, Integer.MAX_VALUE, state, true);
        merge(request, state, records, true, reply -> then.accept(reply instanceof Reply.Kept));
    }

    private void merge(
            Request.ToReplica request, KeyState state, Records into, boolean isUsed, Consumer<Reply> answer) {
        if (!state.isIntact()) {
            telemetry.count(Telemetry.Counter.CORRUPT);
            refuse(request, Reply.Reason.DAMAGED, answer);
            return;
        }
        HeldBytes heldBytes = new HeldBytes(copies);
        if (!hasRoom(heldBytes, state.valueBytes())) {
            refuse(request, Reply.Reason.BUSY, answer);
            return;
        }
        Clock.Ticks deadline = clock.monotonic().plusMillis(request.timeoutMillis());
        into.take(request.key(), new Merge(request, state, deadline, into, isUsed, heldBytes, answer));
    }

    private boolean hasRoom(HeldBytes heldBytes, long valueBytes) {
        boolean hasRoom = heldBytes.growTo(PER_WRITE_BYTES + valueBytes);
        if (!hasRoom) {
            telemetry.count(Telemetry.Counter.SHED);
        }
        return hasRoom;
    }

    /** One state on its way into a record. It takes the key, and then follows the write. */
    private final class Merge implements RecordReader, Storage.Progress {
        private final Request.ToReplica request;
        private final KeyState state;
        private final Clock.Ticks deadline;
        private final Records into;
        private final boolean isUsed;
        private final HeldBytes heldBytes;
        private final Consumer<Reply> answer;
        private boolean isWhole; // the record is taken with all bytes
        private boolean isSyncMissing;

        Merge(
                Request.ToReplica request,
                KeyState state,
                Clock.Ticks deadline,
                Records into,
                boolean isUsed,
                HeldBytes heldBytes,
                Consumer<Reply> answer) {
            this.request = request;
            this.state = state;
            this.deadline = deadline;
            this.into = into;
            this.isUsed = isUsed;
            this.heldBytes = heldBytes;
            this.answer = reply -> {
                heldBytes.giveBack();
                answer.accept(reply);
            };
        }

        @Override
        public void found(StoredRecord record) {
            if (clock.monotonic().isAfter(deadline)) {
                refuse(request, Reply.Reason.LATE, answer);
                return;
            }
            if (isStale(request)) {
                refuse(request, Reply.Reason.STALE_EPOCH, answer);
                return;
            }
            if (request instanceof Request.Hint && hints.isSealed()) {
                refuse(request, Reply.Reason.BUSY, answer);
                return;
            }
            KeyState merged;
            try {
                merged = record.state().merge(state);
            } catch (DotConflictException e) {
                telemetry.count(Telemetry.Counter.DOT_CONFLICT);
                telemetry.warn("a replica write was refused: " + e.getMessage());
                refuse(request, Reply.Reason.DAMAGED, answer);
                return;
            }
            versioning.observe(record, state.known());
            if (isFull() && grows(record.state(), merged)) {
                telemetry.count(Telemetry.Counter.DISK_FULL);
                refuse(request, Reply.Reason.DISK_FULL, answer);
                return;
            }
            if (!hasRoom(heldBytes, merged.valueSize())) {
                refuse(request, Reply.Reason.BUSY, answer);
                return;
            }
            boolean isUnread = !isWhole && !record.state().isWhole();
            if (isUnread && (record.keeps(merged) || !merged.isWhole())) { // a copy counts only if it can be read
                isWhole = true;
                into.takeWhole(request.key(), this);
                return;
            }
            if (record.keeps(merged)) {
                into.sync(this);
            } else if (merged.isWhole()) {
                isSyncMissing = isBuffered && request instanceof Request.Write write && write.isSynced();
                into.write(request.key(), record.withState(merged), isUsed, this);
                if (request instanceof Request.Write write && write.isSynced()) {
                    handoffReport.accept(request.key());
                }
            } else {
                answer.accept(new Reply.NeedWhole(request.id()));
            }
        }

        @Override
        public void applied() {}

        @Override
        public void durable() {
            if (isSyncMissing) {
                isSyncMissing = false;
                into.sync(this);
            } else {
                answer.accept(new Reply.Kept(request.id()));
            }
        }

        /** A record without a second copy is lost. What its client has written since takes its place. */
        @Override
        public void damaged(String reason) {
            boolean isOnlyOne = into == records
                    && view != null
                    && view.placementOf(request.key()).writers().size() == 1;
            if (isOnlyOne) {
                found(StoredRecord.ABSENT);
            } else {
                failed(reason);
            }
        }

        /** A failed read is no answer, and never "absent". After a failed write, this process writes no more. */
        @Override
        public void failed(String reason) {
            refuse(request, Reply.Reason.READ_ERROR, answer);
        }
    }

    private boolean isFull() {
        return view != null && !view.disk(self).takesWrites();
    }

    /** Does the merge bring a value, without fewer bytes in all? */
    private static boolean grows(KeyState before, KeyState after) {
        boolean bringsValue = false;
        long bytes = 0;
        for (Version version : after.live()) {
            if (version.sibling().kind() == Sibling.Kind.VALUE) {
                bringsValue |= before.version(version.dot()).isEmpty();
                bytes += version.sibling().size();
            }
        }
        for (Version version : before.live()) {
            bytes -= version.sibling().kind() == Sibling.Kind.VALUE
                    ? version.sibling().size()
                    : 0;
        }
        return bringsValue && bytes >= 0;
    }
}
