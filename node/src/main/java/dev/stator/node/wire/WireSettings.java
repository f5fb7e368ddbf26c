package dev.stator.node.wire;

import dev.stator.node.message.Message;

/**
 * The limits of the internode port.
 *
 * @param frameBytesMax the longest frame that a node sends or accepts; must hold the largest state of a key
 * @param queueBytesMax the limit for messages that wait for one peer on one shard; further ones are dropped, and their
 *     senders retry. An empty queue accepts a message of any size
 * @param ringBytesMax the longest ring that the ring API accepts
 * @param pingMillis the time between two pings of a connection in use; two unanswered pings close it
 * @param dialMillis the time for TLS until a node counts as out of reach, and the limit for the hello
 * @param ageMillisMax the age limit of data messages (PROTOCOL rule 15), and of the silence before a hello
 * @param redialMillisMin the wait after the first failed dial; it doubles with each further one
 * @param redialMillisMax the longest wait between two dials of a member
 * @param idleMillisMax how long a connection to a node that shares no partition may be idle
 */
public record WireSettings(
        int frameBytesMax,
        int queueBytesMax,
        int ringBytesMax,
        int pingMillis,
        int dialMillis,
        int ageMillisMax,
        int redialMillisMin,
        int redialMillisMax,
        int idleMillisMax) {

    public static final WireSettings DEFAULTS = new WireSettings(
            256 << 20, 32 << 20, 16 << 20, 1_000, 2_000, Message.AGE_MILLIS_MAX_ON_ARRIVAL, 50, 2_000, 300_000);

    public WireSettings withQueueBytesMax(int bytes) {
        return new WireSettings(
                frameBytesMax,
                bytes,
                ringBytesMax,
                pingMillis,
                dialMillis,
                ageMillisMax,
                redialMillisMin,
                redialMillisMax,
                idleMillisMax);
    }
}
