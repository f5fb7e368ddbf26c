package dev.stator.e2e;

import dev.stator.e2e.large.Authority;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/**
 * Sends thousands of puts at once, each to a key of its own. The client never retries and never waits for an answer.
 */
final class Flood implements AutoCloseable {
    /** Each client has one connection to each node, with at most 200 requests. */
    private static final int CLIENTS = 8;

    private static final int STREAMS = 200;

    private final List<HttpClient> clients = new ArrayList<>();
    private final List<String> urls;
    private final Queue<String> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<String> refused = new ConcurrentLinkedQueue<>();
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unknown = new AtomicInteger();
    private final AtomicInteger shed = new AtomicInteger();
    private int next;

    Flood(Cluster cluster) throws IOException, GeneralSecurityException {
        SSLContext tls = trusting(cluster);
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(HttpClient.newBuilder()
                    .sslContext(tls)
                    .version(HttpClient.Version.HTTP_2)
                    .connectTimeout(Duration.ofSeconds(10))
                    .build());
        }
        urls = cluster.nodes().stream().map(Cluster.Node::url).toList();
    }

    static SSLContext trusting(Cluster cluster) throws IOException, GeneralSecurityException {
        return Authority.trusting(cluster.ca());
    }

    /** Sends this many puts. Returns once all have been answered. */
    void put(int count, int underWayMax) throws InterruptedException {
        int streams = clients.size() * urls.size() * STREAMS;
        Semaphore room = new Semaphore(Math.min(underWayMax, streams));
        int all = room.availablePermits();
        for (HttpClient client : clients) { // open connections first; otherwise each request opens its own
            for (String url : urls) {
                room.acquire();
                send(client, url, room);
            }
        }
        room.acquire(all);
        room.release(all);
        for (int i = 0; i < count; i++) {
            room.acquire();
            send(clients.get(i / urls.size() % clients.size()), urls.get(i % urls.size()), room);
        }
        room.acquire(all);
    }

    private void send(HttpClient client, String url, Semaphore room) {
        String key = "flood-" + next++;
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/v1/keys/" + key))
                .PUT(HttpRequest.BodyPublishers.ofString(key))
                .build();
        client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).whenComplete((response, failure) -> {
            if (failure == null) {
                answered(key, response);
            } else { // too many streams, or a closed connection: the outcome is unknown
                unknown.incrementAndGet();
            }
            room.release();
        });
    }

    private void answered(String key, HttpResponse<String> response) {
        boolean hasRetryAfter = response.headers().firstValue("retry-after").isPresent();
        if (response.statusCode() == 204) {
            acknowledged.add(key);
        } else if (response.body().contains("\"outcome\":\"unknown\"")) {
            unknown.incrementAndGet();
        } else if (response.statusCode() == 503
                && hasRetryAfter
                && response.body().contains("not-applied")) {
            refused.add(key);
            shed.addAndGet(response.body().contains("/problems/overloaded") ? 1 : 0);
        } else {
            wrong.add(key + ": " + response.statusCode() + " "
                    + response.headers().map() + " " + response.body());
        }
    }

    Collection<String> acknowledged() {
        return acknowledged;
    }

    /** Returns the keys of all puts that were refused as not applied, for any reason. */
    Collection<String> refused() {
        return refused;
    }

    /** Returns how many puts were refused with the problem {@code overloaded}. */
    int shed() {
        return shed.get();
    }

    /** Returns answers that are neither an acknowledgement, nor a refusal with a time to retry, nor "unknown". */
    List<String> wrong() {
        return wrong.stream().limit(10).toList();
    }

    @Override
    public String toString() {
        return acknowledged.size() + " acknowledged, " + refused.size() + " refused (" + shed + " as overloaded), "
                + unknown + " unknown, " + wrong.size() + " wrong answers";
    }

    /** A client of this kind ends when the last reference to it is gone. */
    @Override
    public void close() {
        clients.clear();
    }
}
