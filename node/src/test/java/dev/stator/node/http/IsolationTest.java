package dev.stator.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Standing;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IsolationTest {
    private static final ClusterView WHOLE = ClusterView.of(TestServers.SELF, TestServers.ring());
    private static final ClusterView CUT_OFF = WHOLE.with(TestServers.PEER, Standing.GONE);

    private final AtomicLong nanos = new AtomicLong();

    @Test
    void nodeThatReachesAQuorumOrHasNoRingKeepsItsConnections() {
        assertThat(isolation(Optional.of(WHOLE), 2).closesConnection()).isFalse();
        assertThat(isolation(Optional.of(CUT_OFF), 1).closesConnection()).isFalse();
        assertThat(isolation(Optional.empty(), 2).closesConnection()).isFalse();
    }

    @Test
    void closesHaveARateLimit() {
        Isolation isolation = isolation(Optional.of(CUT_OFF), 2);

        assertThat(isolation.closesConnection()).isTrue();
        nanos.addAndGet(Isolation.BETWEEN_CLOSES_NANOS - 1);
        assertThat(isolation.closesConnection()).isFalse();
        nanos.incrementAndGet();
        assertThat(isolation.closesConnection()).isTrue();
    }

    @Test
    void nodeThatIsCutOffAnswersAndClosesTheConnection(@TempDir Path directory) throws Exception {
        TestServers servers = TestServers.open(directory);
        servers.sees(Optional.of(CUT_OFF));
        try (RawConnection connection = servers.connect()) {
            RawConnection.Response last = connection
                    .send("GET /v1/store HTTP/1.1\r\nHost: cart\r\n\r\n")
                    .read();

            assertThat(last.status()).isEqualTo(200);
            assertThat(last.header("connection")).isEqualTo("close");
            assertThat(connection.isClosedByPeer()).isTrue();
        } finally {
            servers.close();
        }
    }

    private Isolation isolation(Optional<ClusterView> view, int quorum) {
        return new Isolation(() -> view, quorum, nanos::get);
    }
}
