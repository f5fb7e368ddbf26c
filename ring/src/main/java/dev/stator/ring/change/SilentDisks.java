package dev.stator.ring.change;

import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Remembers when each node of one ring answered last. One thread at a time. */
public final class SilentDisks {
    private static final Duration SILENT = Duration.ofSeconds(RingChange.SILENT_SECONDS);

    private final Map<DiskId, Instant> heard = new HashMap<>();

    /** Returns the nodes that have not answered for a while. One that never answered counts from now on. */
    public Set<DiskId> of(RingState ring, Collection<DiskId> answering, Instant now) {
        answering.forEach(diskId -> heard.put(diskId, now));
        heard.keySet().retainAll(ring.members().keySet());
        Set<DiskId> silent = new HashSet<>(ring.members().keySet());
        silent.removeIf(diskId ->
                !heard.computeIfAbsent(diskId, never -> now).plus(SILENT).isBefore(now));
        return silent;
    }
}
