package dev.stator.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Finds loopback ports for tests that must know a port before a server binds it. A port that the system has chosen does
 * not suit them: once it is released, any connection may take it. These ports lie below that range, and below those of
 * local nodes. They are drawn at random, so that processes that test at the same time get different ones.
 */
public final class TestPorts {
    private static final int FIRST = 10_000;
    private static final int END = 18_000;

    private TestPorts() {}

    /** Returns a port without a listener. */
    public static int free() {
        return free(1).get(0);
    }

    /** Returns different ports without a listener. */
    public static List<Integer> free(int count) {
        List<Integer> ports = new SplittableRandom()
                .ints(END - FIRST, FIRST, END)
                .distinct()
                .filter(TestPorts::isFree)
                .limit(count)
                .boxed()
                .toList();
        if (ports.size() < count) {
            throw new IllegalStateException("too few free ports between " + FIRST + " and " + END);
        }
        return ports;
    }

    static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return probe.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
