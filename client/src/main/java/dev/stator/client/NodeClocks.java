package dev.stator.client;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Knows the nodes' time of day from their answers, so that deadlines do not depend on the clock of the client's
 * machine. An estimate is behind by the time that its answer took: a deadline ends too early rather than too late. One
 * loop.
 */
@ForReleasesWithout(Addition.BATCHES)
final class NodeClocks {
    private final Map<Address, OptionalLong> offsets = new HashMap<>();
    private volatile OptionalLong latest = OptionalLong.empty(); // stands in for a node that has not answered yet

    /** @param time the header {@code Stator-Time}, which proxies and older nodes do not send */
    void heard(Address node, String time, long nowNanos) {
        if (!time.isEmpty() && time.length() < 19 && time.chars().allMatch(Character::isDigit)) {
            latest = OptionalLong.of(Long.parseLong(time) - TimeUnit.NANOSECONDS.toMillis(nowNanos));
            offsets.put(node, latest);
        }
    }

    /** What the node's clock shows at that {@link ClientClock#nanos}; empty until a node has told its time. */
    OptionalLong millisAt(Address node, long nanos) {
        OptionalLong offset = offsets.getOrDefault(node, latest);
        return offset.isEmpty() ? offset : OptionalLong.of(offset.getAsLong() + TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    /** The same for the node that has answered last. Any thread. */
    OptionalLong millisAt(long nanos) {
        OptionalLong offset = latest;
        return offset.isEmpty() ? offset : OptionalLong.of(offset.getAsLong() + TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    void retain(Collection<Address> nodes) {
        offsets.keySet().retainAll(nodes);
    }
}
