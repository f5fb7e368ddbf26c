package dev.stator.e2e.large;

import dev.stator.client.ClientConfig;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Reads and overwrites loaded keys, chosen uniformly, until it is closed. It runs a {@link Generator} in a thread.
 */
final class Users implements AutoCloseable {
    private static final int TRICKLE_PER_SECOND = 20;
    private static final int CONNECTIONS = 64;

    /** On few cores the JVMs compile for more than a minute. */
    private static final int WARM_UP_PHASES = 3;

    /** The requests that ended in a span of time. The latencies include those of failed requests. */
    record Window(long requests, long failed, double p99Millis, String lastError) {
        /** Returns the columns of a report, to which the caller may add. */
        Map<String, Object> details(double seconds) {
            Map<String, Object> details = new LinkedHashMap<>();
            details.put("perSecond", Math.round(requests / seconds));
            details.put("failed", failed);
            details.put("p99Millis", Report.rounded(p99Millis));
            return details;
        }
    }

    private final Generator generator;
    private final Thread thread;

    private Users(StatorClient client, DataSet data, double readShare, Pace pace) {
        this(random -> send(client, data, readShare, random), pace);
    }

    private Users(Generator.Requests requests, Pace pace) {
        this.generator = new Generator(requests, pace);
        this.thread = new Thread(generator::runUntilInterrupted, "users");
    }

    /** Puts 20 keys a second. */
    static Users trickle(StatorClient client, DataSet data) {
        return new Users(client, data, 0, Pace.fixed(TRICKLE_PER_SECOND)).started();
    }

    /** Reads and puts in equal parts. */
    static Users atRate(StatorClient client, DataSet data, long perSecond) {
        return new Users(client, data, 0.5, Pace.fixed(perSecond)).started();
    }

    /** Reads and puts in equal parts. */
    static Users atRate(PlainClient client, DataSet data, long perSecond) {
        Generator.Requests requests = random -> {
            long number = random.nextLong(data.keys());
            return random.nextBoolean()
                    ? client.send(HttpMethod.GET, DataSet.keyName(number), new byte[0])
                    : client.send(HttpMethod.PUT, DataSet.keyName(number), data.value(number));
        };
        return new Users(requests, Pace.fixed(perSecond)).started();
    }

    /** Reads and puts in equal parts, as fast as the store answers. */
    static Users atFullSpeed(StatorClient client, DataSet data) {
        return atFullSpeed(client, data, 0.5);
    }

    /** @param readShare the share of reads among the requests, 0 to 1 */
    static Users atFullSpeed(StatorClient client, DataSet data, double readShare) {
        return new Users(client, data, readShare, Pace.inFlight(CONNECTIONS)).started();
    }

    /** Loads the store at full speed until its JVMs have compiled the code of requests. */
    static void warmUp(StatorClient client, Run run) throws IOException, InterruptedException {
        try (Users users = atFullSpeed(client, run.data())) {
            Thread.sleep(WARM_UP_PHASES * run.phase().toMillis());
            Progress.say("warmed up with %,d requests", users.takeWindow().requests());
        }
    }

    /** Returns the requests since the last call. */
    Window takeWindow() {
        Histogram window = generator.takeLatencyMicros();
        return new Window(
                window.getTotalCount(),
                generator.takeFailed(),
                window.getValueAtPercentile(99) / 1e3,
                generator.lastError());
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(ClientConfig.TIMEOUT_MAX.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether a loaded key was read or written. */
    static boolean isServed(@Nullable Object result) {
        return result instanceof WriteResult.Written
                || result instanceof ReadResult.Found
                || result instanceof ReadResult.Siblings;
    }

    private Users started() {
        thread.setDaemon(true);
        thread.start();
        return this;
    }

    private static CompletableFuture<?> send(
            StatorClient client, DataSet data, double readShare, SplittableRandom random) {
        long number = random.nextLong(data.keys());
        Key key = data.key(number);
        CompletableFuture<?> answer =
                random.nextDouble() < readShare ? client.get(key) : client.put(key, data.value(number));
        return answer.thenAccept(result -> {
            if (!isServed(result)) {
                throw new JobFailure("a request has ended with " + result);
            }
        });
    }
}
