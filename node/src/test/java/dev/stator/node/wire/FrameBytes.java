package dev.stator.node.wire;

import dev.stator.node.message.Message;
import dev.stator.node.message.SessionGenerations;

/** Computes the length of a message's frame, for tests of other packages. */
public final class FrameBytes {
    private final FrameWriter writer = new FrameWriter();

    /** A ping of a connection; a pong is as long. */
    public int ofPing() {
        Hello.writeGenerations(SessionGenerations.NONE, writer.begin(Frames.PING, 1L << 40));
        return writer.length();
    }

    public int of(Message message) {
        return writer.frame(message, 1L << 40);
    }
}
