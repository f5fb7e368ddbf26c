package dev.stator.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

final class TestPortsTest {
    @Test
    void portsDifferAndLieBelowThoseOfConnectionsAndLocalNodes() {
        assertThat(TestPorts.free(500)).hasSize(500).doesNotHaveDuplicates().allMatch(port -> port < 18_000);
    }

    @Test
    void portWithAListenerIsNotFree() throws IOException {
        try (ServerSocket listener = new ServerSocket(TestPorts.free(), 1, InetAddress.getLoopbackAddress())) {
            assertThat(TestPorts.isFree(listener.getLocalPort())).isFalse();
        }
    }
}
