package dev.stator.node.wire;

import dev.stator.node.port.Clock;
import dev.stator.ring.DiskId;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows which peers served clients before this node started, for its warm-up. Each {@link Welcome} says for how long
 * its node has served them. Any thread.
 */
public final class ReadyPeers {
    private final Clock clock;
    private final Clock.Ticks started;
    private final Set<DiskId> readyBefore = ConcurrentHashMap.newKeySet();
    private volatile Clock.@Nullable Ticks servingSince;

    /** @param runningMillis for how long this process has run */
    ReadyPeers(Clock clock, long runningMillis) {
        this.clock = clock;
        this.started = clock.monotonic().plusMillis(-runningMillis);
    }

    /** Some of these peers may have failed since. */
    public Set<DiskId> readyBeforeThisNode() {
        return Collections.unmodifiableSet(readyBefore);
    }

    public void beganToServe() {
        servingSince = clock.monotonic();
    }

    int servingMillis() {
        Clock.Ticks since = servingSince;
        return since == null ? 0 : (int) Math.min(Integer.MAX_VALUE, since.millisUntil(clock.monotonic()));
    }

    void heard(DiskId peer, int servingMillis) {
        if (servingMillis > started.millisUntil(clock.monotonic())) {
            readyBefore.add(peer);
        } else {
            readyBefore.remove(peer);
        }
    }
}
