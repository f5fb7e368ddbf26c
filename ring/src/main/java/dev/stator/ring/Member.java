package dev.stator.ring;

/**
 * A disk in the ring, and its node. {@code name} is its pod's or process's name, {@code zone} its failure domain
 * (a {@link Location}), {@code weight} its capacity (1..10000, relative to the others').
 */
public record Member(DiskId id, String name, String zone, int weight, State state, Endpoint endpoint) {
    public static final int MAX_WEIGHT = 10_000;

    /**
     * ACTIVE → LEAVING (its replicas move away) → LEFT (owns nothing, kept so that its return is recognised). A node
     * that runs on without a weight stays LEAVING.
     */
    public enum State {
        ACTIVE,
        LEAVING,
        LEFT
    }

    public Member {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a member needs a name: " + id);
        }
        if (zone.isEmpty()) {
            throw new IllegalArgumentException("a member needs a zone: " + name);
        }
        if (weight < 1 || weight > MAX_WEIGHT) {
            throw new IllegalArgumentException("weight of " + name + " must be 1.." + MAX_WEIGHT + ", not " + weight);
        }
    }

    /** Returns a new member. With a weight of 0 it owns nothing: it is LEAVING from the start. */
    public static Member joining(DiskId id, String name, String zone, int weight, Endpoint endpoint) {
        return new Member(id, name, zone, Math.max(1, weight), weight == 0 ? State.LEAVING : State.ACTIVE, endpoint);
    }

    public Member withState(State newState) {
        return new Member(id, name, zone, weight, newState, endpoint);
    }
}
