package dev.stator.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.stator.ring.Key;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps keys in memory behind the parts of the HTTP API that bulk commands use. A context is the number of the last
 * write that it covers, and that of a put also has the number of that put. A page has two keys, and the store has four
 * partitions. Its lists are those of release 1600f8cd, unless it {@link #listsSums}. It refuses patches as that
 * release does.
 */
final class MemoryKeys implements HttpHandler {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int PAGE_KEYS = 2;

    private record Version(int number, String type, byte[] value, Instant modified, String ttl, Instant stored) {
        Version(int number, String type, byte[] value, Instant modified, String ttl) {
            this(number, type, value, modified, ttl, Instant.now());
        }

        Optional<String> expires(DateTimeFormatter format) {
            return Optional.of(ttl)
                    .filter(text -> !text.isEmpty())
                    .map(text -> stored.plusMillis(Long.parseLong(text.replace("ms", ""))))
                    .map(end -> format.format(end.atOffset(ZoneOffset.UTC)));
        }
    }

    private final NavigableMap<String, List<Version>> keys = new TreeMap<>();
    private final Map<String, Integer> writeIds = new HashMap<>();
    private final List<String> refusals = new ArrayList<>();
    private final Set<String> acknowledged = new HashSet<>();
    private final List<String> lists = new ArrayList<>();
    private Predicate<String> isRefused = query -> false;
    private String listRefusal = "";
    private boolean isInRingOrder;
    private BooleanSupplier knowsSums = () -> false;
    private String ring = "";
    private String conflictResolution = "Siblings";
    private List<Map<String, String>> links = List.of();
    private String name = "cart";
    private String clusterId = "first";
    private Optional<Duration> clockAhead = Optional.empty();
    private int writes;
    private int unknown;
    private Instant now = Instant.parse("2026-06-01T00:00:00Z");

    /** Makes this another store. */
    synchronized MemoryKeys as(String newName, String newClusterId) {
        name = newName;
        clusterId = newClusterId;
        return this;
    }

    /** Lists keys in the order of the ring, and with sums whenever the node that answers knows them. */
    synchronized MemoryKeys listsSums(BooleanSupplier isNewNode) {
        isInRingOrder = true;
        knowsSums = isNewNode;
        return this;
    }

    /** Describes the ring with this JSON. */
    synchronized void hasRing(String json) {
        ring = json;
    }

    synchronized void hasLink(String store, String state) {
        links = List.of(Map.of("name", store, "state", state, "message", ""));
    }

    /** Deletes the keys that the test accepts. */
    synchronized void lose(Predicate<String> isDeleted) {
        keys.keySet().removeIf(isDeleted);
    }

    synchronized void hasConflictResolution(String mode) {
        conflictResolution = mode;
    }

    /** Refuses the lists with these queries. */
    synchronized void refuseLists(Predicate<String> queries, String reason) {
        isRefused = queries;
        listRefusal = reason;
    }

    /** Returns the queries of the lists that were served since the last call. */
    synchronized List<String> takeLists() {
        List<String> taken = List.copyOf(lists);
        lists.clear();
        return taken;
    }

    /** Adds a version beside the existing ones. */
    MemoryKeys with(String key, String value) {
        return with(key, value, "");
    }

    /** @param ttl such as 5000ms, or empty */
    synchronized MemoryKeys with(String key, String value, String ttl) {
        keys.computeIfAbsent(key, _ -> new ArrayList<>())
                .add(new Version(++writes, "text/plain", value.getBytes(StandardCharsets.UTF_8), now, ttl));
        return this;
    }

    /** Adds the version with which an import begins to write the siblings of a key. */
    synchronized void withMarkOfImport(String key) {
        keys.computeIfAbsent(key, _ -> new ArrayList<>())
                .add(new Version(++writes, "text/plain;stator-import=incomplete", new byte[1], now, ""));
    }

    /** Sets the wall clock of the store. */
    synchronized void at(Instant time) {
        now = time;
    }

    /** Lets the answers tell a time that is so far ahead of this machine's. */
    synchronized void tellsTime(Duration ahead) {
        clockAhead = Optional.of(ahead);
    }

    /** Refuses all puts of this key, or of this value. */
    synchronized void refuse(String text) {
        refusals.add(text);
    }

    synchronized void refuseNothing() {
        refusals.clear();
    }

    /** Does the next puts, and answers that it does not know whether they are on enough disks. */
    synchronized void doubt(int puts) {
        unknown = puts;
    }

    /** Returns the keys that a put was acknowledged for. */
    synchronized Set<String> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /** Returns how many writes took effect. */
    synchronized int writes() {
        return writes;
    }

    /** Returns all keys with their values, in order. */
    synchronized Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        keys.forEach((key, versions) -> {
            if (!versions.isEmpty()) {
                values.put(
                        key,
                        versions.stream()
                                .map(version -> new String(version.value(), StandardCharsets.UTF_8) + version.ttl())
                                .sorted()
                                .collect(Collectors.joining("|")));
            }
        });
        return values;
    }

    @Override
    public synchronized void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String path = exchange.getRequestURI().toString().replace("/v1/keys?key=", "/v1/keys/");
        if (path.equals("/v1/store")) {
            Object store = Map.of(
                    "name",
                    name,
                    "clusterId",
                    clusterId,
                    "links",
                    links,
                    "settings",
                    Map.of("partitions", 4, "conflictResolution", conflictResolution));
            answer(exchange, 200, "application/json", JSON.writeValueAsBytes(store));
        } else if (path.equals("/v1/ring") && !ring.isEmpty()) {
            answer(exchange, 200, "application/json", ring.getBytes(StandardCharsets.UTF_8));
        } else if (path.startsWith("/v1/keys?") && isRefused.test(path)) {
            problem(exchange, 400, "{\"detail\":\"" + listRefusal + "\"}");
        } else if (path.startsWith("/v1/keys?") && path.contains("&sums=") && !knowsSums.getAsBoolean()) {
            problem(exchange, 400, "{\"detail\":\"unknown query parameter 'sums'\"}");
        } else if (path.startsWith("/v1/keys?")) {
            lists.add(path);
            list(exchange, parameters(exchange.getRequestURI().getRawQuery()));
        } else if (path.startsWith("/v1/keys/")) {
            String key = URLDecoder.decode(path.substring("/v1/keys/".length()), StandardCharsets.UTF_8);
            switch (exchange.getRequestMethod()) {
                case "GET" -> get(exchange, keys.getOrDefault(key, List.of()));
                case "PATCH" -> {
                    exchange.getResponseHeaders().set("Allow", "GET, HEAD, PUT, DELETE");
                    problem(exchange, 405, "{\"detail\":\"PATCH is not allowed on this path\"}");
                }
                case "PUT" -> put(exchange, key, body);
                default -> {
                    keys.put(key, new ArrayList<>());
                    writes++;
                    answer(exchange, 204, "text/plain", new byte[0]);
                }
            }
        } else {
            problem(exchange, 404, "{\"detail\":\"no such path\"}");
        }
    }

    private void get(HttpExchange exchange, List<Version> versions) throws IOException {
        if (versions.isEmpty()) {
            problem(exchange, 404, "{}");
        } else if (versions.size() == 1) {
            Version only = versions.get(0);
            exchange.getResponseHeaders()
                    .set(
                            "Last-Modified",
                            DateTimeFormatter.RFC_1123_DATE_TIME.format(
                                    only.modified().atOffset(ZoneOffset.UTC)));
            only.expires(DateTimeFormatter.RFC_1123_DATE_TIME)
                    .ifPresent(end -> exchange.getResponseHeaders().set("Stator-Expires", end));
            answer(exchange, 200, only.type(), only.value());
        } else {
            Object siblings =
                    Map.of("siblings", versions.stream().map(MemoryKeys::json).toList());
            answer(exchange, 300, "application/json", JSON.writeValueAsBytes(siblings));
        }
    }

    private void put(HttpExchange exchange, String key, byte[] value) throws IOException {
        if (refusals.contains(key) || refusals.contains(new String(value, StandardCharsets.UTF_8))) {
            problem(exchange, 413, "{\"detail\":\"the value is too large\\u001b[2J\",\"outcome\":\"not-applied\"}");
            return;
        }
        String id = header(exchange, "Stator-Write-Id");
        String context = header(exchange, "Stator-Context");
        if (writeIds.putIfAbsent(key + " " + id, writes + 1) == null) {
            List<Integer> seen = Stream.of((context.isEmpty() ? "" + writes : context).split(",", -1))
                    .map(Integer::valueOf)
                    .toList();
            List<Version> versions = keys.computeIfAbsent(key, _ -> new ArrayList<>());
            versions.removeIf(version -> version.number() <= seen.get(0) || seen.contains(version.number()));
            versions.add(new Version(
                    ++writes, header(exchange, "Content-Type"), value, now, header(exchange, "Stator-Ttl")));
        }
        if (unknown > 0) {
            unknown--;
            problem(exchange, 507, "{\"detail\":\"one disk has it\",\"outcome\":\"unknown\"}");
            return;
        }
        acknowledged.add(key);
        exchange.getResponseHeaders()
                .set("Stator-Context", (context.isEmpty() ? "0" : context) + "," + writeIds.get(key + " " + id));
        answer(exchange, 204, "text/plain", new byte[0]);
    }

    private void list(HttpExchange exchange, Map<String, String> asked) throws IOException {
        Comparator<String> order = isInRingOrder
                ? Comparator.comparing((String key) -> Key.of(key).position(), Long::compareUnsigned)
                : Comparator.naturalOrder();
        List<String> wanted = keys.keySet().stream()
                .filter(key -> !asked.containsKey("after") || order.compare(key, asked.get("after")) > 0)
                .sorted(order)
                .filter(key -> key.startsWith(asked.getOrDefault("prefix", "")))
                .filter(key -> !keys.getOrDefault(key, List.of()).isEmpty())
                .filter(key -> isIn(asked.getOrDefault("segment", "0/1"), key))
                .toList();
        StringBuilder page = new StringBuilder();
        for (String key : wanted.subList(0, Math.min(PAGE_KEYS, wanted.size()))) {
            Map<String, Object> line = new LinkedHashMap<>();
            List<Version> versions = keys.getOrDefault(key, List.of());
            if (asked.containsKey("sums")) {
                line.put("sum", HexFormat.of().toHexDigits((long)
                        versions.stream().map(Version::number).toList().hashCode()));
            }
            line.put("key", key);
            Instant since = Instant.parse(asked.getOrDefault("valuesSince", Instant.EPOCH.toString()));
            if (versions.stream().allMatch(version -> version.modified().isBefore(since))) {
                page.append(JSON.writeValueAsString(line)).append('\n');
                continue;
            }
            line.put("size", 0);
            line.put("lastModified", now.toString());
            line.put("siblings", keys.getOrDefault(key, List.of()).size());
            if (asked.containsKey("values")) {
                line.put(
                        "versions",
                        keys.getOrDefault(key, List.of()).stream()
                                .map(MemoryKeys::json)
                                .toList());
            }
            page.append(JSON.writeValueAsString(line)).append('\n');
        }
        if (wanted.size() > PAGE_KEYS) {
            page.append(JSON.writeValueAsString(Map.of("after", wanted.get(PAGE_KEYS - 1))))
                    .append('\n');
        }
        answer(exchange, 200, "application/x-ndjson", page.toString().getBytes(StandardCharsets.UTF_8));
    }

    private boolean isIn(String segment, String key) {
        String[] numbers = segment.split("/", -1);
        int count = Integer.parseInt(numbers[1]);
        int index = isInRingOrder ? Key.of(key).partition(count) : Math.floorMod(key.hashCode(), count);
        return index == Integer.parseInt(numbers[0]);
    }

    private static Map<String, Object> json(Version version) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("version", "v" + version.number());
        json.put("contentType", version.type());
        json.put("lastModified", version.modified().toString());
        version.expires(DateTimeFormatter.ISO_INSTANT).ifPresent(end -> json.put("expires", end));
        json.put("value", Base64.getEncoder().encodeToString(version.value()));
        return json;
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> parameters = new TreeMap<>();
        for (String pair : query.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return parameters;
    }

    private void problem(HttpExchange exchange, int status, String json) throws IOException {
        answer(exchange, status, "application/problem+json", json.getBytes(StandardCharsets.UTF_8));
    }

    private void answer(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        clockAhead.ifPresent(ahead -> exchange.getResponseHeaders()
                .set("Stator-Time", Long.toString(Instant.now().plus(ahead).toEpochMilli())));
        exchange.getResponseHeaders().putIfAbsent("Stator-Context", List.of(Integer.toString(writes)));
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    private static String header(HttpExchange exchange, String name) {
        return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).orElse("");
    }
}
