package dev.stator.node.coordinator;

import dev.stator.node.port.Clock;
import dev.stator.node.port.RecentLatency;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Liveness;
import dev.stator.ring.DiskId;
import java.util.Collection;

/** How long the operations of a shard wait for replicas, by how fast these have answered recently. One loop. */
final class ReplicaWaits {
    /** How many hedge times a put waits for a slow owner. */
    private static final int PATIENCE = 10;

    private static final long RESEND_MILLIS = 400;
    private static final long RESEND_MILLIS_STRAINED = 2_000;
    private static final long RESEND_BYTES_PER_MILLI = 10_000;
    private static final long UNCONNECTED_PATIENCE_MILLIS = 500;
    private static final long ALIVE_PATIENCE_MILLIS = 2000;

    private final Clock clock;
    private final AdmissionLimit limit;
    private final RecentLatency latency = new RecentLatency(95, 256).assuming(5_000_000);

    ReplicaWaits(Clock clock, AdmissionLimit limit) {
        this.clock = clock;
        this.limit = limit;
    }

    /** Notes that a replica has now answered a read. */
    void answered(Clock.Ticks askedAt) {
        latency.add(clock.monotonic().nanosSince(askedAt));
    }

    /**
     * How long a write without a condition waits for these owners' answers once it could be acknowledged without
     * them. It may then become a sibling, so it waits long for an owner that seems alive. It waits less for one whose
     * connection is lost, but long enough for a new connection: that owner may be the only other one that knows the
     * last put. It does not wait for dead owners.
     */
    long patienceMillis(ClusterView now, Collection<DiskId> silent) {
        long least = 0;
        for (DiskId owner : silent) {
            boolean isDead = now.liveness(owner) == Liveness.DEAD;
            long patience = now.isReachable(owner) ? ALIVE_PATIENCE_MILLIS : UNCONNECTED_PATIENCE_MILLIS;
            least = isDead ? least : Math.max(least, patience);
        }
        return least == 0 ? 0 : Math.max(least, PATIENCE * hedgeMillis());
    }

    /** While all operations are slow, sending again, or to more nodes, would only make them slower. */
    long resendMillis() {
        return limit.isStrained() ? RESEND_MILLIS_STRAINED : RESEND_MILLIS;
    }

    /** A large record takes longer to send and to write, and a second copy would delay the first. */
    long resendMillis(long recordBytes) {
        return Math.min(RESEND_MILLIS_STRAINED, resendMillis() + recordBytes / RESEND_BYTES_PER_MILLI);
    }

    /** How long to wait for a replica before another one is asked. */
    long hedgeMillis() {
        return Math.max(5, Math.min(200, latency.nanos().orElseThrow() / 1_000_000 + 1));
    }
}
