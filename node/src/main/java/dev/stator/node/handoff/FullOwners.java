package dev.stator.node.handoff;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Change;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Storage;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Knows the partitions of one shard whose owners may lack acknowledged writes because their disks were full, and
 * searches the hints of such a partition (PROTOCOL rule 36):
 *
 * <ol>
 *   <li>A partition is behind from the moment at which this node sees one of its owners full.
 *   <li>Once all owners have had room for as long as a write may take, its fallbacks are asked again and again. It has
 *       caught up when none of them keeps a COUNTED hint of it.
 *   <li>If only silent fallbacks are left, it counts as caught up after an hour. Their hints are then like those of any
 *       node that is down.
 *   <li>A note on disk says whether any partition is behind. After a restart all partitions then are, with no witness.
 *       So they are after a process whose disk failed while it was full, since that process could not write the note.
 * </ol>
 */
public final class FullOwners {
    /**
     * @param shard partition p belongs to it if p mod {@code shards} is {@code shard}
     * @param overlap see {@link HintAnswers}
     * @param isSloppy whether hints count for writes; otherwise no partition is ever behind
     */
    public record Settings(int shard, int shards, int overlap, boolean isSloppy) {}

    private static final String NOTE = "handoff.behind.";
    private static final long TICK_MILLIS = 1_000;
    private static final int CHECKS_PER_TICK = 32;
    private static final long WRITE_MILLIS_MAX = Message.AGE_MILLIS_MAX;
    private static final long SILENCE_MILLIS_MAX = 3_600_000;

    /**
     * @param witnesses the owners that have had room all the time
     * @param seen when an owner was last known to be full, or a fallback to keep a COUNTED hint
     */
    private record Behind(Set<DiskId> witnesses, boolean isFull, Clock.Ticks seen) {}

    private final Settings settings;
    private final Ports ports;
    private final HintSearch.Context searches;
    private final NavigableMap<Integer, Behind> behind = new TreeMap<>();
    private @Nullable ClusterView view;
    private boolean isAnyFull;
    private Clock.Ticks unusualUntil;
    private boolean isNoteAskedFor;
    private boolean isNoted; // the note says that partitions are behind
    private boolean isAfterRestart; // all partitions are behind from the next view on
    private boolean isTicking;
    private int checked; // the partition that was checked last

    /** @param ownShard answers the questions for this node's hints */
    public FullOwners(Settings settings, Ports ports, Calls calls, BiConsumer<Message, Consumer<Reply>> ownShard) {
        this.settings = settings;
        this.ports = ports;
        this.searches = new HintSearch.Context(ports.network(), ports.timers(), calls, ownShard, settings.overlap());
        this.unusualUntil = ports.clock().monotonic();
    }

    /** The last process failed with a full disk. Called before the first view. */
    public void startAfterFullDisk() {
        isAfterRestart = settings.isSloppy();
    }

    /** A shard without a note takes that of shard 0, since the number of shards may have grown. */
    private void readNote(int shard) {
        ports.storage().readNote(NOTE + shard, note -> {
            if (note instanceof Storage.Note.Found found && found.value().isEmpty() && shard > 0) {
                readNote(0);
            } else if (!(note instanceof Storage.Note.Found found)
                    || found.value().filter(value -> value.length > 0).isPresent()) {
                isAfterRestart = true;
                if (view != null) {
                    viewChanged(view);
                }
            }
        });
    }

    public void viewChanged(ClusterView next) {
        view = next;
        if (!isNoteAskedFor && settings.isSloppy() && next.hasFallbacks()) {
            isNoteAskedFor = true;
            readNote(settings.shard());
        }
        boolean wasAnyFull = isAnyFull;
        isAnyFull = settings.isSloppy()
                && next.hasFallbacks()
                && next.exceptions().values().stream().anyMatch(standing -> standing.disk() == DiskState.FULL);
        isAfterRestart &= next.hasFallbacks();
        if (!isAnyFull && !wasAnyFull && !isAfterRestart) {
            return;
        }
        Clock.Ticks now = ports.clock().monotonic();
        unusualUntil = now.plusMillis(SILENCE_MILLIS_MAX);
        for (int partition = settings.shard(); partition < next.ring().partitions(); partition += settings.shards()) {
            review(next, partition, now);
        }
        isAfterRestart = false;
        note();
        if (!isTicking && !behind.isEmpty()) {
            isTicking = true;
            ports.timers().after(TICK_MILLIS, this::tick);
        }
    }

