package dev.stator.e2e.soak;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.client.BlockingClient;
import dev.stator.client.Context;
import dev.stator.client.ReadResult;
import dev.stator.client.TouchResult;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends the requests of one operation on a claimed key, checks what they return, and adds writes to its history. */
final class Requests {
    private static final String SOURCE = "requests";
    private static final int TTL_SECONDS_MIN = 5;
    private static final int TTL_SECONDS_MAX = 90;

    /** A node that gets no answer for a second forwards a write again, and its client does not know. */
    private static final long FORWARDED_AGAIN_MILLIS = 1_000;

    private static final Pattern COPIES = Pattern.compile("owners=(\\d+); hinted=(\\d+); required=(\\d+)");

    private final BlockingClient store;
    private final Traffic traffic;
    private final Findings findings;
    private final KnownKey key;
    private final SplittableRandom random;
    private final long hintsDeliveredMillis;

    /** @param hintsDeliveredMillis the hints of all writes before this time are delivered */
    Requests(
            BlockingClient store,
            Traffic traffic,
            Findings findings,
            KnownKey key,
            SplittableRandom random,
            long hintsDeliveredMillis) {
        this.store = store;
        this.traffic = traffic;
        this.findings = findings;
        this.key = key;
        this.random = random;
        this.hintsDeliveredMillis = hintsDeliveredMillis;
    }

    void run(Operation operation) throws InterruptedException {
        switch (operation) {
            case GET -> get();
            case PUT -> put(WriteOptions.PLAIN);
            case PUT_WITH_TTL -> put(WriteOptions.PLAIN.withTtl(ttl()));
            case PUT_FOR_A_DAY -> put(WriteOptions.PLAIN.withTtl(Duration.ofDays(1)));
            case PATCH -> patch();
            case TOUCH -> touch();
            case DELETE -> delete(WriteOptions.PLAIN);
            case UPDATE, DELETE_SEEN -> {
                Optional<WriteOptions> seen = get().map(WriteOptions.PLAIN::withContext);
                if (seen.isPresent() && operation == Operation.UPDATE) {
                    put(seen.get());
                } else if (seen.isPresent()) {
                    delete(seen.get());
                }
            }
        }
    }

    private Duration ttl() {
        return Duration.ofSeconds(random.nextInt(TTL_SECONDS_MIN, TTL_SECONDS_MAX));
    }

