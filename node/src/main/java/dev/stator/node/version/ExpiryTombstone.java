package dev.stator.node.version;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The tombstone that takes the place of an expired value on a nearly full disk (PROTOCOL rule 21). It replaces that one
 * version, and no write that the node has missed. Its dot and identity follow from the value's dot, so all owners make
 * the same one and need not agree first. Pure.
 */
public final class ExpiryTombstone {
    private ExpiryTombstone() {}

    /**
     * Returns the state with a tombstone for each value that has expired by {@code now}; the same object if none has.
     * Such a tombstone is old when its value would be, so the key is purged no later.
     *
     * @param renewed the versions that another owner holds with a later expiry, and that stay
     */
    public static KeyState replacing(KeyState state, long now, Set<Dot> renewed, AgeLimits limits) {
        List<KeyState> tombstones = new ArrayList<>(0);
        for (Version version : state.live()) {
            long expires = version.sibling().expires();
            if (expires <= now && !renewed.contains(version.dot())) {
                long time = Math.max(0, expires - (limits.expired() - limits.deleted()));
                tombstones.add(of(version.dot(), Sibling.tombstone(identity(version.dot()), time)));
            }
        }
        return tombstones.isEmpty() ? state : state.merge(merged(tombstones));
    }

    /** Merges by halves, since an object may have thousands of expired fields. */
    private static KeyState merged(List<KeyState> states) {
        int half = states.size() / 2;
        return half == 0
                ? states.get(0)
                : merged(states.subList(0, half)).merge(merged(states.subList(half, states.size())));
    }

    /** The identity of the tombstone for the value with this dot. */
    public static WriteIdentity identity(Dot expired) {
        return WriteIdentity.of("expiry of " + expired, Sibling.Kind.TOMBSTONE, 0, VersionType.NONE);
    }

    /** In a register it has the stamp that follows the value's directly: the same clock, and the next actor. */
    private static KeyState of(Dot expired, Sibling tombstone) {
        if (expired.actor().isOfRegisters()) {
            Actor next = Actor.ofRegisters(expired.actor().incarnation() + 1);
            return KeyState.register(new Dot(next, expired.counter()), tombstone)
                    .state();
        }
        Dot dot = new Dot(new Actor(tombstone.identity().bits(), 1), 1);
        return new KeyState(DottedSet.of(expired).with(dot), List.of(new Version(dot, tombstone)), List.of());
    }
}
