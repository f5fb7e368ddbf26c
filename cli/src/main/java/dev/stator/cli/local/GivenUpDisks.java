package dev.stator.cli.local;

import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes whose former disks may leave the ring with the last copies of their data. Any thread may add one. */
final class GivenUpDisks {
    private final Set<String> nodes = ConcurrentHashMap.newKeySet();

    void add(String node) {
        nodes.add(node);
    }

    /**
     * Returns the disks that such nodes had before. A node is forgotten once it has joined with its new disk.
     *
     * @param running the disks of the nodes that answer, by name
     */
    Set<DiskId> in(RingState ring, Map<String, DiskId> running) {
        Set<DiskId> disks = new HashSet<>();
        for (Member member : ring.members().values()) {
            DiskId now = running.get(member.name());
            if (now == null || member.state() == Member.State.LEFT || !nodes.contains(member.name())) {
                continue;
            }
            if (now.equals(member.id())) {
                nodes.remove(member.name());
            } else {
                disks.add(member.id());
            }
        }
        return disks;
    }
}
