package dev.stator.ring;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The placement of one partition: its ordered owners, of which the first coordinates, the phase of its move, and the
 * placement version. The version grows with every change of the others and fences replica requests (PROTOCOL §3).
 */
public record Placement(int version, Phase phase, List<DiskId> owners, Optional<Move> move) {

    /** The phases of a replica move X→Y; O are {@link #owners}, O' is O with Y in X's place (PROTOCOL §3's table). */
    public enum Phase {
        /** No move. */
        STABLE,
        /** Writes need W in O and W in O', reads ask O. */
        JOINT,
        /** Writes need W in O and W in O', reads ask O'. */
        READ_NEW,
        /** The way back from READ_NEW: as JOINT, until enough owners in O' know that reads ask O again. */
        JOINT_BACK
    }

    /** The move of one replica, from a disk that owns it to one that does not. */
    public record Move(DiskId from, DiskId to) {}

    public Placement {
        owners = List.copyOf(owners);
        if (version < 1) {
            throw new IllegalArgumentException("a placement version is positive: " + version);
        }
        if (owners.isEmpty() || new HashSet<>(owners).size() != owners.size()) {
            throw new IllegalArgumentException("owners must be distinct and at least one: " + owners);
        }
        if (move.isPresent() == (phase == Phase.STABLE)) {
            throw new IllegalArgumentException("phase " + phase + " with move " + move);
        }
        if (move.isPresent()
                && (!owners.contains(move.get().from())
                        || owners.contains(move.get().to()))) {
            throw new IllegalArgumentException("move " + move.get() + " does not start in " + owners);
        }
    }

    public static Placement stable(int version, List<DiskId> owners) {
        return new Placement(version, Phase.STABLE, owners, Optional.empty());
    }

    /** Returns O', the owners after the move; without a move, the present owners. */
    public List<DiskId> newOwners() {
        if (move.isEmpty()) {
            return owners;
        }
        List<DiskId> next = new ArrayList<>(owners);
        next.set(owners.indexOf(move.get().from()), move.get().to());
        return List.copyOf(next);
    }

    /** Returns the owners that reads ask and that may coordinate (PROTOCOL rule 8). */
    public List<DiskId> readers() {
        return phase == Phase.READ_NEW ? newOwners() : owners;
    }

    /** Returns all nodes that must get a write: the owners, and the joining owner of a move. */
    public List<DiskId> writers() {
        if (move.isEmpty()) {
            return owners;
        }
        List<DiskId> all = new ArrayList<>(owners);
        all.add(move.get().to());
        return List.copyOf(all);
    }
}
