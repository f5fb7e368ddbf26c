package dev.stator.e2e.soak;

import dev.stator.client.BlockingClient;
import dev.stator.client.Context;
import dev.stator.client.ReadResult;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Sends requests to one store, times them, and reports those that fail. Any thread may call it.
 *
 * @param mustServe tells from the time at which a request was sent whether its failure is a finding
 */
record StoreClient(Region region, BlockingClient store, Traffic traffic, Findings findings, LongPredicate mustServe) {
    interface Request<T> {
        T send(BlockingClient store) throws InterruptedException;
    }

    record Answered<T>(T result, long sentMillis, long millis) {}

    /** The result of a get that has not failed. */
    record Got(List<Version> versions, Context context) {}

    /** Returns empty if the get has failed. */
    Optional<Answered<Got>> get(Key key) throws InterruptedException {
        Answered<ReadResult> answered = timed(client -> client.get(key));
        Got got;
        switch (answered.result()) {
            case ReadResult.Found found -> {
                Optional<Instant> expires =
                        found.expires().map(date -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from));
                got = new Got(List.of(new Version(found.value(), expires)), found.context());
            }
            case ReadResult.Siblings siblings ->
                got = new Got(
                        siblings.versions().stream()
                                .map(sibling -> new Version(sibling.value(), sibling.expires()))
                                .toList(),
                        siblings.context());
            case ReadResult.NotFound notFound -> got = new Got(List.of(), notFound.context());
            default -> {
                failed("get", key, answered);
                return Optional.empty();
            }
        }
        return Optional.of(new Answered<>(got, answered.sentMillis(), answered.millis()));
    }

    Answered<WriteResult> write(String name, Key key, Request<WriteResult> request) throws InterruptedException {
        Answered<WriteResult> answered = timed(request);
        if (!(answered.result() instanceof WriteResult.Written)) {
            failed(name, key, answered);
        }
        return answered;
    }

    <T> Answered<T> timed(Request<T> request) throws InterruptedException {
        long sentMillis = System.currentTimeMillis();
        long sentNanos = System.nanoTime();
        T result = request.send(store);
        traffic.answered(System.nanoTime() - sentNanos);
        return new Answered<>(result, sentMillis, System.currentTimeMillis());
    }

    void failed(String name, Key key, Answered<?> answered) {
        traffic.failed();
        if (mustServe.test(answered.sentMillis())) {
            findings.add(
                    Finding.FAILED_REQUEST,
                    region == Region.MAIN ? "requests" : "requests to the linked store",
                    name + " of " + key + " after " + (answered.millis() - answered.sentMillis()) + " ms: "
                            + answered.result());
        }
    }

    Reading reading(String source, Answered<?> answered, long recoveredMillis) {
        return Reading.between(source, region, answered.sentMillis(), answered.millis(), recoveredMillis);
    }
}
