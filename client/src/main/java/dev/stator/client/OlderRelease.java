package dev.stator.client;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;

/**
 * Gives a renewal the same answer at every node of a store that is being upgraded. A node that knows renewals answers
 * {@code 503 older-release}. An older one takes the request for a mistake of the user, which no client would retry. It
 * refuses a batch with a renewal as a whole, whose operations the {@link Batcher} then sends one by one. Pure.
 */
@ForReleasesWithout(Addition.RENEWALS)
final class OlderRelease {
    private static final byte[] PROBLEM = """
            {"type":"https://stator.dev/problems/older-release","outcome":"not-applied",
             "detail":"a node runs an older release, which cannot renew a TTL: retry when all nodes are upgraded"}
            """.getBytes(StandardCharsets.UTF_8);

    private OlderRelease() {}

    /** Returns the answer itself, unless an older node refuses a renewal with it. */
    static Answer translated(Query query, Answer answer) {
        boolean isUnknown = answer.status() == 405 || ProblemReader.saysUnknownHeader(answer, "stator-ttl-scope");
        if (!isUnknown || answer.isForeign() || !query.renews()) {
            return answer;
        }
        HttpHeaders headers = new DefaultHttpHeaders()
                .set("content-type", "application/problem+json")
                .set("retry-after", "10")
                .set("stator-time", answer.header("stator-time"));
        return new Answer(503, headers, PROBLEM);
    }
}
