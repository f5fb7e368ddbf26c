package dev.stator.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.ring.Key;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class CredentialsTest {
    private static final Key KEY = Key.of("cart");

    @AutoClose
    private final Opened opened = new Opened();

    private final FakeNode gateway = opened.add(FakeNode.answering(FakeNode.status(204)));
    private final ClientConfig config = ClientConfig.of(List.of(gateway.address()), FakeNode.caPem());

    CredentialsTest() throws Exception {}

    private WriteResult put(ClientConfig config) throws InterruptedException {
        return opened.client(config).blocking().put(KEY, new byte[1]);
    }

    @Test
    void headersGoToTheEndpointsOnly() throws Exception {
        ClientConfig withLogin = config.withBearerToken(() -> "secret\n").withHeader("X-Tenant", () -> "shop");

        put(withLogin.withTimeout(Duration.ofSeconds(9)));

        assertThat(gateway.asked().get(0).headers())
                .containsEntry("authorization", "Bearer secret")
                .containsEntry("x-tenant", "shop");
        assertThat(withLogin.isRingAware()).isFalse();
        assertThat(withLogin.withClientCertificate("chain", "secret").toString())
                .doesNotContain("secret");
    }

    @Test
    void tokenThatHasChangedMeanwhileIsTriedOnce() throws Exception {
        AtomicInteger tokens = new AtomicInteger();
        gateway.answersFromNowOn(FakeNode.status(401));

        put(config.withBearerToken(() -> "t" + tokens.incrementAndGet()));

        assertThat(gateway.asked())
                .extracting(asked -> asked.headers().get("authorization"))
                .containsExactly("Bearer t1", "Bearer t2");
    }

    @ParameterizedTest
    @CsvSource({"401, 401 Unauthorized", "403, 403 Forbidden"})
    void denialIsReportedWithoutTheToken(int status, String reason) throws Exception {
        gateway.answersFromNowOn(FakeNode.problem(status, "{\"detail\":\"secret has expired\"}"));

        WriteResult result = put(config.withBearerToken(() -> "secret"));

        assertThat(result).isInstanceOfSatisfying(WriteResult.Refused.class, refused -> {
            assertThat(refused.status()).isEqualTo(status);
            assertThat(refused.reason()).startsWith(reason).doesNotContain("secret");
        });
        assertThat(gateway.asked()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403})
    void denialAfterALostAttemptLeavesTheWriteUnknown(int status) throws Exception {
        gateway.answersFromNowOn((exchange, asked) -> {
            gateway.answersFromNowOn(FakeNode.problem(status, "{\"outcome\":\"not-applied\"}"));
            exchange.close();
        });

        assertThat(put(config.withBearerToken(() -> "secret"))).isInstanceOf(WriteResult.Unknown.class);
    }

    @Test
    void pageOfAGatewayIsReportedByItsTitle() throws Exception {
        gateway.answersFromNowOn((exchange, asked) ->
                FakeNode.send(exchange, 400, "text/html", "<html><head><title>No certificate</title></head></html>"));

        assertThat(put(config.withoutRing())).isEqualTo(new WriteResult.Refused(400, "status 400: No certificate"));
    }

    @Test
    void requestWithoutAValidHeaderIsNotSent() throws Exception {
        WriteResult failing = put(config.withBearerToken(() -> {
            throw new IllegalStateException("the login has ended");
        }));
        WriteResult twoLines = put(config.withBearerToken(() -> "secret\r\nstator-ttl: 1s"));

        assertThat(failing)
                .isEqualTo(new WriteResult.NotApplied(0, "the header authorization has no value: the login has ended"));
        assertThat(twoLines)
                .isInstanceOf(WriteResult.NotApplied.class)
                .asString()
                .doesNotContain("secret");
        assertThat(gateway.asked()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Authorization: secret", "", "Host", "Content-Length", "Stator-Ttl"})
    void nameThatIsNoHeaderOfAGatewayIsRefused(String name) {
        assertThatThrownBy(() -> config.withHeader(name, () -> "1"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("secret");
    }

    @Test
    void unreadableCertificateOrKeyIsNamed() {
        assertThatThrownBy(() -> put(config.withClientCertificate("text", "secret")))
                .hasMessage("the client certificate is not a PEM certificate");
        assertThatThrownBy(() -> put(config.withClientCertificate(FakeNode.caPem(), "-----BEGIN ENCRYPTED")))
                .hasMessageContaining("has a password");
        assertThatThrownBy(() -> put(config.withClientCertificate(FakeNode.caPem(), "secret")))
                .hasMessageContaining("PKCS#8")
                .hasMessageNotContaining("secret");
    }
}
