package dev.stator.node.http.admin;

import dev.stator.node.http.RingResource;
import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Json;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.node.http.message.Target;
import dev.stator.node.kernel.Gateway;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The console of the admin port, and the data that its page shows beside {@code /status}: the ring, recent latencies,
 * and the owners and versions of a key. Values stay behind the HTTPS port.
 */
final class ConsolePages {
    private static final Logger log = LoggerFactory.getLogger(ConsolePages.class);

    static final String PREFIX = "/console/";
    private static final String KEY = PREFIX + "key/";

    private static final int PARTITIONS_SHOWN_MAX = 4096;
    private static final int MOVES_SHOWN_MAX = 100;
    private static final int READ_MILLIS = 2_000;

    /** The page loads nothing from other hosts. */
    private static final String POLICY =
            "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; connect-src 'self'";

    private final Supplier<Optional<RingState>> ring;
    private final RingResource locations;
    private final Gateway gateway;
    private final LatencyHistory latencies;
    private final byte[] page = resource("console.html");

    ConsolePages(
            Supplier<Optional<RingState>> ring, RingResource locations, Gateway gateway, CollectorRegistry registry) {
        this.ring = ring;
        this.locations = locations;
        this.gateway = gateway;
        this.latencies = new LatencyHistory(registry);
    }

    private static byte[] resource(String name) {
        try (InputStream in = ConsolePages.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the resource " + name + " is missing from the jar");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** To be called every {@value LatencyHistory#SAMPLE_SECONDS} seconds. */
    void sampleLatencies() {
        latencies.sample();
    }

    Answer page() {
        return new Answer(200)
                .header(HttpHeaderNames.CONTENT_TYPE, "text/html; charset=utf-8")
                .header(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY)
                .body(page);
    }

    /** @param uri starts with {@link #PREFIX} */
    void data(String uri, Consumer<Answer> then) {
        try {
            if (uri.startsWith(KEY)) {
                Target target = Target.of(Target.LOCATE + uri.substring(KEY.length()));
                find(((Target.OfLocation) target).key(), then);
            } else if (uri.equals(PREFIX + "ring")) {
                then.accept(json(ring.get().map(ConsolePages::ring).orElse(Map.of())));
            } else if (uri.equals(PREFIX + "latency")) {
                then.accept(
                        json(Map.of("sampleSeconds", LatencyHistory.SAMPLE_SECONDS, "samples", latencies.samples())));
            } else {
                throw new Refused(Problem.of(404, "unknown-path", "the console has no such data"));
            }
        } catch (Refused e) {
            then.accept(e.problem().answer());
        }
    }

    private static Answer json(Map<String, Object> body) {
        return new Answer(200)
                .header(HttpHeaderNames.CONTENT_TYPE, Headers.JSON)
                .body(Json.bytes(body));
    }

    /**
     * Returns the owners of partitions, as indexes of members, and the moves. A large ring shows every {@code step}th
     * partition.
     */
    private static Map<String, Object> ring(RingState ring) {
        int step = Math.max(1, ring.partitions() / PARTITIONS_SHOWN_MAX);
        List<DiskId> members = List.copyOf(ring.members().keySet());
        List<List<Integer>> owners = new ArrayList<>();
        List<Map<String, Object>> moves = new ArrayList<>();
        int moving = 0;
        for (int partition = 0; partition < ring.partitions(); partition++) {
            Placement placement = ring.placements().get(partition);
            if (partition % step == 0) {
                owners.add(placement.owners().stream().map(members::indexOf).toList());
            }
            if (placement.move().isPresent() && ++moving <= MOVES_SHOWN_MAX) {
                Placement.Move move = placement.move().get();
                moves.add(Map.of(
                        "partition", partition, "from", nameOf(ring, move.from()), "to", nameOf(ring, move.to())));
            }
        }
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("partitions", ring.partitions());
        body.put("step", step);
        body.put("members", members.stream().map(member -> nameOf(ring, member)).toList());
        body.put("stores", members.stream().map(DiskId::toString).toList());
        body.put("owners", owners);
        body.put("moving", moving);
        body.put("moves", moves);
        return body;
    }

    private static String nameOf(RingState ring, DiskId diskId) {
        return ring.member(diskId).map(Member::name).orElseGet(diskId::toString);
    }

    /** Reads the key from its owners. An exception must not reach the kernel, which would end the node. */
    private void find(Key key, Consumer<Answer> then) throws Refused {
        Map<String, Object> body = locations.location(key);
        gateway.get(key, READ_MILLIS, outcome -> {
            Answer answer;
            try {
                if (outcome instanceof ReadOutcome.Answer found) {
                    body.put(
                            "deleted",
                            found.state().values().isEmpty()
                                    && !found.state().live().isEmpty());
                    body.put(
                            "versions",
                            found.state().values().stream()
                                    .map(ConsolePages::version)
                                    .toList());
                }
                answer = json(body); // without versions where too few owners answer
            } catch (RuntimeException bug) {
                log.error("the console cannot show a key", bug);
                answer = Problem.ofBug(false).answer();
            }
            then.accept(answer);
        });
    }

    private static Map<String, Object> version(Version version) {
        Sibling sibling = version.sibling();
        return Map.of(
                "version", sibling.identity().toString(),
                "contentType", sibling.contentType(),
                "size", sibling.size(),
                "lastModified", Instant.ofEpochMilli(sibling.time()).toString());
    }
}
