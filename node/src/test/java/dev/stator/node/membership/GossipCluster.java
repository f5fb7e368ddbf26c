package dev.stator.node.membership;

import dev.stator.node.message.Generation;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Message;
import dev.stator.node.message.RingVersion;
import dev.stator.node.port.BootCounter;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Network;
import dev.stator.node.port.Randomness;
import dev.stator.node.port.Timers;
import dev.stator.node.view.Liveness;
import dev.stator.node.view.Standing;
import dev.stator.node.view.SweepSeen;
import dev.stator.node.wire.FrameBytes;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.plan.PlacementPlanner;
import dev.stator.ring.plan.PlanRequest;
import dev.stator.ring.plan.WeightedDisk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Members that gossip, and nothing else: the real code of this package over a simulated network, in virtual time. One
 * seed decides everything. Messages take 1 to 20 ms, and may get lost. A member can stand still, be cut off, end, and
 * begin a new generation. If it hears of a newer ring, it asks for it over the same network.
 */
final class GossipCluster {
    private static final Endpoint ENDPOINT = new Endpoint("cart-std-1234.cart-nodes.default.svc", 8443, 7000);

    private final PriorityQueue<Due> events = new PriorityQueue<>();
    private final SplittableRandom chance;
    private final FrameBytes frameBytes = new FrameBytes();
    private final List<Node> nodes = new ArrayList<>();
    private final Map<DiskId, Node> byDiskId = new TreeMap<>();
    private final MembershipSettings settings;
    private Roster roster = Roster.EMPTY;
    private long nowNanos;
    private long sequence;
    private double loss;
    private IntPredicate isCut = island -> false;
    private boolean isSplit;
    private long sweepMillis;

    private record Due(long at, long order, Runnable task) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    GossipCluster(int members, long seed) {
        this(members, seed, MembershipSettings.DEFAULTS);
    }

