package dev.stator.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.testkit.TestProfile;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Answers that are sent in chunks are complete, and arrive in the order of their requests. */
class LongAnswerTest {
    private static final int LONG = TestProfile.size(1 << 19, 3 << 20);
    private static final long UNREAD_MILLIS = 2_000;

    @AutoClose
    private TestServers servers;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        servers = TestServers.open(directory, new HttpServer.Limits(64 << 20, 64 << 20, 600_000));
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void longValueArrivesIntact(HttpClient.Version version) throws Exception {
        String value = text(LONG, 1);
        servers.gateway().reads(ScriptedGateway.holding(value, "text/plain"));

        for (int i = 0; i < 3; i++) {
            HttpResponse<String> answer = servers.client(version)
                    .send(servers.request("/v1/keys/a").build(), HttpResponse.BodyHandlers.ofString());

            assertThat(answer.version()).isEqualTo(version);
            assertThat(answer.headers().firstValueAsLong("content-length")).hasValue(LONG);
            assertThat(answer.body().equals(value)).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void longVersionsArriveIntact(HttpClient.Version version) throws Exception {
        String one = text(LONG, 1);
        String other = text(LONG, 2);
        servers.gateway().reads(ScriptedGateway.siblings(one, other));

        HttpResponse<byte[]> answer = servers.client(version)
                .send(servers.request("/v1/keys/a").build(), HttpResponse.BodyHandlers.ofByteArray());

        JsonNode siblings = new ObjectMapper().readTree(answer.body()).get("siblings");
        assertThat(siblings).hasSize(2);
        assertThat(siblings).allSatisfy(entry -> {
            String value = new String(entry.get("value").binaryValue(), StandardCharsets.US_ASCII);
            assertThat(value.equals(one) || value.equals(other)).isTrue();
        });
    }

    @Test
    void answersHaveTheOrderOfTheirRequests() throws Exception {
        servers.gateway().reads(ScriptedGateway.holding(text(LONG, 1), "text/plain"));
        try (RawConnection connection = servers.connect()) {
            connection.send(get("a") + get("b") + get("none?version=1") + get("c"));

            assertThat(connection.read().body()).hasSize(LONG);
            assertThat(connection.read().body()).hasSize(LONG);
            assertThat(connection.read().status()).isNotEqualTo(200);
            assertThat(connection.read().body()).hasSize(LONG);
        }
    }

    @Test
    void lastAnswerIsCompleteBeforeTheConnectionCloses() throws Exception {
        servers.gateway().reads(ScriptedGateway.holding(text(LONG, 1), "text/plain"));
        try (RawConnection connection = servers.connect()) {
            connection.send("GET /v1/keys/a HTTP/1.1\r\nHost: cart\r\nConnection: close\r\n\r\n");

            assertThat(connection.read().body()).hasSize(LONG);
            assertThat(connection.isClosedByPeer()).isTrue();
        }
    }

    @Test
    @Tag("ci")
    void slowReaderKeepsItsConnection(@TempDir Path directory) throws Exception {
        servers.close();
        servers = TestServers.open(directory, new HttpServer.Limits(64 << 20, 64 << 20, UNREAD_MILLIS));
        int huge = 32 << 20; // more than the buffers of both machines
        servers.gateway().reads(ScriptedGateway.holding("x".repeat(huge), "text/plain"));
        try (RawConnection connection = servers.connect()) {
            connection.send(get("a"));
            long begin = System.nanoTime();

            assertThat(connection.readSlowly(80)).isEqualTo(huge);
            assertThat(System.nanoTime() - begin).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(UNREAD_MILLIS));
        }
    }

    private static String get(String key) {
        return "GET /v1/keys/" + key + " HTTP/1.1\r\nHost: cart\r\n\r\n";
    }

    private static String text(int length, int first) {
        StringBuilder text = new StringBuilder(length);
        for (int i = first; text.length() < length; i += 7) {
            text.append(i).append(' ');
        }
        return text.substring(0, length);
    }
}
