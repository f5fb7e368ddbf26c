package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MICROS;
import static dev.stator.node.sim.Scheduler.MILLIS;
import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.version.KeyState;
import dev.stator.node.wire.WireTrip;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The links between nodes. The two directions of a link are separate. Messages are bytes of the real codec, take time,
 * and may be lost, repeated and reordered. As in a real session (PROTOCOL rule 15) a message is dropped if it is older
 * than ten seconds, if its sender has a later generation that has spoken, or if its receiver has restarted. A damaged
 * frame ends the connection. {@link Handshakes} decide which generations may talk.
 */
final class SimNetwork {
    /** The present state of one direction of a link. */
    static final class Link {
        boolean isCut;
        boolean isClogged;
        double loss;
        double duplication;
        /** The share of messages that are delayed by up to {@code longNanos}. */
        double straggling;

        long longNanos;
        /** The share of messages with flipped bits. */
        double flips;

        /** The shortest time that a message takes. */
        long distanceNanos;

        private int generationHeard;
        private int connection;
        private final List<Runnable> waiting = new ArrayList<>();
    }

    /** A message on its way, between two generations and on one connection. A repeated message has two trips. */
    private record Trip(
            long number,
            SimNode from,
            int fromGeneration,
            SimNode to,
            int toGeneration,
            long sentAt,
            int connection,
            Message message,
            byte[] frame) {}

    private final SimCluster cluster;
    private final Chance chance;
    private final Chance flips; // a stream of its own for flipped bits
    private final Link[][] links;
    private final Handshakes generations;
    private final Map<Long, Trip> trips = new LinkedHashMap<>();
    private final Map<Class<?>, String> sentEvents = new HashMap<>();
    private long tripsBegun;

    SimNetwork(SimCluster cluster, int nodes, Chance chance) {
        this.cluster = cluster;
        this.chance = chance;
        this.flips = chance.fork("flips");
        this.links = new Link[nodes][nodes];
        this.generations = new Handshakes(cluster);
        for (Link[] row : links) {
            for (int i = 0; i < nodes; i++) {
                row[i] = new Link();
            }
        }
        heal();
    }

    Link link(SimNode from, SimNode to) {
        return links[from.index()][to.index()];
    }

    /** Ends all faults of links. */
    void heal() {
        for (Link[] row : links) {
            for (Link link : row) {
                link.isCut = false;
                link.loss = 0;
                link.duplication = 0;
                link.straggling = 0;
                link.flips = 0;
                unclog(link);
            }
        }
        cluster.nodes().forEach(this::changed);
    }

    void cut(SimNode from, SimNode to) {
        link(from, to).isCut = true;
        changed(from);
    }

    void mend(SimNode from, SimNode to) {
        link(from, to).isCut = false;
        changed(from);
    }

    void clog(SimNode from, SimNode to) {
        link(from, to).isClogged = true;
        changed(from);
    }

    void unclog(SimNode from, SimNode to) {
        unclog(link(from, to));
        changed(from);
    }

    private static void unclog(Link link) {
        link.isClogged = false;
        List<Runnable> all = List.copyOf(link.waiting);
        link.waiting.clear();
        all.forEach(Runnable::run);
    }

    void send(SimNode from, DiskId to, Message message) {
        SimNode target = cluster.copies().at(from, to);
        Link link = link(from, target);
        byte[] bytes = WireTrip.packed(message);
        cluster.history().onSend(from, message);
        cluster.history().count(sentEvents.computeIfAbsent(message.getClass(), type -> "sent " + type.getSimpleName()));
        link.generationHeard = Math.max(link.generationHeard, from.generation());
        if (link.isCut || chance.happens(link.loss)) {
            cluster.history().count("lost message");
            return;
        }
        travel(from, target, message, bytes);
        if (chance.happens(link.duplication)) {
            cluster.history().count("repeated message");
            travel(from, target, message, bytes);
        }
    }

    int roundTripMillis(SimNode from, DiskId to) {
        SimNode target = cluster.copies().at(from, to);
        return (int) ((link(from, target).distanceNanos + link(target, from).distanceNanos) / MILLIS);
    }

    private void travel(SimNode from, SimNode to, Message message, byte[] bytes) {
        Link link = link(from, to);
        long delay = link.distanceNanos + chance.logarithmic(50 * MICROS, cluster.swarm().delayNanos);
        if (chance.happens(link.straggling)) {
            delay += chance.between(0, link.longNanos);
        }
        Trip trip = new Trip(
                tripsBegun++,
                from,
                from.generation(),
                to,
                to.generation(),
                cluster.now(),
                link.connection,
                message,
                bytes);
        trips.put(trip.number(), trip);
        cluster.after(delay, () -> arrive(trip));
    }

    /** Describes each message on its way that would bring such a state of the key to its receiver now. */
    List<String> messagesWith(Key key, Predicate<KeyState> states) {
        List<String> found = new ArrayList<>();
        for (Trip trip : trips.values()) {
            Optional<KeyState> state = stateIn(trip.message(), key);
            if (state.isPresent() && states.test(state.get()) && isTakenNow(trip)) {
                found.add(trip.from() + " has sent " + trip.message() + " to " + trip.to() + " " + ageMillis(trip)
                        + " ms ago");
            }
        }
        return found;
    }

