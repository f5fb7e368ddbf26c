package dev.stator.node.wire;

/** An event on the internode port, counted by {@link WireCounts}. */
public enum WireEvent {
    MESSAGE_SENT,
    MESSAGE_RECEIVED,
    BYTES_SENT,
    /** A message was not sent, since the queue of its peer was full. */
    DROPPED_QUEUE_FULL,
    /** A message was not sent, since it was larger than the frame limit. */
    DROPPED_TOO_LARGE,
    /** Messages were not sent, since the dial failed or the connection ended. */
    DROPPED_UNREACHABLE,
    /** A data message arrived too old, and was dropped (PROTOCOL rule 15). */
    DROPPED_OLD,
    /** A request arrived after its deadline, and was dropped. */
    DROPPED_LATE,
    /** A message arrived intact, but this node cannot decode it. */
    MALFORMED,
    /** A frame had a wrong checksum or length, and its connection was closed. */
    CORRUPT,
    /** A connection was closed, since it was silent for too long, or its first frame after a silence was too old. */
    SESSION_LAGGED,
    CONNECTED,
    DISCONNECTED,
    DIAL_FAILED,
    PONG_MISSED,
    /** An idle connection to a node that shares no partition was closed. */
    IDLE_CLOSED,
    /** A TLS handshake failed: no certificate, one of another authority, or no TLS at all. */
    TLS_FAILED,
    /** A handshake was refused, since its hello or certificate named another cluster. */
    REFUSED_CLUSTER,
    /**
     * A handshake was refused, since it was for another node, or from one with this node's id: pods reuse addresses.
     */
    REFUSED_STORE,
    /** A handshake was refused, since the ring has removed the caller's disk. */
    REFUSED_REMOVED,
    /** A handshake was refused or a session ended, since a later generation of the node is known. */
    REFUSED_LIFE,
    REFUSED_PROTOCOL
}
