package dev.stator.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.ring.Key;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@ParameterizedClass
@ValueSource(booleans = {false, true})
class UpdateTest {
    private static final Key KEY = Key.of("cart");

    @Parameter
    boolean isBlocking;

    @AutoClose
    private final Opened opened = new Opened();

    private final FakeNode node = opened.add(FakeNode.answering(FakeNode.status(404)));
    private final StatorClient client = opened.client(
            ClientConfig.of(List.of(node.address()), FakeNode.caPem()).withoutRing());

    UpdateTest() throws Exception {}

    @Test
    void siblingsAreMergedChangedAndReplaced() throws Exception {
        String versions = """
                {"siblings":[{"contentType":"text/csv","value":"bWlsaw=="},
                             {"contentType":"text/csv","value":"YmVlcg=="}]}""";
        answers((exchange, asked) -> FakeNode.send(exchange, 300, "application/json", versions), FakeNode.status(204));

        assertThat(update(UpdateTest::withTea)).isInstanceOf(WriteResult.Written.class);

        assertThat(node.asked().get(1).body()).isEqualTo("milk+beer+tea");
        assertThat(node.asked().get(1).headers())
                .containsEntry("stator-context", "seen")
                .containsEntry("content-type", "text/csv");
    }

    @Test
    void firstValueReplacesNoConcurrentOne() throws Exception {
        answers(FakeNode.status(404), FakeNode.status(204));

        update(UpdateTest::withTea);

        assertThat(node.asked().get(1).body()).isEqualTo("tea");
        assertThat(node.asked().get(1).headers()).containsEntry("stator-context", "seen");
    }

    @Test
    void keyWithTooManyVersionsIsReadAgain() throws Exception {
        AtomicInteger puts = new AtomicInteger();
        answers(
                FakeNode.value("milk"),
                (exchange, asked) ->
                        FakeNode.status(puts.incrementAndGet() == 1 ? 428 : 204).answer(exchange, asked));

        assertThat(update(UpdateTest::withTea)).isInstanceOf(WriteResult.Written.class);
        assertThat(node.asked()).extracting(FakeNode.Asked::method).containsExactly("GET", "PUT", "GET", "PUT");
    }

    @Test
    void changeIsNotRepeatedAfterAPutThatMayBeApplied() throws Exception {
        AtomicInteger puts = new AtomicInteger();
        answers(
                FakeNode.value("milk"),
                (exchange, asked) -> (puts.incrementAndGet() == 1
                                ? FakeNode.breaksOff()
                                : FakeNode.problem(428, "{\"outcome\":\"not-applied\"}"))
                        .answer(exchange, asked));

        assertThat(update(UpdateTest::withTea)).isInstanceOf(WriteResult.Unknown.class);
        assertThat(node.asked()).extracting(FakeNode.Asked::method).containsExactly("GET", "PUT", "PUT");
    }

    @Test
    void nothingIsWrittenAfterAFailedReadOrChange() throws Exception {
        answers(FakeNode.status(507), FakeNode.status(204));
        assertThat(update(UpdateTest::withTea)).isInstanceOf(WriteResult.NotApplied.class);

        answers(FakeNode.value("milk"), FakeNode.status(204));
        assertThatThrownBy(() -> update(value -> {
                    throw new IllegalStateException("no such item");
                }))
                .hasMessageContaining("no such item");

        assertThat(node.asked()).extracting(FakeNode.Asked::method).containsOnly("GET");
    }

    private void answers(FakeNode.Script get, FakeNode.Script put) {
        node.answersFromNowOn((exchange, asked) -> (asked.method().equals("GET") ? get : put).answer(exchange, asked));
    }

    private WriteResult update(Function<Optional<byte[]>, byte[]> change) throws Exception {
        return isBlocking
                ? client.blocking().update(KEY, UpdateTest::joined, change)
                : client.update(KEY, UpdateTest::joined, change).get();
    }

    private static byte[] joined(List<byte[]> values) {
        return values.stream()
                .map(value -> new String(value, UTF_8))
                .collect(Collectors.joining("+"))
                .getBytes(UTF_8);
    }

    private static byte[] withTea(Optional<byte[]> value) {
        return (value.map(bytes -> new String(bytes, UTF_8) + "+").orElse("") + "tea").getBytes(UTF_8);
    }
}
