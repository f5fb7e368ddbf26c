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
 * A small cluster whose ring is changed by {@link RingChange} while writes flow. Every step is one event of one node
 * or of the driver, so a seed is one interleaving of them. The simulation knows the real content of all nodes, and
 * checks after each step that no quorum at any placement that a request may still use misses an acknowledged write.
 */
final class SimulatedCluster {
    private static final int NODES = 7;

    final Random random;
    final int factor;
    final Limits limits;
    final int partitions;
    final SortedMap<String, SimulatedNode> nodes = new TreeMap<>(); // the disk that each running or stopped node has
    final Map<DiskId, SimulatedNode> simulated = new HashMap<>();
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

    /** Draws up to eight partitions. Half of the seeds lower the limit of moves, so that these few reach it. */
    SimulatedCluster(long seed, int size) {
        this(seed, size, false);
    }

    /** Returns a cluster with the limits of a real store, and with enough partitions to reach them. */
    static SimulatedCluster large(long seed, int size) {
        return new SimulatedCluster(seed, size, true);
    }

    private SimulatedCluster(long seed, int size, boolean isLarge) {
        random = new Random(seed);
        int[][] settings = {{3, 2, 2}, {3, 2, 2}, {1, 1, 1}, {2, 1, 2}, {3, 1, 3}, {3, 3, 2}};
        int[] chosen = settings[random.nextInt(settings.length)];
        factor = chosen[0];
        limits = isLarge || random.nextBoolean()
                ? new Limits(chosen[1], chosen[2])
                : new Limits(chosen[1], chosen[2], 1 + random.nextInt(3));
        partitions = isLarge ? 256 : 1 << random.nextInt(4);
        zones = 2 + random.nextInt(NODES);
        acknowledged = new long[partitions];
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < Math.max(size, factor); i++) {
            String name = "n" + i;
            wanted.put(name, 100);
            SimulatedNode machine = start(name);
            members.add(new Member(machine.id, name, zone(name), 100, Member.State.ACTIVE, endpoint(name)));
        }
        ring = PlacementPlanner.plan(PlanRequest.initial(
                        members.stream().map(WeightedDisk::of).toList(), factor, partitions))
                .toRing("c", new RingEpoch(1), members);
        ring.placements().forEach(placement -> history.add(new ArrayList<>(List.of(placement))));
    }

    private SimulatedNode start(String name) {
        SimulatedNode machine = new SimulatedNode(new DiskId(random.nextInt(3), ++made), partitions);
        nodes.put(name, machine);
        simulated.put(machine.id, machine);
        return machine;
    }

    private SimulatedNode machine(DiskId id) {
        return Optional.ofNullable(simulated.get(id)).orElseThrow();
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
     * Lets some time pass: some nodes do a part of their work, then the driver may take a step, and a fault may occur.
     */
    void pass(boolean hasFaults) {
        List<SimulatedNode> living =
                simulated.values().stream().filter(machine -> !machine.isLost).toList();
        for (SimulatedNode machine : living) {
            for (int i = 0; i < 6; i++) {
                act(machine, random.nextInt(12));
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

    private void act(SimulatedNode machine, int event) {
        switch (event) {
            case 0, 1, 2 -> learn(machine);
            case 3, 4 -> settle(machine);
            case 5, 6 -> {
                for (int p = random.nextInt(2); p < partitions; p += 1 + random.nextInt(2)) {
                    fill(machine, p);
                }
            }
            case 7 -> put(machine, random.nextInt(partitions));
            case 8, 9, 10 -> report(machine);
            default -> machine.hints = random.nextInt(2);
        }
    }

    private void injectFault(SimulatedNode machine) {
        switch (random.nextInt(9)) {
            case 0, 1, 2 -> machine.isUp = !machine.isUp;
            case 3 -> machine.isQuarantined = !machine.isQuarantined;
            case 4 -> machine.disk = random.nextBoolean() ? DiskReport.Disk.OK : DiskReport.Disk.FILLING;
            case 5 -> retarget();
            case 6 -> runWantedNodes();
            case 7 -> reports.clear(); // another driver takes over
            default -> {
                repair();
                if (random.nextBoolean()) {
                    wipe();
                } else {
                    force(machine);
                }
            }
        }
    }

    void learn(SimulatedNode machine) {
        if (machine.isUp
                && !ring.removed().contains(machine.id)
                && ring.member(machine.id).isPresent()) {
            machine.learn(ring);
        }
    }

    void settle(SimulatedNode machine) {
        if (machine.serves()) {
            machine.settled = machine.ring;
        }
    }

    void report(SimulatedNode machine) {
        if (machine.isUp && !machine.isLost) {
            reports.put(machine.id, machine.report());
        } else {
            reports.remove(machine.id);
        }
    }

    void fill(SimulatedNode machine, int partition) {
        if (!machine.serves() || machine.ring.isEmpty() || machine.disk != DiskReport.Disk.OK) {
            return;
        }
        RingState known = machine.ring.get();
        Placement placement = known.placement(partition);
        if (placement.phase() != Placement.Phase.JOINT
                || !placement.move().orElseThrow().to().equals(machine.id)) {
            return;
        }
        DiskId from = placement.move().orElseThrow().from();
        boolean isRemoved = known.removed().contains(from);
        List<DiskId> sources = new ArrayList<>(isRemoved ? placement.owners() : List.of(from));
        sources.removeAll(known.removed());
        int needed = isRemoved ? Math.min(factor - limits.writeQuorum() + 1, sources.size()) : 1;
        long theirs = 0;
        for (DiskId source : sources) {
            SimulatedNode other = machine(source);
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
            machine.fill(partition, theirs);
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
            SimulatedNode machine = machine(owner);
            if (machine.serves() && !view.removed().contains(owner) && random.nextInt(4) > 0) {
                machine.learn(view);
                if (machine.version(partition) == placement.version()) {
                    machine.writes[partition] |= 1L << write;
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
        for (SimulatedNode machine : simulated.values()) {
            all |= machine.writes[partition];
        }
        return all;
    }

    /** Lets readers of one placement exchange their writes. */
    void repair() {
        for (int p = 0; p < partitions; p++) {
            int partition = p;
            int version = ring.placement(p).version();
            List<SimulatedNode> readers = ring.placement(p).readers().stream()
                    .map(this::machine)
                    .filter(machine -> machine.serves() && machine.version(partition) == version)
                    .toList();
            long all = readers.stream()
                    .mapToLong(machine -> machine.writes[partition])
                    .reduce(0, (a, b) -> a | b);
            readers.forEach(machine -> machine.writes[partition] = all);
        }
    }

    /** Starts the pods of wanted nodes, and stops the pods of nodes that have left, whose disks are kept or deleted. */
    void runWantedNodes() {
        for (String name : wanted.keySet()) {
            SimulatedNode machine = nodes.get(name);
            if (machine != null && ring.removed().contains(machine.id)) { // a person deletes its disk
                machine.isLost = true;
                machine.isUp = false;
            }
            if (machine == null || machine.isLost) {
                start(name);
            }
        }
        for (Member member : ring.members().values()) {
            SimulatedNode machine = machine(member.id());
            if (member.state() == Member.State.LEFT && !wanted.containsKey(member.name()) && random.nextBoolean()) {
                machine.isLost = true;
                nodes.remove(member.name(), machine);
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

    /** Removes a node by force, at a time when every owner has every write. Its process goes on. */
    private void force(SimulatedNode machine) {
        if (!isMissingSomewhere() && quorum() > 1 && ring.member(machine.id).isPresent()) {
            forced.add(machine.id);
        }
    }

    private boolean isMissingSomewhere() {
        for (int p = 0; p < partitions; p++) {
            Placement placement = ring.placement(p);
            for (DiskId owner : placement.writers()) {
                SimulatedNode other = machine(owner);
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
                        .filter(machine -> machine.isUp && !machine.isLost)
                        .map(machine -> new Target.Disk(machine.id, zone(name), endpoint(name))))));
        Set<DiskId> lost = new HashSet<>(); // disks of nodes that will not return
        for (Member member : ring.members().values()) {
            if (machine(member.id()).isLost && !wanted.containsKey(member.name())) {
                lost.add(member.id());
            }
        }
        return new Target(all, lost, forced);
    }

    /** Lets the driver take a step and record the ring. */
    RingChange drive() {
        Set<DiskId> silent = new HashSet<>();
        simulated.values().stream()
                .filter(machine -> !machine.isUp && random.nextBoolean())
                .forEach(machine -> silent.add(machine.id));
        RingChange next = RingChange.next(ring, target(), reports, silent, limits);
        told = next.toString();
        if (next instanceof RingChange.Publish publish) {
            begun += StepChecks.check(ring, publish.ring(), limits, simulated);
            ring = publish.ring();
            for (int p = 0; p < partitions; p++) {
                List<Placement> known = history.get(p);
                if (known.getLast().version() != ring.placement(p).version()) {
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
            for (SimulatedNode machine : simulated.values()) {
                oldest = machine.isLost ? oldest : Math.min(oldest, Math.max(1, machine.version(p)));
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
            SimulatedNode machine = machine(reader);
            if (!machine.isLost && machine.version(partition) <= placement.version()) {
                long lacks = acknowledged[partition] & ~machine.writes[partition];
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
