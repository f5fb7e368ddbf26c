package dev.stator.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands behind a gateway that answers by itself. */
class GatewayPagesTest {
    private static final String WELCOME = "<html>Welcome</html>\n";
    private static final String NO_NODE = "something other than a node answered";

    @AutoClose
    private BackupScene scene;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        scene = new BackupScene(directory);
    }

    @Test
    void noCommandTakesAWelcomePageForAResult() {
        scene.store.servedBy(exchange -> page(exchange, 200, WELCOME));

        for (String words : List.of(
                "put a b", "delete a", "get a", "get a b", "keys", "export", "ring", "delete --prefix a --yes")) {
            Called.with(scene.store.called(words.split(" "))).isError(1).says(NO_NODE, "status 200, text/html");
        }
        Called.withInput("a\t1\n", scene.store.called("import", "-")).isError(1).says(NO_NODE);
        scene.backup().isError(1).says(NO_NODE);
    }

    @Test
    void backupAsksAgainAfterAPageThatNoNodeGave() throws IOException {
        AtomicInteger lists = new AtomicInteger();
        scene.store.servedBy(exchange -> {
            int number = exchange.getRequestURI().toString().contains("values=true") ? lists.incrementAndGet() : 0;
            if (number == 2 || number == 5) {
                page(exchange, 200, number == 2 ? "" : WELCOME);
            } else {
                scene.keys.handle(exchange);
            }
        });

        assertThat(scene.backup().out()).contains("is complete: 20 keys");

        MemoryKeys restored = scene.emptyStore();
        assertThat(scene.restore().exit()).isZero();
        assertThat(restored.values()).isEqualTo(scene.keys.values());
    }

    @Test
    void backupThatMeetsAGatewaysErrorIsIncompleteAndDeletesNoOther() throws IOException {
        scene.backup("--name", "good");
        scene.store.servedBy(exchange -> {
            if (exchange.getRequestURI().toString().contains("segment=2/4")) {
                page(exchange, 404, "");
            } else {
                scene.keys.handle(exchange);
            }
        });

        scene.backup("--name", "later", "--keep", "1").isError(1).says("is incomplete", NO_NODE);

        assertThat(scene.listed()).containsExactlyInAnyOrder("good complete", "later incomplete");
    }

    private static void page(HttpExchange exchange, int status, String text) throws IOException {
        exchange.getRequestBody().readAllBytes();
        exchange.getResponseHeaders().set("Content-Type", "text/html");
        exchange.sendResponseHeaders(status, text.isEmpty() ? -1 : text.length());
        if (!text.isEmpty()) {
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        }
        exchange.close();
    }
}
