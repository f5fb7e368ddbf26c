package dev.stator.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.ring.RingEpoch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodNodesTest {
    private static final String FULL = """
        {"storeId": "00000000000000070000000000000001", "clusterId": "uid", "epoch": 3, "ringHash": "abc",
         "version": "1", "commit": "0123abcd", "members": [
           {"storeId": "00000000000000070000000000000001", "reachable": true},
           {"storeId": "00000000000000070000000000000002", "reachable": false}], "hints": {"a": {"bytes": 2}, \
        "b": {"bytes": 3}}, "treePairsDue": 4}\
        """;

    @Test
    void reportOfANodeIsRead() {
        NodeReport report = report(FULL).orElseThrow();

        assertThat(report.diskId()).hasToString("00000000000000070000000000000001");
        assertThat(report.clusterId()).isEqualTo("uid");
        assertThat(report.epoch()).isEqualTo(new RingEpoch(3));
        assertThat(report.ringHash()).isEqualTo("abc");
        assertThat(report.commit()).isEqualTo("0123abcd");
        assertThat(report.hintedBytes()).hasValue(5);
        assertThat(report.treePairsDue()).hasValue(4);
        assertThat(report.unreachable()).hasToString("[00000000000000070000000000000002]");
    }

    @Test
    void briefReportSaysTheSameAsTheWholeOne() {
        String brief = """
                {"storeId": "00000000000000070000000000000001", "clusterId": "uid", "epoch": 3, "ringHash": "abc",
                 "version": "1", "unreachable": ["00000000000000070000000000000002"], "hintedBytes": 5,
                 "commit": "0123abcd", "treePairsDue": 4}""";

        assertThat(report(brief)).isPresent().isEqualTo(report(FULL));
    }

    /** The server answers once it has more questions than a fixed number of threads would ask. */
    @Test
    @Timeout(60)
    void nodesThatDoNotAnswerDoNotKeepOthersFromBeingAsked() throws IOException {
        int count = 40;
        Queue<HttpExchange> pending = new ConcurrentLinkedQueue<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), count);
        server.createContext("/status", exchange -> {
            pending.add(exchange);
            if (pending.size() == count) {
                for (HttpExchange each = pending.poll(); each != null; each = pending.poll()) {
                    try (HttpExchange answered = each) {
                        answered.sendResponseHeaders(200, 0);
                        answered.getResponseBody().write(FULL.getBytes(StandardCharsets.UTF_8));
                    } catch (IOException e) {
                        // the question has timed out
                    }
                }
            }
        });
        server.start();
        List<Nodes.Address> all = IntStream.range(0, count)
                .mapToObj(i -> new Nodes.Address("node-" + i, "127.0.0.1"))
                .toList();
        try (PodNodes nodes = new PodNodes(server.getAddress().getPort(), 1)) {
            SortedMap<String, NodeReport> reports;
            do { // a slow machine can miss the time limit of a request
                pending.clear();
                reports = nodes.reports(all);
            } while (reports.size() < count && !Thread.currentThread().isInterrupted());

            assertThat(reports).hasSize(count);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void reportQuotesTheNodesReasonForItsQuarantine() {
        assertThat(report(FULL.replace("\"epoch\"", "\"inDoubt\": \"an older disk\", \"epoch\""))
                        .orElseThrow()
                        .quarantine())
                .hasValue("an older disk");
        assertThat(report(FULL).orElseThrow().quarantine()).isEmpty();
    }

    /** FAILURES 72. */
    @ParameterizedTest
    @ValueSource(strings = {"null", "\"0\"", "0.5", "-1", "{}"})
    void valueThatIsNotANumberCountsAsMissing(String value) {
        assertThat(report(FULL.replace("\"bytes\": 3", "\"bytes\": " + value))
                        .orElseThrow()
                        .hintedBytes())
                .isEmpty();
        assertThat(report(FULL.replace("\"treePairsDue\": 4", "\"treePairsDue\": " + value))
                        .orElseThrow()
                        .treePairsDue())
                .isEmpty();
    }

    @Test
    void missingValueIsNotZero() {
        assertThat(report(FULL.replace("treePairsDue", "other")).orElseThrow().treePairsDue())
                .isEmpty();
        assertThat(report(FULL.replace("hints", "other")).orElseThrow().hintedBytes())
                .isEmpty();
    }

    /** FAILURES 72. */
    @ParameterizedTest
    @ValueSource(strings = {"storeId", "clusterId", "epoch"})
    void reportWithoutARequiredFieldIsIgnored(String field) {
        assertThat(report(FULL.replace("\"" + field + "\"", "\"other\""))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "[]", "null", "\"text\""})
    void answerThatIsNotAReportIsIgnored(String answer) {
        assertThat(report(answer)).isEmpty();
    }

    @Test
    void reportWithDamagedValuesIsIgnored() {
        assertThat(report(FULL.replace("00000000000000070000000000000001", "7")))
                .isEmpty();
        assertThat(report(FULL.replace("\"epoch\": 3", "\"epoch\": -3"))).isEmpty();
        assertThat(report(FULL.replace("\"epoch\": 3", "\"epoch\": \"3\""))).isEmpty();
    }

    @Test
    @Timeout(60)
    void nodesThatDoNotAnswerOrFailAreLeftOut() throws IOException {
        AtomicInteger status = new AtomicInteger(200);
        AtomicInteger failures = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/status", exchange -> {
            byte[] body = FULL.getBytes(StandardCharsets.UTF_8);
            int code = status.get();
            failures.addAndGet(code == 200 ? 0 : 1);
            exchange.sendResponseHeaders(code, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try (PodNodes nodes = new PodNodes(server.getAddress().getPort(), 1)) {
            Nodes.Address here = new Nodes.Address("here", "127.0.0.1");
            SortedMap<String, NodeReport> reports;
            do { // a slow machine can miss the time limit of a request
                reports = nodes.reports(List.of(here, new Nodes.Address("away", "127.0.0.77")));
            } while (reports.isEmpty() && !Thread.currentThread().isInterrupted());

            assertThat(reports).containsOnlyKeys("here");

            status.set(404);
            while (failures.get() == 0) {
                assertThat(nodes.reports(List.of(here)))
                        .as("reports of a node that answers 404")
                        .isEmpty();
            }
        } finally {
            server.stop(0);
        }
    }

    private static Optional<NodeReport> report(String json) {
        return NodeAdmin.parse(json).flatMap(PodNodes::report);
    }
}
