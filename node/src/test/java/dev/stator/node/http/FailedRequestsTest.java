package dev.stator.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.http.admin.PrometheusTelemetry;
import dev.stator.node.http.key.KeyResource;
import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Refused;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Requester;
import dev.stator.node.version.ContextToken;
import dev.stator.ring.Key;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.prometheus.client.CollectorRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which writes count as failed. Their share raises a critical alert, and the node warns of them. */
class FailedRequestsTest {
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry(new CollectorRegistry());

    static Stream<WriteOutcome> mistakesOfClients() {
        return Stream.of(
                new WriteOutcome.ConditionFailed(),
                new WriteOutcome.NothingToRenew(),
                new WriteOutcome.TooManySiblings(100, 1_000),
                new WriteOutcome.ContextOutdated(),
                new WriteOutcome.PlainValue(),
                new WriteOutcome.NoPatches(),
                new WriteOutcome.ObjectTooLarge(1_001, 9_000, 1 << 20));
    }

    static Stream<WriteOutcome> failuresOfTheStore() {
        return Stream.of(
                new WriteOutcome.Rejected(WriteOutcome.Why.TOO_FEW_STORES, 1, 2),
                new WriteOutcome.Rejected(WriteOutcome.Why.DISK_FULL, 1, 2),
                new WriteOutcome.Indeterminate(1, 2));
    }

    @ParameterizedTest
    @MethodSource("mistakesOfClients")
    void mistakeOfAClientIsNoFailedRequest(WriteOutcome outcome) throws Refused {
        assertThat(statusOfAWriteWith(outcome)).isBetween(400, 499);
        assertThat(telemetry.failedRequests()).isZero();
    }

    @ParameterizedTest
    @MethodSource("failuresOfTheStore")
    void failureOfTheStoreIsAFailedRequest(WriteOutcome outcome) throws Refused {
        assertThat(statusOfAWriteWith(outcome)).isBetween(500, 599);
        assertThat(telemetry.failedRequests()).isOne();
    }

    private int statusOfAWriteWith(WriteOutcome outcome) throws Refused {
        ScriptedGateway gateway = new ScriptedGateway();
        gateway.writes(outcome);
        KeyResource keys =
                new KeyResource(gateway, new ContextToken(TestServers.CLUSTER), telemetry, TestServers.MAX_VALUE_BYTES);
        HttpHeaders headers = new DefaultHttpHeaders();
        List<Answer> answers = new ArrayList<>();
        keys.write(
                keys.putOf(Key.of("cart"), headers, new byte[1]), headers, false, 1_000, Requester.LOCAL, answers::add);
        return answers.getFirst().status();
    }
}
