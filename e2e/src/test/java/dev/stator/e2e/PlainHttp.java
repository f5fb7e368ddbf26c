package dev.stator.e2e;

import dev.stator.e2e.large.Authority;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/** Sends single requests to chosen nodes, as curl does. It knows nothing of the ring, and does not retry a write. */
final class PlainHttp {
    /** A request without a response has the status 0, and the error as its body. */
    record Answer(int status, String body) {
        boolean asksForRetry() {
            return status == 0 || status == 503 || status == 504;
        }
    }

    private final HttpClient client;
    private final List<String> urls;

    PlainHttp(Cluster cluster) throws IOException {
        client = HttpClient.newBuilder()
                .sslContext(Authority.trusting(cluster.ca()))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        urls = cluster.nodes().stream().map(Cluster.Node::url).toList();
    }

    Answer get(int node, String key) throws InterruptedException {
        return send(request(node, key));
    }

    Answer put(int node, String key, String value) throws InterruptedException {
        return send(request(node, key).PUT(HttpRequest.BodyPublishers.ofString(value)));
    }

    Answer delete(int node, String key) throws InterruptedException {
        return send(request(node, key).DELETE());
    }

    Answer patch(int node, String key, String writeId, String json) throws InterruptedException {
        return send(request(node, key)
                .header("Content-Type", "application/merge-patch+json")
                .header("Stator-Write-Id", writeId)
                .method("PATCH", HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(int node, String key) {
        return HttpRequest.newBuilder(URI.create(urls.get(node) + "/v1/keys/" + key))
                .timeout(Duration.ofSeconds(60));
    }

    private Answer send(HttpRequest.Builder request) throws InterruptedException {
        try {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            return new Answer(response.statusCode(), response.body());
        } catch (IOException e) {
            return new Answer(0, e.toString());
        }
    }
}
