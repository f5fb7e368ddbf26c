package dev.stator.e2e.large;

import dev.stator.client.BlockingClient;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares batches with single requests, all sent to one node: the keys a second of one connection, and the p99 of
 * other users beside the same keys a second.
 */
final class BatchJob {
    private static final int BATCH_KEYS = 100;
    private static final int FULL_BATCH_KEYS = 1_000;
    private static final int OTHERS_PER_SECOND = 200;
    private static final int ROUNDS = 3;
    private static final Pattern DONE = Pattern.compile("\\{\"status\":(200|204|300),");

    /** Sends one request, and returns how many of its keys were read or written. */
    private interface Request {
        long send() throws IOException, InterruptedException;
    }

    private final Run run;
    private final MeasuredStore store;
    private final StatorClient client;
    private final StatorClient others;
    private final HttpClient http;
    private final SplittableRandom random = new SplittableRandom(1);

    private BatchJob(Run run, MeasuredStore store, StatorClient client, StatorClient others) throws IOException {
        this.run = run;
        this.store = store;
        this.client = client;
        this.others = others;
        this.http = store.httpClient();
    }

    static void run(Run run) throws IOException, InterruptedException {
        try (Workspace workspace = Workspace.open(run, "batch")) {
            MeasuredStore store = workspace.loaded();
            try (StatorClient client = store.clientOf(store.nodes().subList(0, 1));
                    StatorClient others = store.client()) {
                new BatchJob(run, store, client, others).measure();
            }
        }
    }

    private void measure() throws IOException, InterruptedException {
        long highest;
        try (Users users = Users.atFullSpeed(client, run.data())) {
            repeat(this::fullBatch, run.phase().multipliedBy(2), 0); // the JVMs compile
            var _ = users.takeWindow();
            Thread.sleep(run.phase().toMillis() / 2);
            highest = users.takeWindow().requests() * 2 / run.phase().toSeconds();
        }
        BlockingClient one = client.blocking();
        compare(
                "batch-get",
                () -> done(List.of(one.get(key(number())))),
                () -> done(
                        one.getAll(numbers(BATCH_KEYS).stream().map(this::key).toList())
                                .values()));
        compare(
                "batch-put",
                () -> done(List.of(one.put(key(number()), run.data().value(0)))),
                () -> {
                    Map<Key, byte[]> values = new HashMap<>();
                    numbers(BATCH_KEYS)
                            .forEach(
                                    number -> values.put(key(number), run.data().value(number)));
                    return done(one.putAll(values).values());
                });
        for (int round = 0; round < ROUNDS; round++) {
            compareOthers(Math.max(1, highest / 3));
        }
    }

    private void compare(String row, Request single, Request batch) throws IOException, InterruptedException {
        store.settle();
        Meter meter = new Meter(store);
        Duration time = run.phase().dividedBy(2 * ROUNDS);
        double singly = 0;
        double batched = 0;
        for (int round = 0; round < ROUNDS; round++) {
            singly += repeat(single, time, 0) / ROUNDS;
            batched += repeat(batch, time, 0) / ROUNDS;
        }
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("singlePerSecond", Math.round(singly));
        details.put("batchPerSecond", Math.round(batched));
        details.put("ratio", Report.rounded(batched / singly));
        run.report().row(row, meter.cost(), details);
    }

    @SuppressWarnings("try") // the single requests run until they are closed
    private void compareOthers(long perSecond) throws IOException, InterruptedException {
        store.settle();
        Meter meter = new Meter(store);
        Duration time = run.phase().dividedBy(2);
        try (Users users = Users.atRate(others, run.data(), OTHERS_PER_SECOND)) {
            long intervalNanos = FULL_BATCH_KEYS * 1_000_000_000L / perSecond;
            repeat(this::fullBatch, time.dividedBy(3), intervalNanos); // the users open their connections
            var _ = users.takeWindow();
            double reached = repeat(this::fullBatch, time, intervalNanos);
            Users.Window besideBatches = users.takeWindow();
            try (Users singles = Users.atRate(client, run.data(), Math.round(reached))) {
                Thread.sleep(time.toMillis());
            }
            Users.Window besideSingles = users.takeWindow();
            Map<String, Object> details = new LinkedHashMap<>();
            details.put("perSecond", Math.round(reached));
            details.put("failed", besideBatches.failed() + besideSingles.failed());
            details.put("singleP99Millis", Report.rounded(besideSingles.p99Millis()));
            details.put("batchP99Millis", Report.rounded(besideBatches.p99Millis()));
            details.put("ratio", Report.rounded(besideBatches.p99Millis() / besideSingles.p99Millis()));
            run.report().row("batch-others", meter.cost(), details);
        }
    }

    /** Sends one request after another, at most one in each interval. Returns the keys a second. */
    private static double repeat(Request request, Duration time, long intervalNanos)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        long keys = 0;
        for (long due = begun + intervalNanos; System.nanoTime() - begun < time.toNanos(); due += intervalNanos) {
            keys += request.send();
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        }
        return keys * 1e9 / (System.nanoTime() - begun);
    }

    /** Gets and puts in equal parts. The Java client sends no batch of this size. */
    private long fullBatch() throws IOException, InterruptedException {
        StringJoiner body = new StringJoiner(",", "{\"operations\":[", "]}");
        for (long number : numbers(FULL_BATCH_KEYS)) {
            String op = random.nextBoolean()
                    ? "\"get\""
                    : "\"put\",\"value\":\""
                            + Base64.getEncoder().encodeToString(run.data().value(number)) + '"';
            body.add("{\"key\":\"" + key(number) + "\",\"op\":" + op + "}");
        }
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(store.nodes().get(0).url() + "/v1/batch"))
                .timeout(Duration.ofMinutes(1))
                .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                .build();
        HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new JobFailure("a batch has got " + answer.body());
        }
        return DONE.matcher(answer.body()).results().count();
    }

    private static long done(Collection<?> results) {
        return results.stream().filter(Users::isServed).count();
    }

    private List<Long> numbers(int count) {
        return Stream.generate(this::number).distinct().limit(count).toList();
    }

    private long number() {
        return random.nextLong(run.data().keys());
    }

    private Key key(long number) {
        return run.data().key(number);
    }
}
