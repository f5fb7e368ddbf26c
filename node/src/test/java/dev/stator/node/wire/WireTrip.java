package dev.stator.node.wire;

import dev.stator.node.message.Message;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.MalformedBytesException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * Encodes and decodes messages for simulated networks, with the real frames, checksums and codec, and shortens their
 * deadlines by the time on the way.
 */
public final class WireTrip {
    /** Data messages older than this are dropped (PROTOCOL rule 15), in milliseconds. */
    public static final long AGE_MAX_MILLIS = Message.AGE_MILLIS_MAX_ON_ARRIVAL;

    private static final int FRAME_BYTES_MAX = 64 << 20;

    /** The result of decoding a frame. */
    public sealed interface Arrival {}

    /** The message as its receiver sees it. */
    public record Arrived(Message message) implements Arrival {}

    /** The receiver drops the message for its age. */
    public record TooOld() implements Arrival {}

    /** The bytes are no frame, so the receiver closes the connection. */
    public record Corrupt(String why) implements Arrival {}

    /** The frame is intact, but its message cannot be decoded: a bug if both ends have the same version. */
    public record NotUnderstood(String why) implements Arrival {}

    private WireTrip() {}

    /** Encodes a message as a frame. */
    public static byte[] packed(Message message) {
        FrameWriter writer = new FrameWriter();
        byte[] bytes = new byte[writer.frame(message, 0)];
        ByteBuf frame = Unpooled.wrappedBuffer(bytes);
        frame.clear();
        writer.appendTo(frame);
        return bytes;
    }

    /** Decodes a frame that is {@code ageMillis} old. */
    public static Arrival unpacked(byte[] frame, long ageMillis) {
        FrameReader reader = new FrameReader(FRAME_BYTES_MAX);
        ByteSource body;
        try {
            body = reader.next(Unpooled.wrappedBuffer(frame));
            if (body
                    == null) { // a damaged length: the receiver reads on into the next frame, and the checksum is wrong
                return new Corrupt("the length is larger than the frame");
            }
        } catch (MalformedBytesException e) {
            return new Corrupt(String.valueOf(e.getMessage()));
        }
        if (MessageCodec.isData(reader.type()) && ageMillis > AGE_MAX_MILLIS) {
            return new TooOld();
        }
        try {
            Message message = RequestAge.after(ageMillis, MessageCodec.read(reader.type(), body));
            return message == null ? new TooOld() : new Arrived(message);
        } catch (MalformedBytesException e) {
            return new NotUnderstood(String.valueOf(e.getMessage()));
        }
    }
}