    private Optional<Context> get() throws InterruptedException {
        Answered<ReadResult> answered = timed(() -> store.get(key.key()));
        Context context;
        List<KnownKey.Version> versions;
        if (answered.result() instanceof ReadResult.Found found) {
            context = found.context();
            Optional<Instant> expires =
                    found.expires().map(date -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from));
            versions = List.of(new KnownKey.Version(found.value(), expires));
        } else if (answered.result() instanceof ReadResult.Siblings siblings) {
            context = siblings.context();
            versions = siblings.versions().stream()
                    .map(sibling -> new KnownKey.Version(sibling.value(), sibling.expires()))
                    .toList();
        } else if (answered.result() instanceof ReadResult.NotFound notFound) {
            context = notFound.context();
            versions = List.of();
        } else {
            failed("get", answered);
            return Optional.empty();
        }
        traffic.context(context.token().length());
        key.check(versions, reading(answered), findings);
        return Optional.of(context);
    }

    private void put(WriteOptions options) throws InterruptedException {
        History history = key.histories().get(0);
        byte[] value = key.value(history.nextValue());
        Answered<WriteResult> answered = written("put", () -> store.put(key.key(), value, options));
        history.add(write(history.nextValue(), options, answered));
    }

    /** Sets one or two fields, or removes them. */
    private void patch() throws InterruptedException {
        Map<Integer, Long> values = new TreeMap<>();
        random.ints(2, 0, KnownKey.FIELDS)
                .forEach(field -> values.put(
                        field,
                        random.nextInt(3) == 0
                                ? Write.REMOVED
                                : key.histories().get(field).nextValue()));
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        values.forEach((field, value) -> json.put(KnownKey.fieldName(field), value == Write.REMOVED ? null : value));
        WriteOptions options = random.nextInt(3) == 0 ? WriteOptions.PLAIN.withTtl(ttl()) : WriteOptions.PLAIN;
        Answered<WriteResult> answered = written("patch", () -> store.patch(key.key(), json.toString(), options));
        values.forEach((field, value) -> key.histories().get(field).add(write(value, options, answered)));
    }

    private void delete(WriteOptions options) throws InterruptedException {
        Answered<WriteResult> answered = written("delete", () -> store.delete(key.key(), options));
        key.histories().forEach(history -> history.add(write(Write.REMOVED, options, answered)));
    }

    /** A client cannot tell which version a touch renews after a write in doubt, so it reads such a key instead. */
    private void touch() throws InterruptedException {
        if (key.histories().stream().anyMatch(history -> history.last().outcome() != Write.Outcome.ACKNOWLEDGED)) {
            get();
            return;
        }
        Duration ttl = key.family() == Family.LOADED ? Duration.ofDays(1) : ttl();
        Answered<TouchResult> answered = timed(() -> store.touch(key.key(), ttl));
        if (answered.result() instanceof TouchResult.Failed) {
            failed("touch", answered);
        } else if (answered.result() instanceof TouchResult.NotFound) {
            key.check(List.of(), reading(answered), findings);
        }
        for (History history : key.histories()) {
            Write last = history.last();
            if (last.mayBePresentAt(answered.sentMillis()) && !last.expiry().equals(Expiry.NEVER)) {
                history.add(renewal(last, ttl, answered));
            }
        }
    }

    /** A value that expires during the touch may be renewed or not. */
    private Write renewal(Write last, Duration ttl, Answered<TouchResult> answered) {
        boolean isSure = answered.result() instanceof TouchResult.Renewed && !last.mayBeAbsentAt(answered.millis());
        return new Write(
                last.value(),
                last.expiry().renewedTo(Expiry.of(Optional.of(ttl), answered.sentMillis(), answered.millis())),
                isSure ? Write.Outcome.ACKNOWLEDGED : Write.Outcome.UNKNOWN,
                true,
                false,
                answered.sentMillis(),
                answered.millis(),
                hintsDeliveredMillis);
    }

    private Write write(long value, WriteOptions options, Answered<WriteResult> answered) {
        boolean wasRetried = (answered.result() instanceof WriteResult.Written written && written.attempts() > 1)
                || answered.millis() - answered.sentMillis() >= FORWARDED_AGAIN_MILLIS;
        return new Write(
                value,
                Expiry.of(options.ttl(), answered.sentMillis(), answered.millis()),
                outcome(answered.result()),
                false,
                wasRetried,
                answered.sentMillis(),
                answered.millis(),
                hintsDeliveredMillis);
    }

    private static Write.Outcome outcome(WriteResult result) {
        if (result instanceof WriteResult.Written written) {
            Matcher copies = COPIES.matcher(written.copies());
            boolean needsHints = copies.matches()
                    && Integer.parseInt(copies.group(2)) > 0
                    && Integer.parseInt(copies.group(1)) < Integer.parseInt(copies.group(3));
            return needsHints ? Write.Outcome.HINTED : Write.Outcome.ACKNOWLEDGED;
        }
        return result instanceof WriteResult.Unknown ? Write.Outcome.UNKNOWN : Write.Outcome.NOT_APPLIED;
    }

    private Reading reading(Answered<?> answered) {
        return Reading.between(SOURCE, answered.sentMillis(), answered.millis(), hintsDeliveredMillis);
    }

    private Answered<WriteResult> written(String name, Request<WriteResult> request) throws InterruptedException {
        Answered<WriteResult> answered = timed(request);
        if (!(answered.result() instanceof WriteResult.Written)) {
            failed(name, answered);
        }
        return answered;
    }

    private <T> Answered<T> timed(Request<T> request) throws InterruptedException {
        long sentMillis = System.currentTimeMillis();
        long sentNanos = System.nanoTime();
        T result = request.send();
        traffic.answered(System.nanoTime() - sentNanos);
        return new Answered<>(result, sentMillis, System.currentTimeMillis());
    }

    private void failed(String name, Answered<?> answered) {
        traffic.failed();
        findings.add(
                Finding.FAILED_REQUEST,
                SOURCE,
                name + " of " + key.key() + " after " + (answered.millis() - answered.sentMillis()) + " ms: "
                        + answered.result());
    }

    private interface Request<T> {
        T send() throws InterruptedException;
    }

    private record Answered<T>(T result, long sentMillis, long millis) {}
}
