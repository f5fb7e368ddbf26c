package dev.stator.node.http.admin;

import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Incoming;
import dev.stator.node.http.message.Json;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Resources;
import dev.stator.node.kernel.NodeStatus;
import io.netty.handler.codec.http.HttpMethod;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pages of the admin port (docs/reference/API.md): {@code /healthz}, {@code /readyz}, {@code /metrics}, {@code
 * /status} and a console.
 */
record AdminPages(
        Supplier<NodeStatus> status, CollectorRegistry registry, Path data, String version, ConsolePages console)
        implements Resources {
    private static final Logger log = LoggerFactory.getLogger(AdminPages.class);

    @Override
    public void handle(Incoming request, Consumer<Answer> then) {
        String uri = request.head().uri();
        Optional<Problem> refusal = refusalOf(request.head().method(), uri);
        if (refusal.isEmpty() && uri.startsWith(ConsolePages.PREFIX)) {
            console.data(uri, then);
        } else {
            then.accept(refusal.map(Problem::answer).orElseGet(() -> page(uri)));
        }
    }

    @Override
    public Optional<Problem> refusalOf(HttpMethod method, String uri) {
        return method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD)
                ? Optional.empty()
                : Optional.of(Problem.of(405, "method-not-allowed", "the admin port accepts only GET and HEAD")
                        .withHeader("allow", "GET, HEAD"));
    }

    private Answer page(String uri) {
        int question = uri.indexOf('?');
        String path = question < 0 ? uri : uri.substring(0, question);
        try {
            return switch (path) {
                case "/healthz" -> text(200, "ok\n");
                case "/readyz" -> ready();
                case "/metrics" -> metrics();
                case "/status" ->
                    new Answer(200)
                            .header("content-type", Headers.JSON)
                            .body(Json.bytes(
                                    isBrief(uri)
                                            ? statusPage().brief()
                                            : statusPage().whole()));
                case "/" -> console.page();
                default ->
                    Problem.of(404, "unknown-path", "the admin port serves /healthz, /readyz, /metrics, /status and /")
                            .answer();
            };
        } catch (IOException e) {
            log.warn("the admin port cannot answer a request path={}", path, e);
            return Problem.of(500, "disk-unreadable", "the node cannot read the state of its disk: " + e.getMessage())
                    .answer();
        }
    }

    private static Answer text(int code, String text) {
        return new Answer(code)
                .header("content-type", "text/plain; charset=utf-8")
                .body(text.getBytes(StandardCharsets.UTF_8));
    }

    private Answer ready() {
        NodeStatus now = status.get();
        return now.isReady()
                ? text(200, "ready\n")
                : text(503, "not ready: " + String.join("; ", now.notReadyBecause()) + "\n");
    }

    private Answer metrics() throws IOException {
        StringWriter text = new StringWriter(64 * 1024);
        TextFormat.write004(text, registry.metricFamilySamples());
        return new Answer(200)
                .header("content-type", TextFormat.CONTENT_TYPE_004)
                .body(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static boolean isBrief(String uri) {
        return List.of(uri.split("[?&]", -1)).contains("brief=true");
    }

    private StatusPage statusPage() {
        return new StatusPage(status.get(), data, version);
    }
}
