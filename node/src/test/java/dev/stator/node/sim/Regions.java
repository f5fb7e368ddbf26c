package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.kernel.Lifetimes;
import dev.stator.node.kernel.StoreSettings;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.Message;
import dev.stator.node.port.LinkNetwork;
import dev.stator.node.view.LinkSeen;
import dev.stator.node.view.LinkedStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Stores that name each other, in one virtual time and 100 ms apart. It plays their operators and the network. */
final class Regions {
    private static final long ONE_WAY_NANOS = 50 * MILLIS;

    /** The way from one store to another. Times are nanoseconds. */
    static final class Way {
        long cutUntil;
        long cloggedUntil;
        boolean isPaused;
        long valueBytes;
        long bytesPerSecond = Long.MAX_VALUE;
        boolean isNamed = true;
        private long busyUntil;
        private LinkedStore known;

        Way(String to) {
            known = new LinkedStore(to, to, false, 0, false);
        }
    }

    final Scheduler scheduler = new Scheduler();
    final List<SimCluster> stores = new ArrayList<>();
    final InStepPromise inStep = new InStepPromise(this);
    Lifetimes lifetimes = new Lifetimes(5_000, 4_000, 20_000, 4);
    private final Trace trace = new Trace(scheduler, false, line -> {});
    private final Chance chance;
    private final Map<List<String>, Way> ways = new HashMap<>();

    Regions(Chance chance) {
        this.chance = chance;
    }

    static String id(SimCluster store) {
        return store.swarm().settings.clusterId();
    }

    /** Starts a store with right clocks and a quick network, and links it with all others. */
    SimCluster add(String id, int nodes, int[] quorum, int partitions, StoreSettings.ConflictResolution conflicts) {
        Swarm swarm = Swarm.drawn(chance.fork("swarm " + id));
        swarm.purpose = Purpose.NONE;
        swarm.nodes = nodes;
        swarm.settings = new StoreSettings(
                id,
                quorum[0],
                quorum[1],
                quorum[2],
                StoreSettings.QuorumMode.SLOPPY,
                partitions,
                conflicts,
                StoreSettings.Durability.FSYNC);
        swarm.lifetimes = lifetimes;
        swarm.faults = new LinkedHashMap<>();
        swarm.load = LoadPhases.ALWAYS_BUSY;
        swarm.operationsMax = 1_000;
        swarm.delayNanos = 2 * MILLIS;
        swarm.fsyncNanos = 2 * MILLIS;
        swarm.drift = 0;
        swarm.skewMillis = 0;
        SimCluster store = new SimCluster(swarm, scheduler, trace, new History(trace), chance.fork(id));
        store.history().add(new Checker() {
            @Override
            public void onStart(SimNode node) {
                tell(store, node);
            }
        });
        inStep.watch(store);
        stores.add(store);
        store.start();
        tellAll();
        return store;
    }

    /** The store ends for good, and the others give it up. */
    void lose(SimCluster store) {
        store.nodes().forEach(SimNode::switchOff);
        stores.remove(store);
        inStep.lost(store);
        tellAll();
    }

    /** The two stores no longer name each other. */
    void unlink(SimCluster one, SimCluster other) {
        way(one, other).isNamed = false;
        way(other, one).isNamed = false;
        tellAll();
    }

    Way way(SimCluster from, SimCluster to) {
        return ways.computeIfAbsent(List.of(id(from), id(to)), _ -> new Way(id(to)));
    }

    void pause(SimCluster at, SimCluster other, boolean isPaused) {
        way(at, other).isPaused = isPaused;
        tellAll();
    }

    /** Lets time pass. Each second the operators record what nodes have heard of the other stores. */
    void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            scheduler.runUntil(scheduler.now() + SECONDS);
            for (SimCluster store : stores) {
                for (LinkSeen link : seenBy(store)) {
                    Way way = Objects.requireNonNull(
                            ways.get(List.of(id(store), link.store().clusterId())));
                    way.known =
                            way.known.knowing(link.store().sweep(), link.store().isRestored());
                }
            }
        }
    }

    /** Returns each link as each node sees it. */
    static List<LinkSeen> seenBy(SimCluster store) {
        return store.upNodes().stream()
                .flatMap(node -> node.kernel().links().seen().stream())
                .toList();
    }

    private void tellAll() {
        stores.forEach(store -> store.upNodes().forEach(node -> tell(store, node)));
    }

    private void tell(SimCluster store, SimNode node) {
        List<LinkedStore> others = new ArrayList<>();
        for (SimCluster other : stores) {
            Way way = way(store, other);
            if (other != store && way.isNamed) {
                others.add(
                        new LinkedStore(id(other), id(other), way.isPaused, way.known.sweep(), way.known.isRestored()));
            }
        }
        node.kernel().links().storesChanged(others, new Connections(store));
    }

    private void carry(Way way, long valueBytes, Runnable arrival) {
        way.valueBytes += valueBytes;
        way.busyUntil = Math.max(way.busyUntil, scheduler.now()) + valueBytes * SECONDS / way.bytesPerSecond;
        boolean isClogged = scheduler.now() < way.cloggedUntil;
        long nanos = way.busyUntil
                - scheduler.now()
                + ONE_WAY_NANOS
                + (isClogged ? chance.logarithmic(10 * MILLIS, 12 * SECONDS) : 0);
        if (scheduler.now() >= way.cutUntil && nanos <= Message.AGE_MILLIS_MAX_ON_ARRIVAL * MILLIS) {
            scheduler.after(nanos, arrival);
        }
    }

    private static long valueBytes(LinkRequest request) {
        if (request instanceof LinkRequest.States states) {
            return states.records().stream()
                    .mapToLong(one -> one.state().valueBytes())
                    .sum();
        }
        return request instanceof LinkRequest.Chunk chunk ? chunk.bytes().length : 0;
    }

    /** Those of one node, each to one node of another store. */
    private final class Connections implements LinkNetwork {
        private final SimCluster from;
        private final Map<String, SimNode> peers = new HashMap<>();

        Connections(SimCluster from) {
            this.from = from;
        }

        @Override
        public void ask(String clusterId, LinkProfile own, LinkRequest request, Consumer<LinkReply> then) {
            stores.stream().filter(to -> id(to).equals(clusterId)).forEach(to -> {
                SimNode peer = peers.computeIfAbsent(clusterId, _ -> chance.oneOf(to.nodes()));
                Consumer<LinkReply> back = reply -> carry(way(to, from), 0, () -> then.accept(reply));
                carry(way(from, to), valueBytes(request), () -> {
                    if (!peer.isUp()) {
                        back.accept(new LinkReply.Failed("connection refused"));
                    } else if (!peer.isPaused()) {
                        peer.kernel().links().serve(id(from), own, request, back);
                    }
                });
            });
        }

        @Override
        public void reconnect(String clusterId) {
            peers.remove(clusterId);
        }
    }
}
