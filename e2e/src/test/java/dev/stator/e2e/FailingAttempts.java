package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Fails the attempts of a delete one after the other: the client has an old CA, the server hangs, it answers 500, and
 * it answers 503 with {@code Retry-After}. The client's CA is replaced once it has connected.
 */
final class FailingAttempts implements LossyProxy.Faults {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private record Attempt(Headers headers, long nanos) {}

    private final List<Attempt> attempts = new CopyOnWriteArrayList<>();
    private final Path caOfClient;
    private final Path newCa;

    FailingAttempts(Path caOfClient, Path newCa) {
        this.caOfClient = caOfClient;
        this.newCa = newCa;
    }

    @Override
    public void connected() {
        try {
            Path draft = Files.write(Path.of(caOfClient + ".new"), Files.readAllBytes(newCa));
            Files.move(draft, caOfClient, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean intercept(HttpExchange exchange) throws IOException {
        if (!exchange.getRequestMethod().equals("DELETE")) {
            return false;
        }
        attempts.add(new Attempt(exchange.getRequestHeaders(), System.nanoTime()));
        if (attempts.size() == 3) {
            exchange.getResponseHeaders().set("Retry-After", Long.toString(RETRY_AFTER.toSeconds()));
        }
        if (attempts.size() == 2 || attempts.size() == 3) {
            exchange.sendResponseHeaders(attempts.size() == 2 ? 500 : 503, -1);
            exchange.close();
        }
        return attempts.size() <= 3;
    }

    void assertOneWriteWithDeadlinesAndPauses() {
        assertThat(headers("Stator-Write-Id"))
                .hasSizeGreaterThan(3)
                .containsOnly(headers("Stator-Write-Id").get(0));
        assertThat(headers("Stator-Retry")).containsOnly("true");
        assertThat(headers("Stator-Deadline")).doesNotHaveDuplicates().isSorted();
        assertThat(Duration.ofNanos(attempts.get(3).nanos() - attempts.get(2).nanos()))
                .isGreaterThan(RETRY_AFTER.minusMillis(100));
    }

    private List<String> headers(String name) {
        return attempts.stream()
                .map(attempt -> Objects.requireNonNull(attempt.headers().getFirst(name), name))
                .toList();
    }
}
