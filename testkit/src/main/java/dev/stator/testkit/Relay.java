package dev.stator.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards bytes from a port to another one. While it holds, no byte passes: open
 * connections stay open, new ones are accepted but silent, and all bytes arrive once it lets go, as late as in a
 * network that loses packets and sends them again. Each connection takes two threads.
 */
public final class Relay implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int ALERT_BYTES_MAX = 50;
    private static final int FLIP_STRIDE = 37; // a stride that reaches headers, checksums and payloads in turn

    private final ServerSocket server;
    private final InetSocketAddress target;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Object gate = new Object();
    private volatile boolean isHeld; // changed under gate
    private final AtomicInteger heldMessages = new AtomicInteger();
    private volatile int slowMillis;
    private final AtomicBoolean isABitToFlip = new AtomicBoolean();
    private final Set<Socket> damaged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger flips = new AtomicInteger();

    private Relay(ServerSocket server, InetSocketAddress target) {
        this.server = server;
        this.target = target;
    }

    /** Listens at a free port, and forwards to this port of the loopback address. */
    public static Relay before(int port) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        return open(new InetSocketAddress(loopback, 0), new InetSocketAddress(loopback, port));
    }

    public static Relay open(InetSocketAddress from, InetSocketAddress to) throws IOException {
        ServerSocket server = new ServerSocket();
        server.setReuseAddress(true);
        server.bind(from, 256);
        Relay relay = new Relay(server, to);
        start(relay::accept);
        return relay;
    }

    public int port() {
        return server.getLocalPort();
    }

    /** Returns how often more than a TLS alert arrived while the relay held. */
    public int heldMessages() {
        return heldMessages.get();
    }

    /** Stops all bytes in both directions, until {@link #release}. */
    public void hold() {
        synchronized (gate) {
            isHeld = true;
        }
    }

    /**
     * Delays all bytes in both directions, like a slow link. In each such delay only one buffer passes.
     *
     * @param millis the delay; 0 ends it
     */
    public void slow(int millis) {
        slowMillis = millis;
    }

    /** Flips one bit of the next bytes that pass, on any connection and in any direction. */
    public void flipABit() {
        isABitToFlip.set(true);
    }

    /** Returns how many bits have been flipped. */
    public int flips() {
        return flips.get();
    }

    /** Returns the number of connections on which a bit was flipped and that are still open. */
    public int damagedThatStillStand() {
        return damaged.size();
    }

    public void release() {
        synchronized (gate) {
            isHeld = false;
            gate.notifyAll();
        }
    }

    private void awaitOpen() throws InterruptedException {
        synchronized (gate) {
            while (isHeld) {
                gate.wait();
            }
        }
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket caller = server.accept();
                sockets.add(caller);
                start(() -> connect(caller));
            } catch (IOException e) {
                if (!server.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private void connect(Socket caller) {
        Socket called = new Socket();
        sockets.add(called);
        try {
            awaitOpen();
            called.connect(target);
            called.setTcpNoDelay(true);
            caller.setTcpNoDelay(true);
            start(() -> pump(called, caller));
        } catch (IOException e) { // no process listens there: the accepted connection ends
            end(caller, called);
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        pump(caller, called);
    }

    private void pump(Socket from, Socket to) {
        byte[] bytes = new byte[BUFFER_BYTES];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                heldMessages.addAndGet(isHeld && count > ALERT_BYTES_MAX ? 1 : 0);
                awaitOpen();
                int millis = slowMillis;
                if (millis > 0) {
                    Thread.sleep(millis);
                }
                if (isABitToFlip.compareAndSet(true, false)) {
                    damaged.add(from);
                    bytes[flips.incrementAndGet() * FLIP_STRIDE % count] ^= (byte) (1 << flips.get() % 8);
                }
                out.write(bytes, 0, count);
            }
            awaitOpen(); // the end of a connection is held back too
        } catch (IOException e) {
            // one side has closed the connection; the code below closes the other
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        end(from, to);
    }

    private void end(Socket one, Socket other) {
        close(one);
        close(other);
        for (Socket socket : List.of(one, other)) {
            sockets.remove(socket);
            damaged.remove(socket);
        }
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        release();
        sockets.forEach(Relay::close);
    }
}
