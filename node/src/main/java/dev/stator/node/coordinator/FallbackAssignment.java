package dev.stator.node.coordinator;

import dev.stator.ring.DiskId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Which fallback keeps a write for which owner. Each owner has one fallback at a time, and each fallback replaces one
 * owner. A fallback that failed is not asked again before {@link #retry}. Pure.
 */
final class FallbackAssignment {
    private final Supplier<Iterator<DiskId>> fallbacks;
    private final Map<DiskId, DiskId> byOwner = new HashMap<>(2);
    private @Nullable Iterator<DiskId> untried;

    /** @param fallbacks those in reach, in preference order; none with strict quorums */
    FallbackAssignment(Supplier<Iterator<DiskId>> fallbacks) {
        this.fallbacks = fallbacks;
    }

    boolean hasOne(DiskId owner) {
        return byOwner.containsKey(owner);
    }

    @Nullable
    DiskId of(DiskId owner) {
        return byOwner.get(owner);
    }

    boolean isAppointed(DiskId fallback) {
        return byOwner.containsValue(fallback);
    }

    void appoint(DiskId owner, DiskId fallback) {
        byOwner.put(owner, fallback);
    }

    /** Appoints the next fallback. Null if none is left. */
    @Nullable
    DiskId appointNext(DiskId owner) {
        Iterator<DiskId> all = untried;
        if (all == null) {
            all = fallbacks.get();
            untried = all;
        }
        while (all.hasNext()) {
            DiskId next = all.next();
            if (!byOwner.containsValue(next)) {
                byOwner.put(owner, next);
                return next;
            }
        }
        return null;
    }

    /** The owner's fallback could not keep the write, or did not answer. */
    void failed(DiskId owner) {
        byOwner.remove(owner);
    }

    /** Fallbacks that failed may be asked once more. */
    void retry() {
        untried = null;
    }
}
