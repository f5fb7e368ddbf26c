package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import dev.stator.ring.plan.PlacementPlanner;
import dev.stator.ring.plan.PlanRequest;
import dev.stator.ring.plan.WeightedDisk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A small cluster whose ring is changed by {@link RingChange} while writes flow. Every step is one event of one store
 * or of the driver, so a seed is one interleaving of them. The simulation knows the real content of all stores, and
 * checks after each step that no quorum at any placement that a request may still use misses an acknowledged write.
 */
final class SimulatedCluster {
    private static final int NODES = 7;

    final Random random;
    final int factor;
    final Limits limits;
    final int partitions;
    final SortedMap<String, SimulatedNode> nodes = new TreeMap<>(); // the disk that each running or stopped node has
    final Map<DiskId, SimulatedNode> stores = new HashMap<>();
    final Map<String, Integer> wanted = new TreeMap<>(); // names and weights
    private final int zones;
    private final List<List<Placement>> history = new ArrayList<>(); // of each partition, by placement version
    private final long[] acknowledged;
    private final Map<DiskId, DiskReport> reports = new HashMap<>();
    private final Set<DiskId> forced = new HashSet<>();
    private int made;
    int begun;
    RingState ring;
    String told = "";

    SimulatedCluster(long seed, int size) {
        random = new Random(seed);
        int[][] settings = {{3, 2, 2}, {3, 2, 2}, {1, 1, 1}, {2, 1, 2}, {3, 1, 3}, {3, 3, 2}};
        int[] chosen = settings[random.nextInt(settings.length)];
        factor = chosen[0];
        limits = new Limits(chosen[1], chosen[2], 1 + random.nextInt(3));
        partitions = 1 << random.nextInt(4);
        zones = 2 + random.nextInt(NODES);
        acknowledged = new long[partitions];
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < Math.max(size, factor); i++) {
            String name = "n" + i;
            wanted.put(name, 100);
            SimulatedNode store = start(name);
            members.add(new Member(store.id, name, zone(name), 100, Member.State.ACTIVE, endpoint(name)));
        }
        ring = PlacementPlanner.plan(PlanRequest.initial(
                        members.stream().map(WeightedDisk::of).toList(), factor, partitions))
                .toRing("c", new RingEpoch(1), members);
        ring.placements().forEach(placement -> history.add(new ArrayList<>(List.of(placement))));
    }

    private SimulatedNode start(String name) {
        SimulatedNode store = new SimulatedNode(new DiskId(random.nextInt(3), ++made), partitions);
        nodes.put(name, store);
        stores.put(store.id, store);
        return store;
    }

    private SimulatedNode store(DiskId id) {
        return Optional.ofNullable(stores.get(id)).orElseThrow();
    }

    private String zone(String name) {
        int number = Integer.parseInt(name.substring(1));
        return "z" + number % zones + "/h" + number / zones / 2; // hosts of two nodes
    }

    private static Endpoint endpoint(String name) {
        return new Endpoint(name, 8443, 7000);
    }

    /** Makes the first {@code size} nodes wanted, and starts them. */
    void want(int size) {
        wanted.clear();
        for (int i = 0; i < size; i++) {
            wanted.put("n" + i, 100);
        }
        runWantedNodes();
    }

    /** Changes the wanted nodes or their weights. */
    void retarget() {
        int size = factor + random.nextInt(NODES - factor + 1);
        wanted.clear();
        int first = random.nextInt(4) == 0 ? random.nextInt(NODES - size + 1) : 0; // mostly pools that grow and shrink
        int empty = random.nextInt(size - factor + 1);
        for (int i = first; i < first + size; i++) {
            wanted.put("n" + i, i < first + empty ? 0 : random.nextInt(3) == 0 ? 300 : 100);
        }
    }

    /** Returns the wanted nodes that shall own nothing. */
    List<String> weightless() {
        return wanted.entrySet().stream()
                .filter(entry -> entry.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Lets some time pass: some stores do a part of their work, then the driver may take a step, and a fault may occur.
     */
    void pass(boolean hasFaults) {
        List<SimulatedNode> living =
                stores.values().stream().filter(store -> !store.isLost).toList();
        for (SimulatedNode store : living) {
            for (int i = 0; i < 6; i++) {
                act(store, random.nextInt(12));
                check();
            }
        }
        if (random.nextInt(3) > 0) {
            drive();
            check();
        }
        if (hasFaults && random.nextInt(3) == 0) {
            injectFault(living.get(random.nextInt(living.size())));
        }
    }

    private void act(SimulatedNode store, int event) {
        switch (event) {
            case 0, 1, 2 -> learn(store);
            case 3, 4 -> settle(store);
            case 5, 6 -> {
                for (int p = random.nextInt(2); p < partitions; p += 1 + random.nextInt(2)) {
                    fill(store, p);
                }
            }
            case 7 -> put(store, random.nextInt(partitions));
            case 8, 9, 10 -> report(store);
            default -> store.hints = random.nextInt(2);
        }
    }

    private void injectFault(SimulatedNode store) {
        switch (random.nextInt(9)) {
            case 0, 1, 2 -> store.isUp = !store.isUp;
            case 3 -> store.isInDoubt = !store.isInDoubt;
            case 4 -> store.disk = random.nextBoolean() ? DiskReport.Disk.OK : DiskReport.Disk.FILLING;
            case 5 -> retarget();
            case 6 -> runWantedNodes();
            case 7 -> reports.clear(); // another driver takes over
            default -> {
                repair();
                if (random.nextBoolean()) {
                    wipe();
                } else {
                    force(store);
                }
            }
        }
    }

    void learn(SimulatedNode store) {
        if (store.isUp
                && !ring.removed().contains(store.id)
                && ring.member(store.id).isPresent()) {
            store.learn(ring);
        }
    }

    void settle(SimulatedNode store) {
        if (store.serves()) {
            store.settled = store.ring;
        }
    }

    void report(SimulatedNode store) {
        if (store.isUp && !store.isLost) {
            reports.put(store.id, store.report());
        } else {
            reports.remove(store.id);
        }
    }

    void fill(SimulatedNode store, int partition) {
        if (!store.serves() || store.ring.isEmpty() || store.disk != DiskReport.Disk.OK) {
            return;
        }
        RingState known = store.ring.get();
        Placement placement = known.placement(partition);
        if (placement.phase() != Placement.Phase.JOINT
                || !placement.move().orElseThrow().to().equals(store.id)) {
            return;
        }
        DiskId from = placement.move().orElseThrow().from();
        boolean isRemoved = known.removed().contains(from);
        List<DiskId> sources = new ArrayList<>(isRemoved ? placement.owners() : List.of(from));
        sources.removeAll(known.removed());
        int needed = isRemoved ? Math.min(factor - limits.writeQuorum() + 1, sources.size()) : 1;
        long theirs = 0;
        for (DiskId source : sources) {
            SimulatedNode other = store(source);
            if (needed > 0
                    && other.serves()
                    && other.settled.isPresent()
                    && other.settled.get().placement(partition).version() == placement.version()
                    && other.version(partition) == placement.version()) {
                theirs |= other.writes[partition];
                needed--;
            }
        }
        if (needed == 0) {
            store.fill(partition, theirs);
        }
    }

    private void put(SimulatedNode coordinator, int partition) {
        int write = Long.SIZE - Long.numberOfLeadingZeros(allWrites(partition));
        if (!coordinator.serves() || coordinator.ring.isEmpty() || write >= 63) {
            return;
        }
        RingState view = coordinator.ring.get();
        Placement placement = view.placement(partition);
        if (!placement.readers().contains(coordinator.id)) {
            return;
        }
        Set<DiskId> wrote = new HashSet<>();
        for (DiskId owner : placement.writers()) {
            SimulatedNode store = store(owner);
            if (store.serves() && !view.removed().contains(owner) && random.nextInt(4) > 0) {
                store.learn(view);
                if (store.version(partition) == placement.version()) {
                    store.writes[partition] |= 1L << write;
                    wrote.add(owner);
                }
            }
        }
        long left = placement.owners().stream()
                .filter(owner -> !view.removed().contains(owner))
                .count();
        boolean isCapped = placement
                .move()
                .filter(move -> view.removed().contains(move.from()))
                .isPresent();
        int enough = isCapped ? (int) Math.min(limits.writeQuorum(), Math.max(1, left)) : limits.writeQuorum();
        if (placement.owners().stream().filter(wrote::contains).count() >= enough
                && placement.newOwners().stream().filter(wrote::contains).count() >= limits.writeQuorum()) {
            acknowledged[partition] |= 1L << write;
        }
    }

    private long allWrites(int partition) {
        long all = acknowledged[partition];
        for (SimulatedNode store : stores.values()) {
            all |= store.writes[partition];
        }
        return all;
    }

    /** Lets readers of one placement exchange their writes. */
    void repair() {
        for (int p = 0; p < partitions; p++) {
            int partition = p;
            int version = ring.placement(p).version();
            List<SimulatedNode> readers = ring.placement(p).readers().stream()
                    .map(this::store)
                    .filter(store -> store.serves() && store.version(partition) == version)
                    .toList();
            long all =
                    readers.stream().mapToLong(store -> store.writes[partition]).reduce(0, (a, b) -> a | b);
            readers.forEach(store -> store.writes[partition] = all);
        }
    }

    /** Starts the pods of wanted nodes, and stops the pods of nodes that have left, whose disks are kept or deleted. */
    void runWantedNodes() {
        for (String name : wanted.keySet()) {
            SimulatedNode store = nodes.get(name);
            if (store != null && ring.removed().contains(store.id)) { // a person deletes its disk
                store.isLost = true;
                store.isUp = false;
            }
            if (store == null || store.isLost) {
                start(name);
            }
        }
        for (Member member : ring.members().values()) {
            SimulatedNode store = store(member.id());
            if (member.state() == Member.State.LEFT && !wanted.containsKey(member.name()) && random.nextBoolean()) {
                store.isLost = true;
                nodes.remove(member.name(), store);
            }
        }
    }

    /** Loses a disk, at a time when every owner has every write. */
    private void wipe() {
        Map.Entry<String, SimulatedNode> node = List.copyOf(nodes.entrySet()).get(random.nextInt(nodes.size()));
        if (isMissingSomewhere()) {
            return;
        }
        node.getValue().isLost = true;
        node.getValue().isUp = false;
        start(node.getKey());
    }

    /** Removes a store by force, at a time when every owner has every write. Its process goes on. */
    private void force(SimulatedNode store) {
        if (!isMissingSomewhere() && quorum() > 1 && ring.member(store.id).isPresent()) {
            forced.add(store.id);
        }
    }

    private boolean isMissingSomewhere() {
        for (int p = 0; p < partitions; p++) {
            Placement placement = ring.placement(p);
            for (DiskId owner : placement.writers()) {
                SimulatedNode other = store(owner);
                if (other.isLost
                        || forced.contains(owner)
                        || factor < 3
                        || (placement.readers().contains(owner)
                                && (other.writes[p] & acknowledged[p]) != acknowledged[p])) {
                    return true;
                }
            }
        }
        return false;
    }

    Target target() {
        List<Target.Node> all = new ArrayList<>();
        wanted.forEach((name, weight) -> all.add(new Target.Node(
                name,
                weight,
                Optional.ofNullable(nodes.get(name))
                        .filter(store -> store.isUp && !store.isLost)
                        .map(store -> new Target.Disk(store.id, zone(name), endpoint(name))))));
        Set<DiskId> lost = new HashSet<>(); // disks of nodes that will not return
        for (Member member : ring.members().values()) {
            if (store(member.id()).isLost && !wanted.containsKey(member.name())) {
                lost.add(member.id());
            }
        }
        return new Target(all, lost, forced);
    }

    /** Lets the driver take a step and record the ring. */
    RingChange drive() {
        Set<DiskId> silent = new HashSet<>();
        stores.values().stream()
                .filter(store -> !store.isUp && random.nextBoolean())
                .forEach(store -> silent.add(store.id));
        RingChange next = RingChange.next(ring, target(), reports, silent, limits);
        told = next.toString();
        if (next instanceof RingChange.Publish publish) {
            begun += StepChecks.check(ring, publish.ring(), limits, stores);
            ring = publish.ring();
            for (int p = 0; p < partitions; p++) {
                List<Placement> known = history.get(p);
                if (known.get(known.size() - 1).version() != ring.placement(p).version()) {
                    known.add(ring.placement(p));
                }
            }
        }
        return next;
    }

    /**
     * Checks that no read quorum of any placement in use misses an acknowledged write.
     */
    private void check() {
        int quorum = quorum();
        for (int p = 0; p < partitions; p++) {
            int oldest = Integer.MAX_VALUE;
            for (SimulatedNode store : stores.values()) {
                oldest = store.isLost ? oldest : Math.min(oldest, Math.max(1, store.version(p)));
            }
            for (Placement placement :
                    history.get(p).subList(oldest - 1, history.get(p).size())) {
                check(p, placement, quorum);
            }
        }
    }

    /** Returns how many readers a request asks at least. */
    private int quorum() {
        return Math.min(limits.readQuorum(), factor - limits.writeQuorum() + 1);
    }

    private void check(int partition, Placement placement, int quorum) {
        long lackedByOne = 0; // one bit for each write that a reader lacks
        long lackedByTwo = 0;
        long lackedByThree = 0;
        for (DiskId reader : placement.readers()) {
            SimulatedNode store = store(reader);
            if (!store.isLost && store.version(partition) <= placement.version()) {
                long lacks = acknowledged[partition] & ~store.writes[partition];
                lackedByThree |= lackedByTwo & lacks;
                lackedByTwo |= lackedByOne & lacks;
                lackedByOne |= lacks;
            }
        }
        if ((quorum == 1 ? lackedByOne : quorum == 2 ? lackedByTwo : lackedByThree) != 0) {
            throw new AssertionError(
                    quorum + " readers of partition " + partition + " miss an acknowledged write at " + placement);
        }
    }
}
