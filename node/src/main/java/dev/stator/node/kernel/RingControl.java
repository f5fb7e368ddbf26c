package dev.stator.node.kernel;

import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.RingState;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * This node's ring, and the way to publish the next one, for the operator or the command of a local cluster. Any
 * thread.
 */
public interface RingControl {
    Optional<RingState> ring();

    /** A member's address: as it reports itself, or else as in the ring. */
    Optional<Endpoint> endpointOf(DiskId diskId);

    /**
     * Adopts {@code ring} if it is of this cluster, has its N and Q, and is newer than the present one. {@code then}
     * runs once the ring is settled here, or after a second, or when it is refused. Nodes pass rings on, so it is
     * enough to tell one.
     */
    void adopt(RingState ring, Consumer<Adoption> then);

    TransferReport report();

    sealed interface Adoption {
        /** This node has the epoch durably, perhaps since before. */
        record Adopted(long epoch) implements Adoption {}

        record Refused(String reason) implements Adoption {}
    }
}
