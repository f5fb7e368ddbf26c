package dev.stator.node.membership;

import dev.stator.node.message.TableDigest;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The members that gossip is about: those of the ring that have neither left nor been removed, ascending. Immutable.
 */
final class Roster {
    static final Roster EMPTY = new Roster(List.of(), List.of(), Set.of());

    private final List<DiskId> disks;
    private final List<Endpoint> endpoints;
    private final Set<DiskId> left;
    private final List<List<Integer>> byBucket = new ArrayList<>();

    private Roster(List<DiskId> disks, List<Endpoint> endpoints, Set<DiskId> left) {
        this.disks = List.copyOf(disks);
        this.endpoints = List.copyOf(endpoints);
        this.left = Set.copyOf(left);
        for (int bucket = 0; bucket < TableDigest.BUCKETS; bucket++) {
            byBucket.add(new ArrayList<>());
        }
        for (int index = 0; index < disks.size(); index++) {
            byBucket.get(TableDigest.bucketOf(disks.get(index))).add(index);
        }
    }

    static Roster of(RingState ring) {
        return of(ring.members().values(), ring.removed());
    }

    /** @param members ascending */
    static Roster of(Collection<Member> members, Set<DiskId> removed) {
        List<DiskId> disks = new ArrayList<>();
        List<Endpoint> endpoints = new ArrayList<>();
        Set<DiskId> left = new HashSet<>();
        for (Member member : members) {
            if (removed.contains(member.id())) {
                continue;
            }
            if (member.state() == Member.State.LEFT) {
                left.add(member.id());
            } else {
                disks.add(member.id());
                endpoints.add(member.endpoint());
            }
        }
        return new Roster(disks, endpoints, left);
    }

    /** The nodes that have left and may come back. */
    Set<DiskId> left() {
        return left;
    }

    int size() {
        return disks.size();
    }

    DiskId diskId(int index) {
        return disks.get(index);
    }

    Endpoint endpoint(int index) {
        return endpoints.get(index);
    }

    /** The indexes of the members in this bucket of a {@link TableDigest}, ascending. */
    List<Integer> inBucket(int bucket) {
        return Collections.unmodifiableList(byBucket.get(bucket));
    }

    int indexOf(DiskId diskId) {
        return Collections.binarySearch(disks, diskId);
    }
}
