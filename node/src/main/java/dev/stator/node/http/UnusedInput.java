package dev.stator.node.http;

import dev.stator.node.http.key.Checksums;
import dev.stator.node.http.key.RequestOptions;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Incoming;
import dev.stator.node.http.message.Refused;
import dev.stator.ring.text.Spelling;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the parts of a request that ask for something which the node does not do. A write is refused if it might
 * otherwise do something else than was meant. All other requests are served, and {@code Stator-Ignored} names the
 * parts. Headers that are meant for proxies, such as those of logins and traces, are none of the node's concern.
 */
final class UnusedInput {
    private static final String OF_WRITES =
            "Stator-Context, Stator-Write-Id, Stator-Retry, Stator-Ttl, Stator-Ttl-Scope, "
                    + "Stator-Expires, Stator-Timeout, Stator-Deadline, If-Match and If-None-Match";
    private static final List<String> STEMS_OF_WRITES =
            List.of("context", "writeid", "retry", "ttl", "expir", "timeout", "deadline");
    private static final Pattern UNENCODED = Pattern.compile("(?i)binary|[78]bit");
    private static final Pattern WITH_MAX_AGE = Pattern.compile("(?i).*max-age=[1-9].*");

    private UnusedInput() {}

    /** The value of {@code Stator-Ignored}; empty if the node heeds the whole request. */
    static String of(Incoming request) throws Refused {
        HttpMethod method = request.head().method();
        Set<String> names = new TreeSet<>();
        Iterator<Map.Entry<CharSequence, CharSequence>> headers =
                request.head().headers().iteratorCharSequence();
        while (headers.hasNext()) {
            Map.Entry<CharSequence, CharSequence> header = headers.next();
            String name = header.getKey().toString().toLowerCase(Locale.ROOT);
            if (isIgnored(request.head(), name, header.getValue())) {
                names.add(name);
            }
        }
        if (request.hasBody() && !takesBody(method)) {
            names.add("body");
        }
        if (request.hasTrailers()) {
            names.add("trailers");
        }
        String all = names.isEmpty() ? "" : String.join(", ", names);
        return all.length() > Headers.IGNORED_CHARS_MAX ? all.substring(0, Headers.IGNORED_CHARS_MAX) + "..." : all;
    }

    private static boolean isIgnored(HttpRequest head, String name, CharSequence value) throws Refused {
        HttpMethod method = head.method();
        boolean writesValue = method.equals(HttpMethod.PUT) || method.equals(HttpMethod.PATCH);
        return switch (name) {
            case "stator-timeout", "stator-deadline" -> false;
            case "stator-context", "stator-write-id", "stator-retry" -> Incoming.isRead(method);
            case "stator-ttl" -> !takesBody(method) || RequestOptions.prefersExpires(head.headers());
            case "stator-ttl-scope" ->
                !method.equals(HttpMethod.PATCH) && onlyOnReads(method, "Stator-Ttl-Scope is only for a patch");
            case "content-md5" -> !takesBody(method);
            case "stator-expires" -> !takesBody(method) || RequestOptions.prefersTtl(head.headers());
            case "content-digest", "repr-digest", "digest" ->
                !takesBody(method) || Checksums.knownIn(value.toString()).isEmpty();
            // a program that copies a key may send all headers of the answer back
            case "stator-siblings", "stator-write", "stator-time", "stator-ignored", "last-modified" -> true;
            case "if-modified-since", "if-unmodified-since", "if-range" -> true;
            case "expires", "idempotency-key", "content-language", "content-disposition" -> true;
            case "content-transfer-encoding" -> !UNENCODED.matcher(value).matches();
            case "cache-control" -> writesValue && WITH_MAX_AGE.matcher(value).matches();
            case "if-match", "if-none-match" -> false;
            case "range", "content-range" ->
                onlyOnReads(
                        method,
                        "a write concerns the whole value and allows no Range or Content-Range (RFC 9110 §14.5)");
            case "x-http-method-override" ->
                !method.name().equalsIgnoreCase(value.toString())
                        && onlyOnReads(method, "X-HTTP-Method-Override is not supported: send the method itself");
            default -> isUnknown(method, name);
        };
    }

    private static boolean takesBody(HttpMethod method) {
        return method.equals(HttpMethod.PUT) || method.equals(HttpMethod.PATCH) || method.equals(HttpMethod.POST);
    }

    private static boolean isUnknown(HttpMethod method, String name) throws Refused {
        boolean isOurs = name.startsWith("stator") || name.startsWith("x-stator");
        if (isOurs && isMisspelt(name) || name.startsWith("if") && name.contains("match")) {
            return onlyOnReads(method, "unknown header '" + name + "': a write takes " + OF_WRITES);
        }
        return isOurs || name.equals("ttl") || name.endsWith("-ttl");
    }

    /** Was a header of writes meant? Other names may be those of a gateway or an application. */
    private static boolean isMisspelt(String name) {
        String word = name.replaceAll("^(x-)?stator|[^a-z]", "");
        return STEMS_OF_WRITES.stream().anyMatch(stem -> word.startsWith(stem) || Spelling.isTypoOf(word, stem));
    }

    private static boolean onlyOnReads(HttpMethod method, String refusal) throws Refused {
        if (!Incoming.isRead(method)) {
            throw Refused.badRequest(refusal);
        }
        return true;
    }
}
