package dev.stator.e2e.model;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A request for one key, which can be sent by itself or in a batch.
 *
 * @param options by the names that they have in a batch
 */
record Request(String op, String key, Optional<String> body, Map<String, String> options) {
    private static final Map<String, String> HEADERS = Map.of(
            "contentType", "Content-Type",
            "context", "Stator-Context",
            "writeId", "Stator-Write-Id",
            "ttl", "Stator-Ttl",
            "ttlScope", "Stator-Ttl-Scope",
            "expires", "Stator-Expires",
            "ifMatch", "If-Match",
            "ifNoneMatch", "If-None-Match");

    static Request of(String op, String key) {
        return new Request(op, key, Optional.empty(), Map.of());
    }

    Request withBody(String type, String text) {
        return new Request(op, key, Optional.of(text), options).with("contentType", type);
    }

    Request with(String option, String value) {
        Map<String, String> more = new TreeMap<>(options);
        more.put(option, value);
        return new Request(op, key, body, more);
    }

    HttpRequest.Builder toHttp(String node) {
        HttpRequest.Builder http = HttpRequest.newBuilder(URI.create(node + "/v1/keys?key=" + encoded(key)))
                .method(
                        op.equals("touch") ? "POST" : op.toUpperCase(Locale.ROOT),
                        body.map(HttpRequest.BodyPublishers::ofString).orElseGet(HttpRequest.BodyPublishers::noBody));
        options.forEach((option, value) -> http.header(HEADERS.getOrDefault(option, option), value));
        return http;
    }

    ObjectNode toOperation() {
        ObjectNode operation = Json.object().put("op", op).put("key", key);
        body.ifPresent(text ->
                operation.put("value", Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        options.forEach(operation::put);
        return operation;
    }

    static String encoded(String parameter) {
        return URLEncoder.encode(parameter, StandardCharsets.UTF_8);
    }
}