    GossipCluster(int members, long seed, MembershipSettings settings) {
        this.settings = settings;
        this.chance = new SplittableRandom(seed);
        List<Member> all = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            DiskId diskId = new DiskId(chance.nextLong(), chance.nextLong());
            all.add(new Member(diskId, "n" + i, "z", 100, Member.State.ACTIVE, ENDPOINT));
        }
        all.sort((a, b) -> a.id().compareTo(b.id()));
        roster = Roster.of(all, Set.of());
        for (Member member : all) {
            Node node = new Node(nodes.size(), member.id());
            nodes.add(node);
            byDiskId.put(member.id(), node);
        }
    }

    /**
     * All members begin within one period and already know each other's generations, as in a cluster that has run for a
     * while.
     */
    GossipCluster start() {
        MemberRecord[] generations =
                nodes.stream().map(node -> node.membership.own()).toArray(MemberRecord[]::new);
        for (Node node : nodes) {
            node.membership.ringChanged(roster, node.neighbours, new RingVersion(1, 1));
            node.membership.believe(generations);
            at(chance.nextInt(settings.periodMillis()), node.membership::start);
        }
        return this;
    }

    /** Lets the planner place three copies of each partition in three zones. Called before the start. */
    GossipCluster place(int partitions) {
        List<WeightedDisk> disks = nodes.stream()
                .map(node -> new WeightedDisk(node.diskId, "z" + node.index % 3, 100))
                .toList();
        for (List<DiskId> owners :
                PlacementPlanner.plan(PlanRequest.initial(disks, 3, partitions)).table()) {
            owners.forEach(owner -> node(roster.indexOf(owner)).neighbours.addAll(owners));
        }
        nodes.forEach(node -> node.neighbours.remove(node.diskId));
        return this;
    }

    /** All members begin, and know only the ring. */
    GossipCluster startCold() {
        for (Node node : nodes) {
            node.membership.ringChanged(roster, node.neighbours, new RingVersion(1, 1));
            at(chance.nextInt(settings.periodMillis()), node.membership::start);
        }
        return this;
    }

    /** Starts the sweep. What a member holds when it adopts a number is gone after 20 s. */
    void sweep(long everyMillis) {
        sweepMillis = everyMillis;
        nodes.forEach(Node::sweep);
    }

    int size() {
        return nodes.size();
    }

    Node node(int index) {
        return nodes.get(index);
    }

    List<Node> nodes() {
        return nodes;
    }

    void loseMessages(double share) {
        loss = share;
    }

    /** Members with different results get no messages from each other. */
    void split(IntPredicate first) {
        isCut = first;
        isSplit = true;
    }

    void heal() {
        isSplit = false;
    }

    long nowMillis() {
        return nowNanos / 1_000_000;
    }

    void run(long millis) {
        long until = nowNanos + millis * 1_000_000;
        while (!events.isEmpty() && events.element().at <= until) {
            Due due = events.remove();
            nowNanos = due.at;
            due.task.run();
        }
        nowNanos = until;
    }

    private void at(long millisFromNow, Runnable task) {
        events.add(new Due(nowNanos + millisFromNow * 1_000_000, sequence++, task));
    }

    long between(long least, long most) {
        return least + chance.nextLong(most - least + 1);
    }

    int at(long epoch) {
        return (int) nodes.stream().filter(node -> node.epoch() >= epoch).count();
    }

    final class Node
            implements Network, Timers, Clock, Randomness, BootCounter, Membership.Listener, SweepKeeper.SweepStorage {
        final int index;
        final DiskId diskId;
        Membership membership;
        final Map<DiskId, Standing> standings = new TreeMap<>();
        final List<String> changes = new ArrayList<>();
        final Set<DiskId> everSuspected = new HashSet<>();
        final Set<DiskId> everDead = new HashSet<>();
        long bootCounter = 1;
        long bytesSent;
        final Set<DiskId> neighbours = new HashSet<>();
        final Set<DiskId> addressed = new HashSet<>();
        boolean isSuperseded;
        boolean isClockOff;
        boolean isCleared;
        String quarantine = "";
        long groups;
        long clockAheadMillis;
        boolean recordsChanges;
        SweepSeen sweepSeen = SweepSeen.NONE;
        /** How long no message gets through after a standstill, in either direction, since new connections are made. */
        long reconnectMillis;

        private long connectedAtNanos;
        private long sweepOnDisk;
        private @Nullable SweepKeeper sweepKeeper;
        private int generation;
        private boolean isGone;
        private long pausedUntilNanos;
        private boolean isPulling;
        private final List<Runnable> waiting = new ArrayList<>();
        private boolean isPaused;

        Node(int index, DiskId diskId) {
            this.index = index;
            this.diskId = diskId;
            this.membership = born();
        }

        private Membership born() {
            standings.clear(); // a new process assumes that all members are well
            return new Membership(
                    new GossipContext(diskId, settings, this, this, this),
                    new Generation(bootCounter, chance.nextLong()),
                    ENDPOINT,
                    this,
                    this,
                    this);
        }

        long epoch() {
            return membership.own().ring().epoch();
        }

        /** Takes a ring with this epoch and the same members. */
        void publish(long epoch) {
            if (epoch > epoch()) {
                membership.ringChanged(roster, neighbours, new RingVersion(epoch, epoch));
            }
        }

        /**
         * A new process with that boot counter and so many groups on its disk, which first asks others what they
         * remember.
         */
        void restartAsking(long counter, long groupsOnDisk) {
            kill();
            isGone = false;
            isCleared = false;
            bootCounter = counter;
            groups = groupsOnDisk;
            membership = born();
            membership.askFirst(groupsOnDisk, () -> groups, false);
            membership.ringChanged(roster, neighbours, new RingVersion(1, 1));
            membership.start();
        }

        @Override
        public void cleared() {
            isCleared = true;
        }

        @Override
        public void quarantine(long heard, long born) {
            quarantine = heard + " of which " + born;
        }

        void kill() {
            isGone = true;
            generation++;
        }

        void restart() {
            restartAs(bootCounter + 1);
        }

        /** A new process with this boot counter on its disk. */
        void restartAs(long counter) {
            kill();
            isGone = false;
            bootCounter = counter;
            membership = born();
            membership.ringChanged(roster, neighbours, new RingVersion(1, 1));
            membership.start();
            sweepSeen = SweepSeen.NONE;
            sweep();
        }

        private void sweep() {
            if (sweepMillis > 0) {
                SweepKeeper keeper = new SweepKeeper(membership, 1, sweepMillis, () -> 0, this);
                sweepKeeper = keeper;
                keeper.start();
            }
        }

        @Override
        public void read(LongConsumer then) {
            after(5, () -> then.accept(sweepOnDisk));
        }

        @Override
        public void keep(long number, Runnable durable) {
            after(5, () -> {
                sweepOnDisk = number;
                durable.run();
            });
        }

        @Override
        public void adopt(long number, Runnable then) {
            then.run();
            SweepKeeper keeper = sweepKeeper;
            after(20_000, () -> {
                if (keeper != null) {
                    keeper.drained(0, number);
                }
            });
        }

        @Override
        public void sweepChanged(SweepSeen seen) {
            sweepSeen = seen;
        }

        /** Stands still for {@code millis}. Arriving messages and due timers wait. */
        void pause(long millis) {
            pausedUntilNanos = Math.max(pausedUntilNanos, nowNanos + millis * 1_000_000);
            if (!isPaused) {
                isPaused = true;
                resumeLater();
            }
        }

        private void resumeLater() {
            events.add(new Due(pausedUntilNanos, sequence++, () -> {
                if (nowNanos < pausedUntilNanos) {
                    resumeLater();
                    return;
                }
                isPaused = false;
                connectedAtNanos = nowNanos + reconnectMillis * 1_000_000;
                List<Runnable> all = List.copyOf(waiting);
                waiting.clear();
                all.forEach(Runnable::run);
            }));
        }

        private void onLoop(Runnable task) {
            int begun = generation;
            Runnable alive = () -> {
                if (generation == begun && !isGone) {
                    task.run();
                }
            };
            if (isPaused) {
                waiting.add(alive);
            } else {
                alive.run();
            }
        }

        Liveness seenAs(Node other) {
            return standings.getOrDefault(other.diskId, Standing.GOOD).liveness();
        }

        @Override
        public void send(DiskId to, Message message) {
            bytesSent += frameBytes.of(message);
            addressed.add(to);
            Node target = byDiskId.get(to);
            if (target != null) {
                deliver(target, () -> target.membership.receive(diskId, (Gossip) message));
            }
        }

        private boolean isConnected() {
            return reconnectMillis == 0 || !isPaused && nowNanos >= connectedAtNanos;
        }

        private void deliver(Node target, Runnable arrival) {
            if (!isConnected() || !target.isConnected()) {
                return;
            }
            if (chance.nextDouble() >= loss && !(isSplit && isCut.test(index) != isCut.test(target.index))) {
                GossipCluster.this.at(1 + chance.nextInt(20), () -> target.onLoop(arrival));
            }
        }

        @Override
        public void hasRing(DiskId member, RingVersion ring) {
            Node from = byDiskId.get(member);
            if (from == null || isPulling || ring.epoch() <= epoch()) {
                return;
            }
            isPulling = true;
            GossipCluster.this.at(1_000, () -> isPulling = false);
            deliver(from, () -> {
                long epoch = from.epoch();
                from.deliver(this, () -> publish(epoch));
            });
        }

        @Override
        public Timer after(long millis, Runnable task) {
            boolean[] cancelled = new boolean[1];
            int begun = generation;
            GossipCluster.this.at(millis, () -> {
                if (!cancelled[0] && generation == begun) {
                    onLoop(() -> {
                        if (!cancelled[0]) {
                            task.run();
                        }
                    });
                }
            });
            return () -> cancelled[0] = true;
        }

        @Override
        public Ticks monotonic() {
            return new Ticks(nowNanos);
        }

        @Override
        public WallTime wall() {
            return new WallTime(nowMillis() + clockAheadMillis);
        }

        @Override
        public long bits() {
            return chance.nextLong();
        }

        @Override
        public int below(int bound) {
            return chance.nextInt(bound);
        }

        @Override
        public void raise(long counter, Runnable durable) {
            after(5, () -> {
                bootCounter = Math.max(bootCounter, counter);
                durable.run();
            });
        }

        @Override
        public void standingsChanged(Map<DiskId, Standing> changed) {
            standings.putAll(changed);
        }

        @Override
        public void changed(MemberRecord before, MemberRecord now) {
            if (now.state() == MemberRecord.State.SUSPECT) {
                everSuspected.add(now.diskId());
            } else if (now.state() == MemberRecord.State.DEAD) {
                everDead.add(now.diskId());
            }
            if (recordsChanges) {
                changes.add(before.state() + ">" + now.state());
            }
        }

        @Override
        public void clock(boolean isOff, long medianAheadMillis) {
            isClockOff = isOff;
        }

        @Override
        public void superseded(Generation own, Generation later) {
            isSuperseded = true;
            kill();
        }
    }

    long[] bytesSent() {
        return nodes.stream().mapToLong(node -> node.bytesSent).toArray();
    }

    /**
     * Bytes per second that the median member and the busiest one have sent since {@code before}, {@code millis} ago.
     */
    long[] bytesPerSecond(long[] before, long millis) {
        long[] now = bytesSent();
        for (int i = 0; i < now.length; i++) {
            now[i] = (now[i] - before[i]) * 1_000 / millis;
        }
        Arrays.sort(now);
        return new long[] {now[now.length / 2], now[now.length - 1]};
    }
}
