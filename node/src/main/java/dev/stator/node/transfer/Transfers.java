package dev.stator.node.transfer;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.PageRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.TransferProgress;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Change;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Timers;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.change.TransferRate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the moves of one shard's partitions to and from this node (PROTOCOL §3). {@code Shard} passes it each new
 * ring. Its {@link #report} reaches the operator in a {@code TransferReport}, and lets {@code MovePhases} take the move
 * to its next phase. A partition that this node joins has four stages:
 *
 * <pre>
 * ENTERING  The node reads its note. If it has not begun under this placement version, it drops its older data of the
 *           partition, in one batch with a new note. Requests for the partition wait until then.
 * WAITING   Few partitions are copied at a time, and none while the disk fills up.
 * COPYING   See {@link IncomingTransfer}.
 * FILLED    All data is here and durable. The move's next phase waits for this.
 * </pre>
 *
 * A new placement version begins again. As an owner, this node gives pages to joining owners ({@link PageServer}), and
 * it drops partitions that it no longer owns ({@link DepartedPartitions}). One loop, except for {@link #report}.
 */
public final class Transfers {
    /**
     * @param shard partition p belongs to it if p mod {@code shards} is {@code shard}
     * @param partitions of the store
     * @param writeQuorum W
     * @param leftoverMillis how long data is kept after its partition has moved away
     */
    public record Settings(DiskId self, int shard, int shards, int partitions, int writeQuorum, long leftoverMillis) {}

    /**
     * The state of the transfers to this shard.
     *
     * @param filled by partition, the placement version under which all of it is here
     * @param copying the transfers under way
     * @param copied how many partitions were copied as a whole since the process started
     * @param bytes of values that were copied since then
     * @param rate of the last minute; zero soon after the last move
     */
    public record Report(
            Map<Integer, Integer> filled, List<TransferProgress> copying, int copied, long bytes, TransferRate rate) {
        public static final Report NONE = new Report(Map.of(), List.of(), 0, 0, TransferRate.NONE);

        public Report {
            filled = Map.copyOf(filled);
            copying = List.copyOf(copying);
        }
    }

    public interface Permits {
        /** Runs {@code granted} on the shard's loop when the shard may copy a partition. */
        void ask(Runnable granted);

        void giveBack();
    }

    private enum Stage {
        ENTERING,
        WAITING,
        COPYING,
        FILLED
    }

    /** A partition that this node joins. */
    private static final class Joining {
        private final int placementVersion;
        private Stage stage = Stage.ENTERING;
        private PartitionNote note = PartitionNote.NONE;
        private @Nullable IncomingTransfer transfer;

        Joining(int placementVersion) {
            this.placementVersion = placementVersion;
        }
    }

    private static final long CHECK_MILLIS = 500;
    private static final long AGAIN_MILLIS = 500;

    private final Settings settings;
    private final Clock clock;
    private final Timers timers;
    private final Storage storage;
    private final LocalRecords records;
    private final Runnable entered;
    private final IncomingTransfer.TransferContext context;
    private final PageServer server;
    private final DepartedPartitions leftovers;
    private final Map<Integer, Joining> joining = new TreeMap<>();
    private final RateWindow window = new RateWindow();
    private @Nullable ClusterView view;
    private volatile Report report = Report.NONE;
    private int copied;
    private long endedBytes;
    private @Nullable Permits permits;
    private boolean isAsking;

    /**
     * @param entered runs when requests for a partition no longer have to wait
     */
    public Transfers(Settings settings, Ports ports, Calls calls, LocalRecords records, Runnable entered) {
        this.settings = settings;
        this.clock = ports.clock();
        this.timers = ports.timers();
        this.storage = ports.storage();
        this.records = records;
        this.entered = entered;
        this.context = new IncomingTransfer.TransferContext(
                ports, calls, records, settings.partitions(), settings.writeQuorum());
        this.server = new PageServer(ports, records);
        this.leftovers = new DepartedPartitions(
                ports.clock(),
                timers,
                storage,
                records,
                settings.shard(),
                settings.shards(),
                settings.partitions(),
                settings.leftoverMillis());
    }

    public void start(Permits given) {
        permits = given;
        leftovers.start();
        timers.nextPeriod(CHECK_MILLIS, this::check);
    }

    public void viewChanged(ClusterView next) {
        ClusterView before = view;
        view = next;
        server.viewChanged(next);
        leftovers.viewChanged(next);
        if (before == null || next.ring().epoch().isAfter(before.ring().epoch())) {
            review(next);
        }
        joining.values().forEach(one -> {
            if (one.transfer != null) {
                one.transfer.viewChanged(next);
            }
        });
    }

    /** This node has settled that ring: all writes that it took under an earlier one are synced. */
    public void settled(RingState ring) {
        server.settled(ring);
        leftovers.settled(ring);
    }

    private void review(ClusterView now) {
        Map<Integer, Integer> versions = new HashMap<>();
        for (int partition = settings.shard(); partition < settings.partitions(); partition += settings.shards()) {
            Placement placement = now.ring().placement(partition);
            if (placement.phase() == Placement.Phase.JOINT
                    && placement.move().orElseThrow().to().equals(settings.self())) {
                versions.put(partition, placement.version());
            }
        }
        for (int partition : List.copyOf(joining.keySet())) {
            Joining one = joining.get(partition);
            if (one != null && one.placementVersion != versions.getOrDefault(partition, 0)) {
                endTransfer(one);
                joining.remove(partition);
            }
        }
        versions.forEach((partition, version) -> {
            if (!joining.containsKey(partition)) {
                Joining one = new Joining(version);
                joining.put(partition, one);
                enter(partition, one);
            }
        });
        publish();
    }

    private void endTransfer(Joining one) {
        if (one.transfer != null) {
            one.transfer.end();
            endedBytes += one.transfer.progress().bytes();
            one.transfer = null;
            if (permits != null) {
                permits.giveBack();
            }
        }
    }

    private void enter(int partition, Joining one) {
        storage.readNote(PartitionNote.name(partition), read -> {
            if (joining.get(partition) != one) {
                return;
            }
            if (!(read instanceof Storage.Note.Found found)) { // a failed read does not mean "no note"
                timers.after(AGAIN_MILLIS, () -> enter(partition, one));
                return;
            }
            one.note = PartitionNote.read(found.value());
            if (one.note.isOf(one.placementVersion)) {
                endEntering(one);
            } else {
                records.isEmpty(partition, isEmpty -> begin(partition, one, isEmpty));
            }
        });
    }

    /** A drop causes a flush and a compaction, so an empty partition gets only its note. */
    private void begin(int partition, Joining one, boolean isEmpty) {
        if (joining.get(partition) != one) {
            return;
        }
        one.note = PartitionNote.joining(one.placementVersion);
        List<Change> note = List.of(one.note.change(partition));
        if (isEmpty) {
            storage.write(note, Storage.Progress.UNWATCHED);
        } else {
            records.drop(partition, note, Storage.Progress.UNWATCHED);
        }
        endEntering(one);
    }

    private void endEntering(Joining one) {
        one.stage = one.note.stage() == PartitionNote.Stage.FILLED ? Stage.FILLED : Stage.WAITING;
        entered.run();
        startNext();
        publish();
    }

    /** Must requests for this partition wait, since the data may be of an earlier time? */
    public boolean isEntering(int partition) {
        Joining one = joining.get(partition);
        return one != null && one.stage == Stage.ENTERING;
    }

    private void check() {
        startNext();
        if (!joining.isEmpty() || window.isOpen()) {
            double begun = report.copying().stream()
                    .mapToDouble(TransferProgress::share)
                    .sum();
            window.add(clock.monotonic(), report.bytes(), copied + begun, !joining.isEmpty());
            publish();
        }
        timers.nextPeriod(CHECK_MILLIS, this::check);
    }

    private void startNext() {
        if (permits != null && !isAsking && nextToCopy() != null) {
            isAsking = true;
            permits.ask(this::granted);
        }
    }

    private void granted() {
        isAsking = false;
        Integer partition = nextToCopy();
        Joining one = partition == null ? null : joining.get(partition);
        if (partition == null || one == null || view == null) {
            if (permits != null) {
                permits.giveBack();
            }
            return;
        }
        IncomingTransfer transfer =
                new IncomingTransfer(context, partition, view, one.note, this::publish, () -> filled(partition, one));
        one.stage = Stage.COPYING;
        one.transfer = transfer;
        transfer.start();
        publish();
        startNext();
    }

    private @Nullable Integer nextToCopy() {
        ClusterView now = view;
        if (now != null && now.disk(settings.self()) == DiskState.OK) {
            for (Map.Entry<Integer, Joining> entry : joining.entrySet()) {
                if (entry.getValue().stage == Stage.WAITING
                        && IncomingTransfer.isAnySourceReachable(now, entry.getKey())) {
                    return entry.getKey();
                }
            }
        }
        return null;
    }

    private void filled(int partition, Joining one) {
        if (joining.get(partition) == one) {
            endTransfer(one);
            copied++;
            one.stage = Stage.FILLED;
            publish();
            startNext();
        }
    }

    private void publish() {
        Map<Integer, Integer> filled = new HashMap<>();
        List<TransferProgress> copying = new ArrayList<>();
        long bytes = endedBytes;
        for (Map.Entry<Integer, Joining> entry : joining.entrySet()) {
            Joining one = entry.getValue();
            if (one.stage == Stage.FILLED) {
                filled.put(entry.getKey(), one.placementVersion);
            } else if (one.transfer != null) {
                copying.add(one.transfer.progress());
                bytes += one.transfer.progress().bytes();
            }
        }
        report = new Report(filled, copying, copied, bytes, window.rate());
    }

    /** The state of a moment ago. Any thread. */
    public Report report() {
        return report;
    }

    public void serve(PageRequest request, Consumer<Reply> answer) {
        server.serve(request, answer);
    }
}
