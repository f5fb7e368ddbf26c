package dev.stator.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RingFetchTest {
    private static final String RING = """
            {"epoch": 3, "owners": [["a", "b"]], "members": [
              {"name": "a", "address": "https://a:8443", "state": "ACTIVE", "slow": true},
              {"name": "b", "address": "https://b:8443", "state": "ACTIVE"}]}""";

    private final RingFetch fetch = new RingFetch();

    @Test
    void unchangedRingKeepsItsOwnersAndTakesTheSlowMembersOfTheAnswer() {
        RingView first = answer(200, RING, "etag", "W/\"3\"").orElseThrow();

        assertThat(fetch.query().headers()).containsSequence("if-none-match", "W/\"3\"");
        RingView second = answer(304, "", "etag", "W/\"3\"", "stator-slow", "https://b:8443")
                .orElseThrow();

        assertThat(second.owners()).isEqualTo(first.owners());
        assertThat(second.slow()).containsExactly(Address.parse("https://b:8443"));
        assertThat(answer(304, "", "etag", "W/\"3\"").orElseThrow().slow()).isEmpty();
    }

    @Test
    void nodeOfAnOlderReleaseIsAskedWithoutAnEntityTag() {
        answer(200, RING, "etag", "W/\"3\"");

        assertThat(answer(400, "{}", "stator-time", "1")).isEmpty();
        assertThat(fetch.query().headers()).doesNotContain("if-none-match");
        assertThat(answer(200, RING)).isPresent();
        assertThat(fetch.query().headers()).doesNotContain("if-none-match");
    }

    private Optional<RingView> answer(int status, String body, String... headers) {
        DefaultHttpHeaders all = new DefaultHttpHeaders();
        for (int i = 0; i < headers.length; i += 2) {
            all.add(headers[i], headers[i + 1]);
        }
        Answer answer =
                NodeAnswers.checked(fetch.query(), new Answer(status, all, body.getBytes(StandardCharsets.UTF_8)));
        assertThat(answer.flaw()).isEmpty();
        return fetch.ringIn(new Verdict.Take(answer, 1));
    }
}
