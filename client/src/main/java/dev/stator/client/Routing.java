package dev.stator.client;

import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the node for an attempt. Owners of the key that are up and not tried yet come first. Then follow other nodes,
 * in this order: up and not tried yet, up, down. Slow nodes come after quick ones. Pure.
 *
 * <p>A node is down from a failed connection until a probe succeeds. A node is slow when the node that sent the ring
 * has marked it so: it would coordinate requests as slowly as it answers. If most of the nodes to choose from are
 * marked, the marks are ignored: they come from one node, and would send all requests to the few others. Equal nodes
 * take turns, so that the load of a dead node spreads.
 */
final class Routing {
    private static final int MERIT_MAX = 5; // up, untried and quick

    private final List<Address> endpoints;
    private final Set<Address> down = new HashSet<>();
    private List<Address> knownNodes;
    private Optional<RingView> ring = Optional.empty();
    private int turn;

    Routing(List<Address> endpoints) {
        this.endpoints = List.copyOf(endpoints);
        this.knownNodes = this.endpoints;
    }

    /** Takes over a ring, unless it is older than the present one. */
    void adopt(RingView newer) {
        if (ring.isPresent() && ring.get().epoch() > newer.epoch()) {
            return;
        }
        ring = Optional.of(newer);
        List<Address> all = new ArrayList<>(newer.members());
        endpoints.stream().filter(endpoint -> !all.contains(endpoint)).forEach(all::add);
        knownNodes = List.copyOf(all);
        down.retainAll(all);
    }

    /** Returns all known nodes: the members of the ring, then the endpoints that are no members, such as a Service. */
    List<Address> nodes() {
        return knownNodes;
    }

    void markDown(Address node) {
        down.add(node);
    }

    void markUp(Address node) {
        down.remove(node);
    }

    boolean isDown(Address node) {
        return down.contains(node);
    }

    int countUp() {
        return knownNodes.size() - down.size();
    }

    /** Chooses the node for a request, with or without a key. */
    Address choose(Optional<Key> key, Collection<Address> tried) {
        if (key.isPresent() && ring.isPresent()) {
            Address owner = best(ring.get().ownersOf(key.get()), 0, tried);
            if (!down.contains(owner) && !tried.contains(owner)) {
                return owner;
            }
        }
        turn = (turn + 1) % knownNodes.size();
        return best(knownNodes, turn, tried);
    }

    /** Returns the best node; of equal ones the first, counted from the index {@code from}. */
    private Address best(List<Address> nodes, int from, Collection<Address> tried) {
        Set<Address> slow = slowAmong(nodes);
        Address best = nodes.get(from);
        int most = merit(best, tried, slow);
        for (int i = 1; i < nodes.size() && most < MERIT_MAX; i++) {
            Address node = nodes.get((from + i) % nodes.size());
            int merit = merit(node, tried, slow);
            if (merit > most) {
                best = node;
                most = merit;
            }
        }
        return best;
    }

    /** The nodes marked as slow; none where these are more than half of them. */
    private Set<Address> slowAmong(List<Address> nodes) {
        Set<Address> marked = ring.map(RingView::slow).orElse(Set.of());
        if (marked.isEmpty()) {
            return marked;
        }
        long count = nodes.stream().filter(marked::contains).count();
        return 2 * count > nodes.size() ? Set.of() : marked;
    }

    private int merit(Address node, Collection<Address> tried, Set<Address> slow) {
        int isNew = tried.contains(node) ? 0 : 1;
        if (down.contains(node)) {
            return isNew;
        }
        return 2 + 2 * isNew + (slow.contains(node) ? 0 : 1);
    }
}
