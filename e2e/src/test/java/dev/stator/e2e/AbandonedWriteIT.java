package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.e2e.large.Authority;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A write that its client has given up undoes no later one. {@link ModesIT} shows the same for LastWriteWins. */
@Tag("ci")
@Phases
class AbandonedWriteIT {
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.up(directory, AbandonedWrites.FOUR);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(2)
    void writeThatWasGivenUpUndoesNoLaterOne() throws Exception {
        AbandonedWrites.assertUndoNoLaterWrite(cluster);
    }

    /** As Python's httpx does after a timeout. */
    @Test
    @Order(1)
    @EnabledOnOs(OS.LINUX)
    void http2ClientThatOnlyStopsReadingHasGivenUpToo() throws Exception {
        try (StatorClient other = cluster.patientClientOf(cluster.node(1));
                Socket silent = http2(cluster, cluster.node(0))) {
            Key key = Key.of("a");
            cluster.signal(0, "STOP");
            try {
                silent.getOutputStream().write(deleteFrame("/v1/keys/a"));
                Thread.sleep(200);
                Eventually.of("the later put", () -> other.blocking().put(key, key.bytes()), WriteResult.Written.class);
            } finally {
                cluster.signal(0, "CONT");
            }

            Eventually.await("the dropped delete").until(() -> cluster.metric(0, "stator_write_abandoned_total") > 0);
            assertThat(ChaosUser.bytesIn(other.blocking().get(key))).containsOnly(key.bytes());
        }
    }

    /** Sends the preface and empty settings, and waits until the node has begun HTTP/2. */
    private static Socket http2(Cluster cluster, Cluster.Node node) throws Exception {
        URI url = URI.create(node.url());
        SSLSocket socket = (SSLSocket)
                Authority.trusting(cluster.ca()).getSocketFactory().createSocket(url.getHost(), url.getPort());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.setSoTimeout(1_000 * Eventually.GUARD_SECONDS);
        socket.getOutputStream()
                .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().read()).isNotNegative();
        return socket;
    }

    /** A HEADERS frame that ends stream 1. Its fields are :method, :scheme, :path and :authority (RFC 7541). */
    private static byte[] deleteFrame(String path) {
        String fields = "\2\6DELETE\207\4" + (char) path.length() + path + "\1\4cart";
        return ("\0\0" + (char) fields.length() + "\1\5\0\0\0\1" + fields).getBytes(StandardCharsets.ISO_8859_1);
    }
}
