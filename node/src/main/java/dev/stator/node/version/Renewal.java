package dev.stator.node.version;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Raises the expiry of versions under their own dots (PROTOCOL §8). A renewal makes no version, so it leaves no
 * sibling, and whatever replaces a dot removes its renewals too. A merge keeps the later expiry of a dot. Pure.
 */
public final class Renewal {
    /**
     * After so long past an expiry, no renewal of it is still on its way to being acknowledged. It is the longest
     * timeout of a write, and a second by which a clock that is not found to be off may be ahead.
     */
    public static final long SETTLED_MILLIS = 11_000;

    private Renewal() {}

    /**
     * Returns the state in which each value that has a TTL and has not expired by {@code now} lasts at least {@code
     * until}; the same object if all do. Both are milliseconds since 1970.
     */
    public static KeyState of(KeyState state, long now, long until) {
        List<Version> versions = new ArrayList<>(state.live().size());
        Set<Dot> hidden = ReplacedAttempts.of(state);
        boolean isAnyRenewed = false;
        for (Version version : state.live()) {
            Sibling sibling = version.sibling();
            long expires = Math.min(until, sibling.time() + StoredType.TTL_MILLIS_MAX);
            boolean isRenewed =
                    sibling.expires() > now && sibling.expires() < expires && !hidden.contains(version.dot());
            versions.add(isRenewed ? new Version(version.dot(), sibling.renewedUntil(expires)) : version);
            isAnyRenewed |= isRenewed;
        }
        return isAnyRenewed ? new KeyState(state.known(), versions, state.recent()) : state;
    }
}
