package dev.stator.client;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.netty.handler.codec.http.HttpMethod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks for the ring with the ETag of the last one, so that an unchanged one is not sent. On the client's loop. */
@ForReleasesWithout(Addition.RING_TAGS)
final class RingFetch {
    private static final String PATH = "/v1/ring?owners=true";

    private record Tagged(RingView ring, String entityTag) {}

    private Optional<Tagged> last = Optional.empty();

    Query query() {
        return last.map(Tagged::entityTag)
                .map(tag -> List.of("accept", "application/json", "if-none-match", tag))
                .map(headers -> new Query(Optional.empty(), HttpMethod.GET, PATH, headers, Query.NO_BODY))
                .orElseGet(() -> Query.get(PATH));
    }

    /** Returns the ring, or empty if the answer is none. Without a ring, keys go to any node, which serves them too. */
    Optional<RingView> ringIn(Verdict verdict) {
        if (!(verdict instanceof Verdict.Take take)) {
            return Optional.empty();
        }
        Answer answer = take.answer();
        try {
            if (answer.status() == 304) {
                return last.map(known -> known.ring()
                        .withSlow(Stream.of(answer.header("stator-slow").split(",", -1))
                                .filter(address -> !address.isBlank())
                                .map(Address::parse)
                                .collect(Collectors.toSet())));
            }
            last = Optional.empty(); // nodes of older releases refuse an ETag with 400
            Optional<RingView> ring =
                    Optional.of(answer).filter(page -> page.status() == 200).map(page -> RingView.parse(page.text()));
            last = ring.filter(_ -> answer.has("etag")).map(known -> new Tagged(known, answer.header("etag")));
            return ring;
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
