package dev.stator.e2e.soak;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.client.TouchResult;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.e2e.soak.StoreClient.Answered;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Sends the requests of one operation on a claimed key, checks what they return, and adds writes to its history. */
final class Requests {
    private static final String SOURCE = "requests";
    private static final int TTL_SECONDS_MIN = 5;
    private static final int TTL_SECONDS_MAX = 90;

    /** The options of a write, and for each history of the key the values that their context covers. */
    private record Basis(WriteOptions options, List<Set<Long>> contextValues) {}

    private final StoreClient client;
    private final KnownKey key;
    private final SplittableRandom random;
    private final long recoveredMillis;

    /** @param recoveredMillis when the stores have last recovered */
    Requests(StoreClient client, KnownKey key, SplittableRandom random, long recoveredMillis) {
        this.client = client;
        this.key = key;
        this.random = random;
        this.recoveredMillis = recoveredMillis;
    }

    void run(Operation operation) throws InterruptedException {
        switch (operation) {
            case GET -> get();
            case PUT -> put(withoutContext(WriteOptions.PLAIN));
            case PUT_WITH_TTL -> put(withoutContext(WriteOptions.PLAIN.withTtl(ttl())));
            case PUT_FOR_A_DAY -> put(withoutContext(WriteOptions.PLAIN.withTtl(Duration.ofDays(1))));
            case PATCH -> patch();
            case TOUCH -> touch();
            case DELETE -> delete(withoutContext(WriteOptions.PLAIN));
            case UPDATE, DELETE_SEEN -> {
                Optional<Basis> seen = get();
                if (seen.isPresent() && operation == Operation.UPDATE) {
                    put(seen.get());
                } else if (seen.isPresent()) {
                    delete(seen.get());
                }
            }
        }
    }

    private Basis withoutContext(WriteOptions options) {
        return new Basis(options, Collections.nCopies(key.histories().size(), Set.of()));
    }

    private Duration ttl() {
        return Duration.ofSeconds(random.nextInt(TTL_SECONDS_MIN, TTL_SECONDS_MAX));
    }

    private Optional<Basis> get() throws InterruptedException {
        Optional<Answered<StoreClient.Got>> answered = client.get(key.key());
        if (answered.isEmpty()) {
            return Optional.empty();
        }
        StoreClient.Got got = answered.get().result();
        client.traffic().context(got.context().token().length());
        List<Set<Long>> values = key.checkedValues(got.versions(), reading(answered.get()), client.findings());
        return Optional.of(new Basis(WriteOptions.PLAIN.withContext(got.context()), values));
    }

    private void put(Basis basis) throws InterruptedException {
        long number = key.histories().get(0).nextValue();
        byte[] value = key.value(number);
        add(0, number, basis, client.write("put", key.key(), store -> store.put(key.key(), value, basis.options())));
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
        Answered<WriteResult> answered =
                client.write("patch", key.key(), store -> store.patch(key.key(), json.toString(), options));
        values.forEach((field, value) -> add(field, value, withoutContext(options), answered));
    }

    private void delete(Basis basis) throws InterruptedException {
        Answered<WriteResult> answered =
                client.write("delete", key.key(), store -> store.delete(key.key(), basis.options()));
        for (int index = 0; index < key.histories().size(); index++) {
            add(index, Write.REMOVED, basis, answered);
        }
    }

    /** A client cannot tell which version a touch renews after a write in doubt, so it reads such a key instead. */
    private void touch() throws InterruptedException {
        if (key.histories().stream().anyMatch(history -> history.last().outcome() != Write.Outcome.ACKNOWLEDGED)) {
            get();
            return;
        }
        Duration ttl = key.family() == Family.LOADED ? Duration.ofDays(1) : ttl();
        Answered<TouchResult> answered = client.timed(store -> store.touch(key.key(), ttl));
        if (answered.result() instanceof TouchResult.Failed) {
            client.failed("touch", key.key(), answered);
        } else if (answered.result() instanceof TouchResult.NotFound) {
            key.check(List.of(), reading(answered), client.findings());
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
                Knowledge.NOTHING);
    }

    private void add(int history, long value, Basis basis, Answered<WriteResult> answered) {
        Set<Long> contextValues = basis.contextValues().get(history);
        key.histories().get(history).add(Write.of(value, basis.options(), contextValues, answered, recoveredMillis));
    }

    private Reading reading(Answered<?> answered) {
        return client.reading(SOURCE, answered, recoveredMillis);
    }
}
