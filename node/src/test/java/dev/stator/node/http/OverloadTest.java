package dev.stator.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.WriteOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients that send too many requests, or do not read their answers, are refused or disconnected. Other clients are not
 * affected (FAILURES 40, 82, 83).
 */
class OverloadTest {
    private static final String HOST = "Host: cart\r\n";
    private static final int HUGE = 48 << 20; // more than the buffers of both machines
    private static final long UNREAD_MILLIS = 700;

    @AutoClose
    private TestServers servers;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        servers = TestServers.open(directory, new HttpServer.Limits(16 << 20, 1 << 20, 600_000));
    }

    @Test
    void writeRefusedForOverloadWasNotAppliedAndHasARetryTime() throws Exception {
        servers.gateway().writes(new WriteOutcome.Rejected(WriteOutcome.Why.OVERLOADED, 0, 2));
        try (RawConnection connection = servers.connect()) {
            RawConnection.Response shed = connection.send(put("a")).read();

            assertThat(shed.status()).isEqualTo(503);
            assertThat(shed.header("retry-after")).isEqualTo("1");
            assertThat(shed.body()).contains("\"outcome\":\"not-applied\"");
        }
    }

    @Test
    void connectionPausesAfterARefusalForOverload() throws Exception {
        servers.gateway().writes(new WriteOutcome.Rejected(WriteOutcome.Why.OVERLOADED, 0, 2));
        try (RawConnection connection = servers.connect()) {
            long begin = System.nanoTime();
            for (int i = 0; i < 5; i++) {
                assertThat(connection.send(put("a")).read().status()).isEqualTo(503);
            }

            assertThat(System.nanoTime() - begin).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(4 * 100));
        }
    }

    @Test
    void timeoutIncludesTheWaitForEarlierRequests() throws Exception {
        servers.gateway().hold();
        try (RawConnection connection = servers.connect()) {
            connection.send(
                    get("a") + "GET /v1/keys/b HTTP/1.1\r\n" + HOST + "Stator-Timeout: 20ms\r\n\r\n" + get("c"));
            servers.gateway().awaitHeld();
            long late = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(60);
            while (System.nanoTime() < late) {
                servers.settle();
            }
            servers.gateway().release();
            assertThat(connection.read().status()).isEqualTo(404);

            RawConnection.Response tooLate = connection.read();

            assertThat(tooLate.status()).isEqualTo(503);
            assertThat(tooLate.body()).contains("problems/late");
            servers.gateway().release();
            assertThat(connection.read().status()).isEqualTo(404);
            assertThat(servers.gateway().gets()).hasSize(2);
            assertThat(servers.gateway().gets().get(1).timeoutMillis()).isBetween(1, 4_990);
        }
    }

    @Test
    void unreadAnswerLeavesMemoryOnlyForSmallOnes() throws Exception {
        servers.gateway().reads(ScriptedGateway.holding("x".repeat(HUGE), "text/plain"));
        try (RawConnection still = servers.connect();
                RawConnection other = servers.connect()) {
            still.send(get("a"));
            awaitFirstGet();

            assertThat(other.send(get("a")).read().status()).isEqualTo(503);
            servers.gateway().reads(ScriptedGateway.holding("small", "text/plain"));
            assertThat(other.send(get("b")).read().body()).isEqualTo("small");
        }
    }

    @Test
    void clientThatStopsReadingLosesItsConnection(@TempDir Path directory) throws Exception {
        servers.close();
        servers = TestServers.open(directory, new HttpServer.Limits(16 << 20, 1 << 20, UNREAD_MILLIS));
        servers.gateway().reads(ScriptedGateway.holding("x".repeat(HUGE), "text/plain"));
        try (RawConnection still = servers.connect();
                RawConnection other = servers.connect()) {
            still.send(get("a"));
            awaitFirstGet();

            assertThat(isCutOff(still)).isTrue();
            servers.gateway().reads(ScriptedGateway.holding("y".repeat(100_000), "text/plain"));
            assertThat(other.send(get("c")).read().status())
                    .as("the memory of the large answer is free again")
                    .isEqualTo(200);
        }
    }

    private void awaitFirstGet() throws Exception {
        while (servers.gateway().gets().isEmpty()) {
            servers.settle();
        }
        servers.settle();
    }

    /**
     * Waits until the server has closed the connection, and reads nothing before. Then the answer in the buffers is
     * incomplete.
     */
    private boolean isCutOff(RawConnection still) throws Exception {
        while (servers.connections() > 1) {
            servers.settle();
        }
        try {
            return still.read().body().length() < HUGE;
        } catch (IOException e) {
            return true;
        }
    }

    private static String get(String key) {
        return "GET /v1/keys/" + key + " HTTP/1.1\r\n" + HOST + "\r\n";
    }

    private static String put(String key) {
        return "PUT /v1/keys/" + key + " HTTP/1.1\r\n" + HOST + "Content-Length: 1\r\n\r\nx";
    }
}