    private static Optional<KeyState> stateIn(Message message, Key key) {
        if (message instanceof Request.Write write && write.key().equals(key)) {
            return Optional.of(write.state());
        } else if (message instanceof Request.WriteRun run) {
            return run.records().stream()
                    .filter(record -> record.key().equals(key))
                    .map(Reply.KeyRecord::state)
                    .findFirst();
        }
        return message instanceof Request.Hint hint && hint.key().equals(key)
                ? Optional.of(hint.state())
                : Optional.empty();
    }

    private boolean isTakenNow(Trip trip) {
        return trip.to().isUp()
                && trip.to().generation() == trip.toGeneration()
                && link(trip.from(), trip.to()).generationHeard <= trip.fromGeneration()
                && WireTrip.unpacked(trip.frame(), ageMillis(trip)) instanceof WireTrip.Arrived;
    }

    private long ageMillis(Trip trip) {
        return (cluster.now() - trip.sentAt()) / MILLIS;
    }

    private void arrive(Trip trip) {
        SimNode to = trip.to();
        Link link = link(trip.from(), to);
        if (link.isClogged) {
            link.waiting.add(() -> arrive(trip));
            return;
        }
        if (to.isPaused() && to.generation() == trip.toGeneration()) {
            to.onResume(() -> arrive(trip));
            return;
        }
        trips.remove(trip.number());
        boolean isAfterItsConnection =
                trip.connection() != link.connection && flips.happens(0.5); // each shard has a connection
        if (!to.isUp()
                || to.generation() != trip.toGeneration()
                || link.generationHeard > trip.fromGeneration()
                || link.isCut
                || isAfterItsConnection
                || !generations.continues(trip.from(), trip.fromGeneration(), to)) {
            cluster.history().count("lost message");
            return;
        }
        boolean isFlipped = flips.happens(link.flips);
        boolean isOnTheWire = isFlipped && flips.happens(0.5);
        WireTrip.Arrival arrival = WireTrip.unpacked(
                isOnTheWire ? FlippedBits.ofFrame(trip.frame(), flips) : trip.frame(), ageMillis(trip));
        switch (arrival) {
            case WireTrip.Arrived arrived -> {
                Message message = arrived.message();
                if (isOnTheWire) {
                    cluster.history().violated("a damaged frame is refused", to + " accepts it as " + message);
                }
                deliver(trip.from(), to, isFlipped && !isOnTheWire ? damaged(message) : message);
            }
            case WireTrip.TooOld _ -> cluster.history().count("message too old");
            case WireTrip.Corrupt corrupt
            when isOnTheWire -> {
                cluster.trace().note("corrupt", trip.from().index(), to.index(), corrupt.why());
                disconnect(trip.from(), to);
            }
            default -> cluster.history().violated("each sent frame can be read", to + " gets " + arrival);
        }
    }

    private Message damaged(Message message) {
        Optional<Message> other = FlippedBits.ofValue(message, flips);
        other.ifPresent(_ -> cluster.history().count("value damaged in a buffer"));
        return other.orElse(message);
    }

    private void deliver(SimNode from, SimNode to, Message message) {
        to.heard(from);
        cluster.trace().note("arrive", from.index(), to.index(), message);
        cluster.history().onArrive(from, to, message);
        to.kernel().receive(from.id(), message);
    }

    /** The receiver ends a connection. Its messages are lost, and the sender notices that and connects again. */
    private void disconnect(SimNode from, SimNode to) {
        cluster.history().count("connection ended for flipped bits");
        link(from, to).connection++;
        int generation = from.generation();
        cluster.after(flips.between(MILLIS, 20 * MILLIS), () -> {
            if (from.isUp() && from.generation() == generation && !from.isPaused()) {
                cluster.trace().note("cannot-reach", from.index(), to.index(), "");
                from.kernel().reachable(to.id(), false);
            }
            cluster.after(flips.logarithmic(10 * MILLIS, 2 * SECONDS), () -> updateReachability(from, to));
        });
    }

    /** A node or its links have changed. The node and its peers notice the change some time later. */
    void changed(SimNode node) {
        for (SimNode other : cluster.nodes()) {
            if (!other.id().equals(node.id())) {
                long latest = cluster.swarm().appliesPatchesInTurn ? 300 * MILLIS : 2500 * MILLIS;
                long soon = chance.happens(0.5) ? 20 * MILLIS : latest;
                cluster.after(chance.between(MILLIS, soon), () -> updateReachability(other, node));
                cluster.after(chance.between(MILLIS, soon), () -> updateReachability(node, other));
            }
        }
    }

    /** A node finds out whether it reaches a peer, and the peer reaches it. */
    private void updateReachability(SimNode node, SimNode other) {
        SimNode peer = cluster.copies().at(node, other.id());
        if (node.isPaused() && cluster.swarm().appliesPatchesInTurn) {
            node.onResume(() -> updateReachability(node, other));
        } else if (node.isUp() && !node.isPaused()) {
            boolean missesPings = peer.isPaused() && !cluster.swarm().appliesPatchesInTurn; // its pauses are brief
            boolean works = peer.isUp() && !missesPings && isOpen(link(node, peer)) && isOpen(link(peer, node));
            cluster.trace().note(works ? "reaches" : "cannot-reach", node.index(), peer.index(), "");
            if (works) {
                node.heard(peer);
            }
            node.kernel().reachable(peer.id(), works);
        }
    }

    boolean isOpen(SimNode from, SimNode to) {
        return isOpen(link(from, to));
    }

    private static boolean isOpen(Link link) {
        return !link.isCut && !link.isClogged;
    }
}
