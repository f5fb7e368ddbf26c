package dev.stator.node.kernel;

import dev.stator.node.antientropy.PassProgress;
import dev.stator.node.handoff.HintBook;
import dev.stator.node.message.Arc;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.DiskState;
import dev.stator.node.message.Feature;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.Operation;
import dev.stator.node.message.PartitionRequest;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.BackgroundPace;
import dev.stator.node.port.Change;
import dev.stator.node.port.Clock;
import dev.stator.node.port.MemoryTables;
import dev.stator.node.port.Network;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Randomness;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.system.AdaptiveBudget;
import dev.stator.node.system.SharedBudget;
import dev.stator.node.transfer.Transfers;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Mark;
import dev.stator.node.version.Spelled;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.node.view.Standing;
import dev.stator.node.view.SweepSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A few nodes, driven step by step: nothing happens before {@link #run} is called, links are held and released by name,
 * and disks fail on command. For tests in which the exact order matters. The simulator serves the other need:
 * its network and disks draw their delays and faults by chance.
 */
public final class Story {
    public static final Key KEY = Key.of("cart");
    private static final long COPY_BYTES_MAX = 32 << 20;
    private static final long FIRST_COMPARISONS_MILLIS = 50;

    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Deque<Runnable> ready = new ArrayDeque<>();
    private final PriorityQueue<Due> timers = new PriorityQueue<>();
    private final Set<String> heldLinks = new HashSet<>();
    private final Set<Class<?>> heldKinds = new HashSet<>();
    private final List<Runnable> heldMessages = new ArrayList<>();
    private final Map<DiskId, List<Reply>> strangers = new HashMap<>();
    private final Map<Telemetry.Counter, Integer> counters = new EnumMap<>(Telemetry.Counter.class);
    final StoreSettings settings;
    private UnaryOperator<Message> onTheWay = message -> message;
    private final Set<DiskId> removed = new HashSet<>();
    private final Map<DiskId, Member.State> states = new HashMap<>();
    private long nowMillis = 1_000;
    private long sequence;
    private int generations;
    private boolean comparesTrees;
    private Lifetimes lifetimes = Lifetimes.USUAL;

    private Story(StoreSettings settings) {
        this.settings = settings;
    }

    /** Nodes with these names. The first N of them own the key. */
    public static Story of(int factor, int readQuorum, int writeQuorum, String... names) {
        return of(StoreSettings.QuorumMode.SLOPPY, factor, readQuorum, writeQuorum, names);
    }

    static Story of(StoreSettings.QuorumMode mode, int factor, int readQuorum, int writeQuorum, String... names) {
        return of(
                new StoreSettings(
                        "story",
                        factor,
                        readQuorum,
                        writeQuorum,
                        mode,
                        1,
                        StoreSettings.ConflictResolution.SIBLINGS,
                        StoreSettings.Durability.FSYNC),
                names);
    }

    static Story of(StoreSettings.ConflictResolution conflicts, StoreSettings.Durability durability, String... names) {
        return of(
                new StoreSettings("story", 3, 2, 2, StoreSettings.QuorumMode.SLOPPY, 1, conflicts, durability), names);
    }

    private static Story of(StoreSettings settings, String... names) {
        Story story = new Story(settings);
        boolean hasFallbacks = names.length > settings.factor();
        story.nowMillis -= hasFallbacks ? FIRST_COMPARISONS_MILLIS : 0;
        for (String name : names) {
            story.nodes.put(name, story.new Node(new DiskId(0, story.nodes.size() + 1)));
        }
        RingState ring = story.ring(1, 1, List.of(names).subList(0, settings.factor()));
        story.nodes.values().forEach(node -> node.see(ring));
        if (hasFallbacks) {
            story.compareOnce();
        }
        return story;
    }

    /** Until then, the writes of a store with fallback nodes wait for all owners (PROTOCOL rule 48). */
    private void compareOnce() {
        comparesTrees = true;
        pass(FIRST_COMPARISONS_MILLIS);
        comparesTrees = false;
        counters.clear();
    }

    RingState ring(long epoch, int version, List<String> owners) {
        return ring(epoch, Placement.stable(version, ids(owners)));
    }

    RingState moving(long epoch, int version, Placement.Phase phase, List<String> owners, String from, String to) {
        Placement.Move move = new Placement.Move(node(from).id, node(to).id);
        return ring(epoch, new Placement(version, phase, ids(owners), Optional.of(move)));
    }

    private List<DiskId> ids(List<String> names) {
        return names.stream().map(name -> node(name).id).toList();
    }

    /** Marks these nodes as removed in all later rings. */
    void remove(String... names) {
        removed.addAll(ids(List.of(names)));
    }

    /** Gives these members this state in all later rings. */
    void are(Member.State state, String... names) {
        ids(List.of(names)).forEach(id -> states.put(id, state));
    }

    private RingState ring(long epoch, Placement placement) {
        List<Member> members = new ArrayList<>();
        nodes.forEach((name, node) ->
                members.add(new Member(node.id, name, name, 100, stateOf(node), new Endpoint("localhost", 1, 2))));
        return new RingState("story", new RingEpoch(epoch), settings.factor(), members, List.of(placement), removed);
    }

    private Member.State stateOf(Node node) {
        return states.getOrDefault(node.id, Member.State.ACTIVE);
    }

    public Node node(String name) {
        Node node = nodes.get(name);
        if (node == null) {
            throw new IllegalArgumentException("no node " + name);
        }
        return node;
    }

    /** All nodes learn this state of these nodes' disks. */
    void disk(DiskState state, String... names) {
        for (String name : names) {
            Standing standing = new Standing(Liveness.ALIVE, true, false, state);
            nodes.values().forEach(node -> node.gone.put(node(name).id, standing));
        }
        nodes.values().forEach(node -> node.ring.ifPresent(node::see));
    }

    /** Restarts all nodes with other lifetimes. */
    void shorten(Lifetimes next) {
        lifetimes = next;
        nodes.values().forEach(Node::restart);
    }

    /** Lets owners compare their Merkle trees from now on. */
    void compareTrees() {
        comparesTrees = true;
    }

    /** Holds back messages from one node to the other. */
    void hold(String from, String to) {
        heldLinks.add(from + ">" + to);
    }

    void hold(Class<?> kind) {
        heldKinds.add(kind);
    }

    /** Delivers the held messages, and lets later ones pass. */
    void release() {
        heldLinks.clear();
        heldKinds.clear();
        ready.addAll(heldMessages);
        heldMessages.clear();
        run();
    }

    /** Changes messages before they arrive. */
    void onTheWay(UnaryOperator<Message> change) {
        onTheWay = change;
    }

    void loseHeld() {
        heldMessages.clear();
    }

    void loseHeldAndRelease() {
        loseHeld();
        release();
    }

    boolean holdsAny() {
        return !heldMessages.isEmpty();
    }

    int counted(Telemetry.Counter counter) {
        return counters.getOrDefault(counter, 0);
    }

    /** Runs until only timers are left. */
    public void run() {
        Runnable next;
        while ((next = ready.poll()) != null) {
            next.run();
        }
    }

    public void pass(long millis) {
        long until = nowMillis + millis;
        run();
        while (!timers.isEmpty() && timers.element().at <= until) {
            Due due = timers.remove();
            nowMillis = Math.max(nowMillis, due.at);
            due.task.run();
            run();
        }
        nowMillis = until;
    }

    public static ClientWrite put(String value) {
        return put(value, "id-" + value);
    }

    static ClientWrite put(String value, String writeId) {
        return Spelled.write(
                KEY, "text/plain", value.getBytes(StandardCharsets.UTF_8), writeId, Optional.empty(), Condition.NONE);
    }

    static ClientWrite put(String value, CausalContext context) {
        return Spelled.write(
                KEY,
                "text/plain",
                value.getBytes(StandardCharsets.UTF_8),
                "id-" + value,
                Optional.of(context),
                Condition.NONE);
    }

    static ClientWrite delete(String writeId) {
        return ClientWrite.delete(KEY, writeId, Optional.empty(), Condition.NONE);
    }

    static ClientWrite delete(String writeId, CausalContext context) {
        return ClientWrite.delete(KEY, writeId, Optional.of(context), Condition.NONE);
    }

    static ClientWrite touch(long ttlMillis) {
        return ClientWrite.of(
                KEY, new Operation.Touch(), ttlMillis, new byte[0], "id", Optional.empty(), Condition.NONE);
    }

    static ClientWrite on(Condition condition, ClientWrite write) {
        return write.on(condition);
    }

    private record Due(long at, long order, Runnable task) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    /** One node with one shard. */
    public final class Node implements Network, Storage, Timers, Clock, Telemetry, Randomness {
        final DiskId id;
        public final MemoryTables disk = new MemoryTables();
        final Set<Key> damaged = new HashSet<>();
        final Set<Key> damagedMetadata = new HashSet<>();
        final Set<Key> unreadable = new HashSet<>(); // for now
        long cacheBytes;
        long lateMillis; // of its loop, in sum
        boolean syncsWait;
        public boolean fsyncsWait; // of writes that are applied
        long drained;
        long settled; // the epoch
        boolean readsWait; // until the disk is released
        boolean readsFail;
        boolean keepsMetadataIntact; // of damaged records
        int recordReads;
        boolean scansFail;
        boolean scansWait; // with what they have read, until the disk is released
        public int scannedEntries;
        int metadataPages;
        Set<DiskId> olderNodes = Set.of();
        long readMillis; // of each read of a record
        long fsyncMillis;
        private int generation;
        private long clockMillis;
        private boolean isClockOff;
        private boolean writesWait;
        private final List<Runnable> waitingWrites = new ArrayList<>();
        private Shard shard;
        private Optional<RingState> ring = Optional.empty();
        private final Map<DiskId, Standing> gone = new HashMap<>();

        Node(DiskId id) {
            this.id = id;
            this.shard = start();
        }

        private Shard start() {
            generations++;
            Shard next = new Shard(
                    new ShardConfig(id, 0, 1, settings, 1 << 20, 3, cacheBytes, 100, 1 << 20, 2, lifetimes), ports());
            next.start((peer, isSlow) -> {}, number -> drained = number, next::repair, new Transfers.Permits() {
                @Override
                public void ask(Runnable granted) {
                    ready.add(granted);
                }

                @Override
                public void giveBack() {}
            });
            return next;
        }

        public Ports ports() {
            return new Ports(
                    this,
                    this,
                    this,
                    this,
                    this,
                    this,
                    new SharedBudget(cacheBytes),
                    new SharedBudget(cacheBytes),
                    new SharedBudget(COPY_BYTES_MAX),
                    new BackgroundPace(this, new AdaptiveBudget(this, 1, 50)));
        }

        /** Starts a new generation over the same disk. */
        void restart() {
            generation++;
            settled = 0;
            shard = start();
            ring.ifPresent(this::see);
        }

        /** Starts a new generation after one whose writes failed on a full disk. */
        void restartAfterFullDisk() {
            Optional<RingState> saved = ring;
            restartWithoutRing();
            shard.startAfterFullDisk();
            saved.ifPresent(this::see);
        }

        /** Starts a new generation without a ring, as in quarantine. */
        void restartWithoutRing() {
            ring = Optional.empty();
            restart();
        }

        /** Fills the disk. Other nodes do not know it yet. */
        void fillsUp() {
            gone.put(id, new Standing(Liveness.ALIVE, true, false, DiskState.FULL));
            ring.ifPresent(this::see);
        }

        void findsItsClockWrong() {
            isClockOff = true;
            ring.ifPresent(this::see);
        }

        /** Sets the clock forward by {@code moreMillis}. */
        void setClock(long moreMillis) {
            clockMillis = moreMillis;
        }

        void adopt(long sweep) {
            shard.adopt(sweep);
        }

        /** Tells this node that all members have drained that sweep number. */
        void seeDrained(long sweep) {
            shard.sweepChanged(new SweepSeen(sweep, sweep, List.of()));
        }

        void see(RingState newRing) {
            ring = Optional.of(newRing);
            Shard current = shard;
            current.viewChanged(new ClusterView(id, newRing, gone, isClockOff));
            long epoch = newRing.epoch().number();
            current.sync(() -> {
                if (current == shard && epoch > settled) {
                    settled = epoch;
                    current.settled(newRing);
                }
            });
        }

        Liveness sees(String name) {
            return new ClusterView(id, ring.orElseThrow(), gone, isClockOff).liveness(node(name).id);
        }

        /** Has this joining owner copied the whole partition? */
        boolean isFilled() {
            return shard.transfers().filled().containsKey(0);
        }

        PassProgress passProgress() {
            return shard.passProgress();
        }

        boolean isSealed() {
            return shard.isSealed();
        }

        /** Sets the disk state. Other nodes do not know it yet. */
        void disk(DiskState state) {
            gone.put(id, new Standing(Liveness.ALIVE, true, false, state));
            ring.ifPresent(this::see);
        }

        void cannotReach(String... names) {
            for (String name : names) {
                gone.put(node(name).id, Standing.GONE);
            }
            ring.ifPresent(this::see);
        }

        /** These peers answer much later than others do. */
        void findsSlow(String... names) {
            for (String name : names) {
                gone.put(node(name).id, new Standing(Liveness.ALIVE, true, true, DiskState.OK));
            }
            ring.ifPresent(this::see);
        }

        /** Cuts the connections to nodes that gossip still calls alive. */
        void isDisconnectedFrom(String... names) {
            for (String name : names) {
                gone.put(node(name).id, new Standing(Liveness.ALIVE, false, false, DiskState.OK));
            }
            ring.ifPresent(this::see);
        }

        void reaches(String... names) {
            for (String name : names) {
                gone.remove(node(name).id);
            }
            ring.ifPresent(this::see);
        }

        void finishWrites(Runnable then) {
            shard.finishWrites(then);
        }

        void holdDisk() {
            writesWait = true;
        }

        public void releaseDisk() {
            writesWait = false;
            readsWait = false;
            scansWait = false;
            syncsWait = false;
            fsyncsWait = false;
            ready.addAll(waitingWrites);
            waitingWrites.clear();
            run();
        }

        List<WriteOutcome> start(ClientWrite write) {
            List<WriteOutcome> outcomes = new ArrayList<>();
            start(write, outcomes::add);
            return outcomes;
        }

        void start(ClientWrite write, Consumer<WriteOutcome> then) {
            start(write, Requester.LOCAL, then);
        }

        void start(ClientWrite write, Requester client, Consumer<WriteOutcome> then) {
            shard.write(write, 5_000, client, then);
            run();
        }

        WriteOutcome write(ClientWrite write) {
            return awaitOne(start(write));
        }

        WriteOutcome.Written written(ClientWrite write) {
            return (WriteOutcome.Written) write(write);
        }

        List<ReadOutcome> startGet(Key key) {
            List<ReadOutcome> outcomes = new ArrayList<>();
            shard.get(key, 5_000, outcomes::add);
            run();
            return outcomes;
        }

        ReadOutcome get() {
            return awaitOne(startGet(KEY));
        }

        KeyState got() {
            return ((ReadOutcome.Answer) get()).state();
        }

        List<KeysOutcome> startListing(KeysQuery query) {
            List<KeysOutcome> outcomes = new ArrayList<>();
            shard.keys(query, 5_000, shard::keys, outcomes::add);
            run();
            return outcomes;
        }

        KeysOutcome list(KeysQuery query) {
            return awaitOne(startListing(query));
        }

        List<String> values() {
            return valuesOf(got());
        }

        KeyState hint() {
            return disk.record(Table.HINTS, KEY).state();
        }

        long hintBytes() {
            return shard.hints().values().stream()
                    .mapToLong(HintBook.Amount::bytes)
                    .sum();
        }

        boolean holdsNeededHints() {
            return shard.holdsNeededHints(new ClusterView(id, ring.orElseThrow(), gone, isClockOff));
        }

        Mark hintMark() {
            return disk.record(Table.HINTS, KEY).mark();
        }

        KeyState stored() {
            return disk.record(Table.RECORDS, KEY).state();
        }

        @Override
        public void send(DiskId to, Message message) {
            if (message instanceof MerkleRequest && !comparesTrees) {
                return;
            }
            if (strangers.containsKey(to) && message instanceof Request.Confirm question) {
                ready.add(() -> receive(to, new Reply.Same(question.id())));
            } else if (strangers.containsKey(to)) {
                strangers.get(to).add((Reply) message);
            }
            Message arriving = onTheWay.apply(message);
            nodes.forEach((name, target) -> {
                if (target.id.equals(to)) {
                    String link = nameOf(id) + ">" + name;
                    Runnable delivery = () -> target.receive(id, arriving);
                    boolean held = heldLinks.contains(link) || heldKinds.contains(message.getClass());
                    (held ? heldMessages : ready).add(delivery);
                }
            });
        }

        /** Delivers a request from an unknown node. The replies go to {@code replies}. */
        void serve(Message request, List<Reply> replies) {
            DiskId nobody = new DiskId(9, 9);
            strangers.put(nobody, replies);
            receive(nobody, request);
        }

        private void receive(DiskId from, Message message) {
            if (message instanceof Request request) {
                shard.receive(from, request, monotonic());
            } else if (message instanceof PartitionRequest question) {
                shard.receive(from, question);
            } else if (message instanceof Reply reply) {
                shard.receive(from, reply);
            }
        }

        @Override
        public Set<DiskId> nodesWithout(Feature feature) {
            return olderNodes;
        }

        @Override
        public Lookup lookup(Table table, Key key) {
            return new Lookup.NotInMemory();
        }

        @Override
        public Lookup lookupMetadata(Key key) {
            return new Lookup.NotInMemory();
        }

        @Override
        public void read(Table table, Key key, Consumer<Lookup> then) {
            recordReads++;
            fromDisk(() -> then.accept(readsFail ? new Lookup.Failed("told to") : lookupNow(table, key)));
        }

        @Override
        public void readMetadata(Key key, Consumer<Lookup> then) {
            fromDisk(() -> then.accept(readsFail ? new Lookup.Failed("told to") : metadataNow(key)));
        }

        private Lookup metadataNow(Key key) {
            if (damagedMetadata.contains(key)) {
                return new Lookup.Failed("bits have flipped", true);
            }
            return unreadable.contains(key) || damaged.contains(key) && !keepsMetadataIntact
                    ? lookupNow(Table.RECORDS, key)
                    : new Lookup.Found(disk.record(Table.RECORDS, key).withoutBytes());
        }

        @Override
        public void scanRecords(Span span, Wanted wanted, @Nullable Key after, PageLimit limit, Consumer<Scan> then) {
            metadataPages += wanted.values() ? 0 : 1;
            scan(Table.RECORDS, span, after, limit, then);
        }

        private void fromDisk(Runnable read) {
            if (readMillis > 0) {
                after(readMillis, read);
            } else {
                (readsWait ? waitingWrites : ready).add(read);
            }
        }

        @Override
        public void scan(Table table, Span span, @Nullable Key after, PageLimit limit, Consumer<Scan> then) {
            ready.add(() -> {
                Scan.Page page = disk.scan(table, span, after, limit);
                scannedEntries += page.entries().size();
                List<Entry> entries = new ArrayList<>();
                page.entries().forEach(entry -> entries.add(new Entry(entry.key(), lookupNow(table, entry.key()))));
                Scan scan = scansFail ? new Scan.Failed("told to") : new Scan.Page(entries, page.isLast());
                if (scansWait) {
                    waitingWrites.add(() -> then.accept(scan));
                } else {
                    then.accept(scan);
                }
            });
        }

        private Lookup lookupNow(Table table, Key key) {
            if (unreadable.contains(key)) {
                return new Lookup.Failed("a bad sector");
            }
            return damaged.contains(key)
                    ? new Lookup.Failed("bits have flipped", true)
                    : new Lookup.Found(disk.record(table, key));
        }

        @Override
        public void readLeaves(int partition, Consumer<Leaves> then) {
            ready.add(() -> then.accept(new Leaves.Found(disk.leaves(partition))));
        }

        @Override
        public void readParts(Arc arc, Consumer<Leaves> then) {
            ready.add(() -> then.accept(new Leaves.Found(disk.parts(arc))));
        }

        @Override
        public void readNote(String name, Consumer<Note> then) {
            ready.add(() -> then.accept(new Note.Found(disk.note(name))));
        }

        @Override
        public void write(List<Change> batch, Progress progress) {
            onDisk(() -> {
                disk.apply(batch);
                batch.forEach(change -> {
                    if (change instanceof Change.Put put) {
                        damaged.remove(put.key());
                        damagedMetadata.remove(put.key());
                    } else if (change instanceof Change.Drop drop) {
                        damaged.remove(drop.key());
                    }
                });
                progress.applied();
                fsync(progress);
            });
        }

        @Override
        public void sync(Progress progress) {
            Runnable work = () -> {
                progress.applied();
                fsync(progress);
            };
            if (syncsWait) {
                waitingWrites.add(work);
            } else {
                onDisk(work);
            }
        }

        private void fsync(Progress progress) {
            if (fsyncMillis > 0) {
                after(fsyncMillis, progress::durable);
            } else {
                (fsyncsWait ? waitingWrites : ready).add(progress::durable);
            }
        }

        private void onDisk(Runnable work) {
            (writesWait ? waitingWrites : ready).add(work);
        }

        @Override
        public void saveRing(RingState newRing, Progress progress) {
            ready.add(progress::durable);
        }

        @Override
        public Timer after(long millis, Runnable task) {
            int begun = generation;
            Due due = new Due(nowMillis + millis, sequence++, () -> {
                if (generation == begun) {
                    task.run();
                }
            });
            timers.add(due);
            return () -> timers.remove(due);
        }

        @Override
        public long lateNanos() {
            return lateMillis * 1_000_000;
        }

        @Override
        public Ticks monotonic() {
            return new Ticks(nowMillis * 1_000_000);
        }

        @Override
        public WallTime wall() {
            return new WallTime(nowMillis + clockMillis);
        }

        @Override
        public void request(Operation operation, Ending ending, long nanos) {}

        @Override
        public void siblings(int count) {}

        @Override
        public void count(Counter counter) {
            counters.merge(counter, 1, Integer::sum);
        }

        @Override
        public void warn(String message) {}

        @Override
        public long bits() {
            return 0xA0_0000L + generations; // each generation has another actor, and all runs are equal
        }

        @Override
        public int below(int bound) {
            return 0;
        }
    }

    private <T> T awaitOne(List<T> outcomes) {
        pass(10_000);
        if (outcomes.size() != 1) {
            throw new AssertionError("a request must have one outcome, not " + outcomes);
        }
        return outcomes.get(0);
    }

    private String nameOf(DiskId id) {
        return nodes.entrySet().stream()
                .filter(entry -> entry.getValue().id.equals(id))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    static List<String> valuesOf(KeyState state) {
        return state.values().stream()
                .map(version -> new String(version.sibling().bytes(), StandardCharsets.UTF_8))
                .toList();
    }
}
