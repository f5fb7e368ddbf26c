package dev.stator.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Lists the keys of a node that gives scripted pages. */
@Timeout(60)
class KeyIteratorTest {
    @AutoClose
    private final Opened opened = new Opened();

    @Test
    void keysAreListedPageByPage() throws Exception {
        String versions = ",\"versions\":[{\"contentType\":\"text/plain\",\"lastModified\":\"2026-01-01T00:00:00Z\","
                + "\"expires\":\"2026-01-02T00:00:00Z\",\"value\":\"bWlsaw==\"}]";
        FakeNode node = node((exchange, asked) -> {
            String query = String.valueOf(exchange.getRequestURI().getRawQuery());
            String page = query.contains("after=c1")
                    ? "{\"keyBase64\":\"/w==\",\"size\":4,\"lastModified\":\"2026-01-01T00:00:00Z\",\"siblings\":1"
                            + versions + "}\n"
                    : query.contains("after=c0") ? "{\"after\":\"c1\"}\n" : "{\"after\":\"c0\"}\n";
            FakeNode.send(exchange, 200, "application/x-ndjson", page);
        });

        Iterator<ListedKey> keys = client(node).keys(Optional.of(Key.of("a b")), true);

        ListedKey listed = keys.next();
        assertThat(keys.hasNext()).isFalse();
        assertThat(listed.key().bytes()).containsExactly(0xff);
        assertThat(listed.versions()).singleElement().satisfies(version -> {
            assertThat(version.value()).asString(StandardCharsets.UTF_8).isEqualTo("milk");
            assertThat(version.expires()).contains(Instant.parse("2026-01-02T00:00:00Z"));
        });
        node.answersFromNowOn(FakeNode.problem(400, "{\"detail\":\"no\"}"));
        assertThatThrownBy(client(node).keys("")::hasNext)
                .isInstanceOf(ListingException.class)
                .hasMessage("no");
    }

    @Test
    void listThatMayLackKeysFailsAfterItsLastKey() throws Exception {
        FakeNode node = node((exchange, asked) -> {
            String page = "{\"key\":\"a\",\"size\":4,\"lastModified\":\"2026-01-01T00:00:00Z\",\"siblings\":1}\n";
            if (!String.valueOf(exchange.getRequestURI().getRawQuery()).contains("after=")) {
                exchange.getResponseHeaders().add("Stator-Incomplete", "keys may be missing");
                page = "{\"after\":\"c0\"}\n";
            }
            FakeNode.send(exchange, 200, "application/x-ndjson", page);
        });

        Iterator<ListedKey> keys = client(node).keys("");

        assertThat(keys.next().key()).isEqualTo(Key.of("a"));
        assertThatThrownBy(keys::hasNext).isInstanceOf(ListingException.class).hasMessage("keys may be missing");
    }

    private FakeNode node(FakeNode.Script script) throws Exception {
        return opened.add(FakeNode.answering(script));
    }

    private BlockingClient client(FakeNode node) {
        ClientConfig config =
                ClientConfig.of(List.of(node.address()), FakeNode.caPem()).withoutRing();
        return opened.client(config).blocking();
    }
}
