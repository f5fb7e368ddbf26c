package dev.stator.e2e;

import dev.stator.testkit.Relay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.ToIntFunction;

/**
 * Puts relays before the nodes of a running cluster, so that a test can cut nodes off. Each node listens on another
 * loopback address. At its published address a {@link Relay} forwards the internode port and the port for users. A node
 * that is cut off receives no requests from other nodes, and its answers do not arrive; its own requests do arrive.
 *
 * <p>Needs a system that treats all of 127.0.0.0/8 as loopback, as Linux does. On other systems {@link #areThere there
 * are none}.
 */
final class Wires implements AutoCloseable {
    static final String WHY_NONE = "this system has no second loopback address, so no relay can run between nodes";

    private static final String BEHIND = "127.0.0.2";

    /** The relays of one node. */
    private record Wire(Relay internode, Relay http, Relay admin) {}

    private final List<Wire> wires = new ArrayList<>();

    private Wires() {}

    static Wires none() {
        return new Wires();
    }

    private static boolean areSupported() {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(BEHIND, 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Restarts all nodes behind relays, and returns once they serve again. Does nothing where relays are not possible.
     */
    static Wires before(Cluster cluster) throws IOException {
        Wires wires = new Wires();
        if (!areSupported()) {
            return wires;
        }
        List<Properties> settings = new ArrayList<>();
        for (Cluster.Node node : cluster.nodes()) {
            settings.add(moveBehind(Path.of(node.data()).resolveSibling("node.properties")));
        }
        cluster.killAllAndAwaitReturn(() -> settings.forEach(wires::add));
        return wires;
    }

    private static Properties moveBehind(Path file) throws IOException {
        Properties properties = new Properties();
        try (var reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        }
        properties.setProperty("bind", BEHIND);
        try (var writer = Files.newBufferedWriter(file)) {
            properties.store(writer, "behind a relay");
        }
        return properties;
    }

    private void add(Properties node) {
        try {
            wires.add(new Wire(relay(node, "internode.port"), relay(node, "http.port"), relay(node, "admin.port")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Relay relay(Properties node, String port) throws IOException {
        int number = Integer.parseInt(node.getProperty(port));
        return Relay.open(
                new InetSocketAddress(node.getProperty("host"), number), new InetSocketAddress(BEHIND, number));
    }

    boolean areThere() {
        return !wires.isEmpty();
    }

    /** Cuts this node off from other nodes, and from users too if asked, until {@link #release}. */
    void hold(int node, boolean alsoUsers) {
        wires.get(node).internode().hold();
        if (alsoUsers) {
            wires.get(node).http().hold();
        }
    }

    /** Delays all requests of other nodes to this one, and its answers, by this time; 0 ends the delay. */
    void slow(int node, int millis) {
        wires.get(node).internode().slow(millis);
    }

    /**
     * Flips one bit of the next request to this node or of its next answer, on a connection with another node or with a
     * user.
     */
    void flipABit(int node, boolean isUsers) {
        Wire wire = wires.get(node);
        (isUsers ? wire.http() : wire.internode()).flipABit();
    }

    int flips() {
        return ofAll(Relay::flips);
    }

    /** Returns the number of connections on which a bit was flipped and that are still open. */
    int damagedThatStillStand() {
        return ofAll(Relay::damagedThatStillStand);
    }

    private int ofAll(ToIntFunction<Relay> count) {
        return wires.stream()
                .mapToInt(wire -> count.applyAsInt(wire.internode()) + count.applyAsInt(wire.http()))
                .sum();
    }

    void release(int node) {
        wires.get(node).internode().release();
        wires.get(node).http().release();
    }

    @Override
    public void close() throws IOException {
        for (Wire wire : wires) {
            wire.internode().close();
            wire.http().close();
            wire.admin().close();
        }
    }
}
