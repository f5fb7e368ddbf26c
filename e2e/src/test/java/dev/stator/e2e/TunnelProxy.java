package dev.stator.e2e;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP proxy that opens tunnels to one port on loopback, for the user {@code me} with the password {@code pw}. */
final class TunnelProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger tunnels = new AtomicInteger();
    private final int targetPort;

    TunnelProxy(int targetPort) throws IOException {
        this.targetPort = targetPort;
        var _ = threads.submit(() -> {
            while (true) {
                Socket client = listener.accept();
                var unusedTunnel = threads.submit(() -> serve(client));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    int tunnels() {
        return tunnels.get();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }

    private long serve(Socket client) throws IOException {
        try (client) {
            String head = head(client.getInputStream());
            if (!head.startsWith("CONNECT 127.0.0.1:" + targetPort + " ") || !head.contains("Basic bWU6cHc=")) {
                answer(client, "403 Forbidden\r\nContent-Length: 0");
                return 0;
            }
            try (Socket server = new Socket(InetAddress.getLoopbackAddress(), targetPort)) {
                tunnels.incrementAndGet();
                answer(client, "200 OK");
                var _ = threads.submit(() -> server.getInputStream().transferTo(client.getOutputStream()));
                return client.getInputStream().transferTo(server.getOutputStream());
            }
        }
    }

    private static String head(InputStream request) throws IOException {
        StringBuilder head = new StringBuilder();
        int next;
        while (head.indexOf("\r\n\r\n") < 0 && (next = request.read()) >= 0) {
            head.append((char) next);
        }
        return head.toString();
    }

    private static void answer(Socket client, String status) throws IOException {
        client.getOutputStream().write(("HTTP/1.1 " + status + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
    }
}
