package dev.stator.node.http;

import static dev.stator.node.http.ScriptedGateway.holding;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Requester;
import dev.stator.node.version.Actor;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.VersionType;
import dev.stator.node.version.WriteIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An error while one client is answered affects only that client. The kernel, which passes the outcome, does not notice
 * it.
 */
class ClientGoneTest {
    private static final int LONG = 200_000;

    @AutoClose
    private TestServers servers;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        servers = TestServers.open(directory);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, LONG})
    void answerToADisconnectedClientIsDropped(int length) throws Exception {
        servers.gateway().reads(holding("x".repeat(length), "text/plain"));
        servers.gateway().hold();
        try (RawConnection leaving = servers.connect()) {
            leaving.send(get("a") + get("b"));
            servers.gateway().awaitHeld();
        }
        awaitNoConnection();

        assertThatCode(this::releaseOnLoop).doesNotThrowAnyException();
        assertThat(servers.gateway().gets()).as("the second get is dropped").hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, LONG})
    void answerToACancelledStreamIsDropped(int length) throws Exception {
        servers.gateway().reads(holding("x".repeat(length), "text/plain"));
        servers.gateway().hold();
        try (RawHttp2 client = servers.connectHttp2()) {
            client.get(1, "/v1/keys/a");
            servers.gateway().awaitHeld();
            client.cancel(1);
            client.get(3, "/v1/store");
            client.read(3);

            assertThatCode(this::releaseOnLoop).doesNotThrowAnyException();

            client.get(5, "/v1/store");
            assertThat(client.read(5).type()).as("other streams stay open").isEqualTo(RawHttp2.HEADERS);
        }
    }

    @Test
    void clientThatDisconnectsDuringItsAnswerAffectsNoOther() throws Exception {
        servers.gateway().reads(holding("x".repeat(8 << 20), "text/plain"));
        try (RawConnection leaving = servers.connect()) {
            leaving.send(get("a"));
            assertThat(leaving.readStatusLine()).contains("200");
        }
        awaitNoConnection();

        try (RawConnection other = servers.connect()) {
            assertThat(other.send(get("b")).read().status()).isEqualTo(200);
        }
    }

    @Test
    void exceptionWhileAnAnswerIsCreatedAffectsOnlyItsRequest() throws Exception {
        WriteIdentity write = new WriteIdentity(7);
        Sibling withoutBytes = new Sibling(Sibling.Kind.VALUE, write, 1, VersionType.ofValue("text/plain"), 0, 4, null);
        KeyState state = KeyState.EMPTY
                .put(CausalContext.EMPTY, withoutBytes, new Actor(1, 1))
                .state();
        servers.gateway().reads(state);
        servers.gateway().hold();
        try (RawConnection client = servers.connect()) {
            client.send(get("a"));
            servers.gateway().awaitHeld();

            assertThatCode(this::releaseOnLoop).doesNotThrowAnyException();

            RawConnection.Response failed = client.read();
            assertThat(failed.status()).isEqualTo(500);
            assertThat(failed.body()).contains("problems/internal-error");
            assertThat(client.send("GET /v1/store HTTP/1.1\r\nHost: cart\r\n\r\n")
                            .read()
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void outcomeOfAWriteIsDroppedAfterItsClientHasDisconnected() throws Exception {
        servers.gateway().writes(new WriteOutcome.Rejected(WriteOutcome.Why.OVERLOADED, 0, 2));
        servers.gateway().hold();
        try (RawConnection leaving = servers.connect()) {
            leaving.send("PUT /v1/keys/a HTTP/1.1\r\nHost: cart\r\nContent-Length: 1\r\n\r\nx");
            servers.gateway().awaitHeld();
        }
        awaitNoConnection();

        assertThatCode(this::releaseOnLoop).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40_000})
    void clientThatDisconnectedDuringAPauseIsNeverTakenAsWaiting(int length) throws Exception {
        servers.gateway().hold();
        RawConnection leaving = servers.connect();
        leaving.send("GET /v1/store HTTP/1.1\r\nHost: cart\r\n\r\n").read();

        pauseLoopAfter(() -> leaving.send("PUT /v1/keys/a HTTP/1.1\r\nHost: cart\r\nContent-Length: " + length
                        + "\r\n\r\n" + "x".repeat(length))
                .close());

        assertThat(checkedClientOfWrite(0)).isEmpty();
        assertThat(servers.gateway().writes().get(0).unseenMillis().orElse(Long.MAX_VALUE))
                .isGreaterThan(ClientWrite.UNSEEN_MILLIS_MAX);
    }

    @Test
    void resetGivesUpOnlyTheWriteOfItsStream() throws Exception {
        servers.gateway().hold();
        try (RawHttp2 client = servers.connectHttp2()) {
            pauseLoopAfter(() -> {
                client.delete(1, "/v1/keys/a");
                client.delete(3, "/v1/keys/b");
                client.cancel(1);
                client.get(5, "/v1/store");
            });
            client.read(5);

            assertThat(checkedClientOfWrite(0)).isEmpty();
            pauseLoopAfter(() -> {}); // so that the check needs a PING, however quick the machine is
            Future<OptionalLong> other = check(1);
            client.answerPing(client.readControl(RawHttp2.PING));
            assertThat(other.get(60, TimeUnit.SECONDS)).isPresent();
        }
    }

    @Test
    void http2ClientOfAWaitingWriteMustAnswerAPing() throws Exception {
        servers.gateway().hold();
        try (RawHttp2 client = servers.connectHttp2()) {
            client.delete(1, "/v1/keys/a");
            servers.gateway().awaitHeld();
            pauseLoopAfter(() -> {});

            Future<OptionalLong> answered = check(0);
            client.answerPing(client.readControl(RawHttp2.PING));
            assertThat(answered.get(60, TimeUnit.SECONDS)).isPresent();
            pauseLoopAfter(() -> {});

            assertThat(checkedClientOfWrite(0)).isEmpty();
        }
    }

    private interface Sending {
        void send() throws IOException;
    }

    /** The client acts while the server's loop stands still, for longer than a write may go on unchecked. */
    private void pauseLoopAfter(Sending client) throws Exception {
        servers.onLoop(() -> {
            client.send();
            TimeUnit.MILLISECONDS.sleep(2 * ClientWrite.UNSEEN_MILLIS_MAX);
            return true;
        });
    }

    private OptionalLong checkedClientOfWrite(int index) throws Exception {
        servers.gateway().awaitHeld();
        return check(index).get(60, TimeUnit.SECONDS);
    }

    private Future<OptionalLong> check(int index) {
        Requester client = servers.gateway().writes().get(index).client();
        CompletableFuture<OptionalLong> unseen = new CompletableFuture<>();
        client.check(() -> unseen.complete(client.unseenMillis()));
        return unseen;
    }

    private void releaseOnLoop() throws Exception {
        Callable<Boolean> release = () -> {
            servers.gateway().release();
            return true;
        };
        servers.onLoop(release);
    }

    private void awaitNoConnection() throws InterruptedException {
        while (servers.connections() > 0) {
            servers.settle();
        }
        servers.settle();
    }

    private static String get(String key) {
        return "GET /v1/keys/" + key + " HTTP/1.1\r\nHost: cart\r\n\r\n";
    }
}
