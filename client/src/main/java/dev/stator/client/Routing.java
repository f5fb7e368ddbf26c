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
 * in this order: up and not tried yet, up, down. Slow nodes come after quick ones, and avoided nodes after both. Pure.
 *
 * <p>A node is down from a failed connection until a probe succeeds. A node is slow when the node that sent the ring
 * has marked it so: it would coordinate requests as slowly as it answers. {@link Nodes#avoid} says which nodes are
 * avoided. If most of the nodes to choose from have one of these two marks, it is ignored, since it would send all
 * requests to the few others. Equal nodes take turns, so that the load of a dead node spreads.
 */
final class Routing {
    private static final int MERIT_MAX = 9; // up, untried, not avoided and quick

    private final List<Address> endpoints;
    private final Set<Address> down = new HashSet<>();
    private final Set<Address> avoided = new HashSet<>();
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

    void avoid(Address node) {
        avoided.add(node);
    }

    void stopAvoiding(Address node) {
        avoided.remove(node);
    }

    boolean isAvoided(Address node) {
        return avoided.contains(node);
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
        Set<Address> slow = unlessMostOf(nodes, ring.map(RingView::slow).orElse(Set.of()));
        Set<Address> last = unlessMostOf(nodes, avoided);
        Address best = nodes.get(from);
        int most = merit(best, tried, slow, last);
        for (int i = 1; i < nodes.size() && most < MERIT_MAX; i++) {
            Address node = nodes.get((from + i) % nodes.size());
            int merit = merit(node, tried, slow, last);
            if (merit > most) {
                best = node;
                most = merit;
            }
        }
        return best;
    }

    /** Returns the marked nodes, or none if they are more than half of these nodes. */
    private static Set<Address> unlessMostOf(List<Address> nodes, Set<Address> marked) {
        if (marked.isEmpty()) {
            return marked;
        }
        long count = nodes.stream().filter(marked::contains).count();
        return 2 * count > nodes.size() ? Set.of() : marked;
    }

    private int merit(Address node, Collection<Address> tried, Set<Address> slow, Set<Address> last) {
        int isNew = tried.contains(node) ? 0 : 1;
        if (down.contains(node)) {
            return isNew;
        }
        return 2 + 4 * isNew + (last.contains(node) ? 0 : 2) + (slow.contains(node) ? 0 : 1);
    }
}
