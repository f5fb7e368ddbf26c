package dev.stator.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.http.admin.PrometheusTelemetry;
import dev.stator.node.http.connection.Http2Ending;
import dev.stator.node.message.WriteOutcome;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.prometheus.client.CollectorRegistry;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Streams of HTTP/2 frame by frame. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StreamTest {
    @AutoClose
    private final TestServers servers;

    StreamTest(@TempDir Path directory) throws Exception {
        servers = TestServers.open(directory);
    }

    @Test
    void stoppingNodeServesSentRequestsAndNamesTheLastStream(@TempDir Path directory) throws Exception {
        TestServers leaving = TestServers.open(directory);
        try (RawHttp2 client = leaving.connectHttp2()) {
            client.get(1, "/v1/store");
            client.read(1);
            leaving.gateway().hold();

            leaving.server().leave();

            assertThat(lastStream(client.readControl(RawHttp2.GOAWAY))).isEqualTo(Integer.MAX_VALUE);
            RawHttp2.Frame ping = client.readControl(RawHttp2.PING);
            client.get(3, "/v1/keys/a"); // the client sends this before it has read the GOAWAY
            client.answerPing(ping);
            assertThat(lastStream(client.readControl(RawHttp2.GOAWAY))).isEqualTo(3);
            leaving.gateway().release();
            assertThat(client.read(3).type()).isEqualTo(RawHttp2.HEADERS);
            client.awaitEnd();
        } finally {
            leaving.close();
        }
    }

    private static int lastStream(RawHttp2.Frame goAway) {
        return ByteBuffer.wrap(goAway.payload()).getInt();
    }

    @Test
    void refusalForOverloadDelaysNoOtherStream() throws Exception {
        servers.gateway().writes(new WriteOutcome.Rejected(WriteOutcome.Why.OVERLOADED, 0, 2));
        try (RawHttp2 client = servers.connectHttp2()) {
            client.delete(1, "/v1/keys/a");
            for (int stream = 3; stream < 40; stream += 2) {
                client.get(stream, "/v1/store");
            }

            List<Integer> order = client.answered(20);

            assertThat(order).hasSize(20).endsWith(1);
        }
    }

    @Test
    void clientMayCancelManyRequests() throws Exception {
        try (RawHttp2 client = servers.connectHttp2()) {
            int stream = 1;
            for (int i = 0; i < 1_000; i++, stream += 2) {
                client.get(stream, "/v1/store");
                client.cancel(stream);
            }
            client.get(stream, "/v1/store");

            assertThat(client.read(stream).type()).isEqualTo(RawHttp2.HEADERS);
        }
    }

    @Test
    void connectionWithTooManyCancelledRequestsIsClosedAndCounted() {
        CollectorRegistry registry = new CollectorRegistry();
        EmbeddedChannel channel = new EmbeddedChannel(new Http2Ending(new PrometheusTelemetry(registry)));

        channel.pipeline().fireExceptionCaught(new Http2Exception(Http2Error.ENHANCE_YOUR_CALM, "too many"));
        channel.runPendingTasks();

        assertThat(registry.getSampleValue("stator_http2_flood_total")).isEqualTo(1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void connectionErrorIsNamedInTheGoAway() throws Exception {
        try (RawHttp2 client = servers.connectHttp2()) {
            client.send(RawHttp2.PING, 0, 0, new byte[3]);

            assertThat(ByteBuffer.wrap(client.readControl(RawHttp2.GOAWAY).payload())
                            .getInt(4))
                    .isEqualTo(Http2Error.FRAME_SIZE_ERROR.code());
        }
    }

    @Test
    void streamErrorIsNamedInTheReset() throws Exception {
        try (RawHttp2 client = servers.connectHttp2()) {
            client.sendHead("PUT", "/v1/keys/a", "content-length", "1");
            client.send(RawHttp2.DATA, 0, 1, new byte[2]);

            RawHttp2.Frame reset = client.read();

            assertThat(reset.type()).isEqualTo(RawHttp2.RST_STREAM);
            assertThat(ByteBuffer.wrap(reset.payload()).getInt()).isEqualTo(Http2Error.PROTOCOL_ERROR.code());
        }
    }

    /** If the reset comes first, curl reports "Empty reply from server". */
    @ParameterizedTest
    @CsvSource({"/v1/keys/a, 100000, value-too-large", "/v1/nothing, 4, unknown-path", "/v1/keys/%zz, 4, bad-request"})
    void refusalPrecedesTheResetOfItsStream(String path, String length, String problem) throws Exception {
        try (RawHttp2 connection = servers.connectHttp2()) {
            connection.sendHead("PUT", path, "expect", "100-continue", "content-length", length);

            assertThat(connection.read().type()).isEqualTo(RawHttp2.HEADERS);
            RawHttp2.Frame body = connection.read();
            assertThat(body.type()).isEqualTo(RawHttp2.DATA);
            assertThat(body.text()).contains(problem).contains("\"outcome\":\"not-applied\"");
            assertThat(body.isLast()).isTrue();
            RawHttp2.Frame reset = connection.read();
            assertThat(reset.type()).isEqualTo(RawHttp2.RST_STREAM);
            assertThat(reset.payload()).as("NO_ERROR (RFC 9113 §8.1)").containsOnly(0);
        }
    }
}