    /** An owner that joins later is no witness: it gets its data from the others. */
    private void review(ClusterView next, int partition, Clock.Ticks now) {
        Placement placement = next.ring().placement(partition);
        Behind before = behind.get(partition);
        boolean isFull = placement.writers().stream().anyMatch(owner -> next.disk(owner) == DiskState.FULL);
        if (isAfterRestart || isFull && isAnyFull || before != null && before.isFull()) {
            Set<DiskId> witnesses = new HashSet<>(before == null ? placement.readers() : before.witnesses());
            witnesses.removeIf(owner -> isAfterRestart || next.disk(owner) == DiskState.FULL);
            behind.put(partition, new Behind(witnesses, isFull, now));
        }
    }

    private void note() {
        if (isNoted == behind.isEmpty()) {
            isNoted = !isNoted;
            Change note = new Change.PutNote(NOTE + settings.shard(), new byte[isNoted ? 1 : 0]);
            ports.storage().write(List.of(note), Storage.Progress.UNWATCHED);
        }
    }

    private void tick() {
        for (int left = Math.min(CHECKS_PER_TICK, behind.size()); left > 0 && view != null; left--) {
            Map.Entry<Integer, Behind> later = behind.higherEntry(checked);
            Map.Entry<Integer, Behind> next = later == null ? behind.firstEntry() : later;
            if (next != null) {
                checked = next.getKey();
                check(view, checked, next.getValue());
            }
        }
        note();
        isTicking = !behind.isEmpty();
        if (isTicking) {
            ports.timers().after(TICK_MILLIS, this::tick);
        }
    }

    private void check(ClusterView now, int partition, Behind state) {
        long millis = state.seen().millisUntil(ports.clock().monotonic());
        if (state.isFull() || millis <= WRITE_MILLIS_MAX) {
            return;
        }
        Function<RequestId, Message> question = id -> new KeysRequest(
                        id,
                        now.fence(now.ring().placement(partition)),
                        partition,
                        1,
                        Optional.empty(),
                        Optional.empty(),
                        1,
                        false)
                .forHints();
        Consumer<HintAnswers> answered = answers -> {
            if (!answers.replies().values().stream().allMatch(FullOwners::isWithoutHints)) {
                behind.replace(
                        partition,
                        state,
                        new Behind(state.witnesses(), false, ports.clock().monotonic()));
            } else if (answers.isComplete() || millis > SILENCE_MILLIS_MAX) {
                behind.remove(partition, state); // unless an owner has been full since
            }
        };
        new HintSearch(searches, now, partition, Set.of(), answered).start(KeysRequest.WAIT_MILLIS, question);
    }

    private static boolean isWithoutHints(Reply reply) {
        return reply instanceof Reply.Keys keys
                && keys.records().isEmpty()
                && keys.upTo().isEmpty();
    }

    /** May a partition of this shard or of another one be behind? */
    public boolean mayAnyBeBehind() {
        return isAnyFull
                || !behind.isEmpty()
                || unusualUntil.isAfter(ports.clock().monotonic());
    }

    public boolean isBehind(int partition) {
        return behind.containsKey(partition);
    }

    /**
     * Asks the fallbacks if the partition is behind. {@code then} runs once, within {@code waitMillis}, and perhaps
     * inside the call.
     */
    public void search(
            ClusterView now,
            int partition,
            long waitMillis,
            Function<RequestId, Message> question,
            Consumer<HintAnswers> then) {
        Behind state = behind.get(partition);
        if (state == null) {
            then.accept(HintAnswers.NOT_NEEDED);
        } else {
            new HintSearch(searches, now, partition, state.witnesses(), then).start(waitMillis, question);
        }
    }
}
