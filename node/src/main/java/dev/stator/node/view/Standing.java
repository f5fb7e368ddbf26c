package dev.stator.node.view;

import dev.stator.node.message.DiskState;

/**
 * How this node sees another one. A value.
 *
 * @param isConnected whether the connection from here works. This node alone knows it, sooner than {@code liveness}.
 * @param isSlow whether the node is alive, but answers much later or fails much more often than its peers: it is asked
 *     last
 */
public record Standing(Liveness liveness, boolean isConnected, boolean isSlow, DiskState disk) {
    /** Alive and well. This is assumed of a node that nothing is known of. */
    public static final Standing GOOD = new Standing(Liveness.ALIVE, true, false, DiskState.OK);

    public static final Standing GONE = new Standing(Liveness.DEAD, false, false, DiskState.OK);

    boolean isReachable() {
        return liveness == Liveness.ALIVE && isConnected && disk != DiskState.IN_DOUBT;
    }

    /** Is the node reachable, or would it be but for a suspicion that it may still contradict? */
    public boolean isReachableOrSuspect() {
        return liveness != Liveness.DEAD && isConnected && disk != DiskState.IN_DOUBT;
    }

    /** Can a put count on the node (PROTOCOL §2)? A suspect is usable. */
    boolean isUsable() {
        return liveness != Liveness.DEAD && disk.takesWrites();
    }

    boolean isUsableForDeletes() {
        return liveness != Liveness.DEAD && disk.takesDeletes();
    }
}
