package dev.stator.node.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A raw HTTP/1.1 connection: it sends texts unchanged, and reads one answer at a time. */
final class RawConnection implements AutoCloseable {
    /** An answer. Header names are in lower case, and the last of several lines with one name counts. */
    record Response(int status, Map<String, String> headers, String body) {
        String header(String name) {
            return headers.getOrDefault(name, "");
        }
    }

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;

    RawConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
        this.out = socket.getOutputStream();
    }

    RawConnection send(String text) throws IOException {
        return send(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    RawConnection send(byte[] bytes) throws IOException {
        out.write(bytes);
        out.flush();
        return this;
    }

    Response read() throws IOException {
        return read(false);
    }

    /** @param isHead whether the answer has no body, in spite of its Content-Length */
    Response read(boolean isHead) throws IOException {
        int status = Integer.parseInt(line().split(" ", 3)[1]);
        Map<String, String> headers = new LinkedHashMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            int colon = line.indexOf(':');
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        int length = isHead ? 0 : Integer.parseInt(headers.getOrDefault("content-length", "0"));
        return new Response(status, headers, new String(in.readNBytes(length), StandardCharsets.ISO_8859_1));
    }

    /** Reads only the status line of an answer. */
    String readStatusLine() throws IOException {
        return line();
    }

    /** Reads an answer's body, one mebibyte at a time with this pause in between. Returns the number of bytes. */
    long readSlowly(int millisApart) throws IOException, InterruptedException {
        long length = 0;
        for (String line = line(); !line.isEmpty(); line = line()) {
            length = line.startsWith("content-length: ") ? Long.parseLong(line.substring(16)) : length;
        }
        long read = 0;
        while (read < length) {
            TimeUnit.MILLISECONDS.sleep(millisApart);
            read += in.readNBytes((int) Math.min(1 << 20, length - read)).length;
        }
        return read;
    }

    /** Waits for the server to close the connection. Any bytes before that are an error. */
    boolean isClosedByPeer() throws IOException {
        return in.read() < 0;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new IOException("closed after '" + line + "'");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** Does not wait for the server: the JDK's TLS socket reads in {@code close}, until its timeout. */
    @Override
    public void close() throws IOException {
        if (!socket.isClosed()) {
            socket.setSoTimeout(1);
            socket.close();
        }
    }
}
