package dev.stator.e2e;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Reserves the ports of one store against all other tests on the machine. {@code stator up} takes ports without a
 * listener, so it could take those of a node that starts or is down. A listener on a block's first port marks the block
 * as taken. The blocks lie above the ports that {@code stator up} chooses, and below those of outgoing connections.
 */
final class PortBlock implements AutoCloseable {
    private static final int FIRST = 31_900;
    private static final int END = 32_768;
    private static final int NODES = 6;
    private static final int PORTS_PER_NODE = 4;
    private static final int SIZE = 1 + NODES * PORTS_PER_NODE;

    private final ServerSocket mark;

    private PortBlock(ServerSocket mark) {
        this.mark = mark;
    }

    /** Writes {@code ports.json} for the first six nodes of the pool "std" into the directory of a new store. */
    static PortBlock reserveFor(String store, Path data) {
        try {
            PortBlock block = new PortBlock(markFreeBlock());
            Map<String, Object> nodes = new TreeMap<>();
            for (int node = 0; node < NODES; node++) {
                int port = block.mark.getLocalPort() + 1 + node * PORTS_PER_NODE;
                nodes.put(
                        store + "-std-" + node,
                        Map.of("http", port, "internode", port + 1, "admin", port + 2, "link", port + 3));
            }
            new ObjectMapper()
                    .writeValue(
                            Files.createDirectories(data).resolve("ports.json").toFile(),
                            Map.of("clusterId", UUID.randomUUID().toString(), "nodes", nodes));
            return block;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ServerSocket markFreeBlock() throws IOException {
        for (int first = FIRST; ; first += SIZE) {
            try {
                return new ServerSocket(first, 1, InetAddress.getLoopbackAddress());
            } catch (BindException e) {
                if (first + 2 * SIZE > END) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void close() {
        try {
            mark.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
