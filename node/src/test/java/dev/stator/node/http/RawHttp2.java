package dev.stator.node.http;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The client's end of an HTTP/2 connection, frame by frame (RFC 9113 §4.1). Tests use it to check the order of frames.
 */
final class RawHttp2 implements AutoCloseable {
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    static final int PING = 6;
    static final int GOAWAY = 7;
    private static final int ACK = 0x1;
    private static final int CANCEL = 8;
    private static final int END_STREAM = 0x1;
    private static final int END_HEADERS = 0x4;

    /** A frame of a stream, or of the connection, which is stream 0. */
    record Frame(int type, boolean isLast, byte[] payload) {
        String text() {
            return new String(payload, StandardCharsets.UTF_8);
        }
    }

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;

    private RawHttp2(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(socket.getInputStream());
        this.out = socket.getOutputStream();
    }

    static RawHttp2 on(Socket socket) throws IOException {
        RawHttp2 connection = new RawHttp2(socket);
        connection.out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        connection.send(SETTINGS, 0, 0, new byte[0]);
        return connection;
    }

    /** Sends a request without its body on stream 1. The headers are names and short values in turn. */
    void sendHead(String method, String path, String... headers) throws IOException {
        sendHead(1, END_HEADERS, method, path, headers);
    }

    /** Sends a complete request. */
    void get(int stream, String path) throws IOException {
        sendHead(stream, END_HEADERS | END_STREAM, "GET", path);
    }

    void delete(int stream, String path) throws IOException {
        sendHead(stream, END_HEADERS | END_STREAM, "DELETE", path);
    }

    /** Returns the streams of the next answers, in the order of their arrival. */
    List<Integer> answered(int answers) throws IOException {
        List<Integer> order = new ArrayList<>();
        while (order.size() < answers) {
            int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
            boolean isAnswer = in.readUnsignedByte() == HEADERS;
            in.readUnsignedByte();
            int stream = in.readInt();
            in.readFully(new byte[length]);
            if (isAnswer) {
                order.add(stream);
            }
        }
        return order;
    }

    void cancel(int stream) throws IOException {
        send(RST_STREAM, 0, stream, new byte[] {0, 0, 0, CANCEL});
    }

    void answerPing(Frame ping) throws IOException {
        send(PING, ACK, 0, ping.payload());
    }

    private void sendHead(int stream, int flags, String method, String path, String... headers) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        List<String> all =
                new ArrayList<>(List.of(":method", method, ":scheme", "https", ":path", path, ":authority", "cart"));
        all.addAll(List.of(headers));
        for (int i = 0; i < all.size(); i += 2) {
            block.write(0); // a literal that is not indexed (RFC 7541 §6.2.2)
            for (String word : all.subList(i, i + 2)) {
                if (word.length() >= 127) {
                    throw new IllegalArgumentException("too long for one byte of length: " + word);
                }
                block.write(word.length());
                block.write(word.getBytes(StandardCharsets.US_ASCII));
            }
        }
        send(HEADERS, flags, stream, block.toByteArray());
    }

    void send(int type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(9);
        head.put((byte) (payload.length >> 16)).putShort((short) payload.length);
        head.put((byte) type).put((byte) flags).putInt(stream);
        out.write(head.array());
        out.write(payload);
        out.flush();
    }

    /** Reads the next frame of stream 1. */
    Frame read() throws IOException {
        return read(1);
    }

    /** Reads the next frame of this type on the connection. */
    Frame readControl(int type) throws IOException {
        Frame frame = read(0);
        while (frame.type() != type) {
            frame = read(0);
        }
        return frame;
    }

    /** Ignores all frames until the server closes the connection. */
    void awaitEnd() throws IOException {
        in.transferTo(OutputStream.nullOutputStream());
    }

    /** Reads the next frame of the stream, and skips those of other streams. */
    Frame read(int wanted) throws IOException {
        while (true) {
            int length = in.readUnsignedByte() << 16 | in.readUnsignedShort();
            int type = in.readUnsignedByte();
            int flags = in.readUnsignedByte();
            int stream = in.readInt();
            byte[] payload = new byte[length];
            in.readFully(payload);
            if (stream == wanted) {
                return new Frame(type, (flags & END_STREAM) != 0 && type != RST_STREAM, payload);
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
