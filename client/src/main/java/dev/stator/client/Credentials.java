package dev.stator.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What a client shows to a gateway: headers and a certificate. {@link ClientConfig} adds them. No message and no
 * {@link #toString} contains the value of a header or the key.
 */
public final class Credentials {
    public static final Credentials NONE = new Credentials(Map.of(), Optional.empty());

    private static final Pattern NAME = Pattern.compile("[a-z0-9!#$%&'*+.^_`|~-]+");
    private static final Pattern OF_THE_CLIENT =
            Pattern.compile("host|connection|expect|upgrade|te|transfer-encoding|range|accept(-encoding)?"
                    + "|(content|if)-.*|stator-(context|write-id|retry|ttl|expires|timeout|deadline)");

    /** A chain of certificates and the private key of the first, in PEM. */
    record Certificate(String chainPem, String keyPem) {}

    private final Map<String, Supplier<String>> headers;
    private final Optional<Certificate> certificate;

    private Credentials(Map<String, Supplier<String>> headers, Optional<Certificate> certificate) {
        this.headers = headers;
        this.certificate = certificate;
    }

    Credentials withHeader(String name, Supplier<String> value) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (!NAME.matcher(lower).matches()) { // not shown: it may be a whole line with its secret
            throw new IllegalArgumentException("the name of a header has only letters, digits and signs such as '-'");
        }
        if (OF_THE_CLIENT.matcher(lower).matches()) {
            throw new IllegalArgumentException("the header " + name + " cannot be given: the client sets it itself");
        }
        Map<String, Supplier<String>> more = new LinkedHashMap<>(headers);
        more.put(lower, Objects.requireNonNull(value));
        return new Credentials(more, certificate);
    }

    Credentials withCertificate(String chainPem, String keyPem) {
        return new Credentials(headers, Optional.of(new Certificate(chainPem, keyPem)));
    }

    Optional<Certificate> certificate() {
        return certificate;
    }

    /**
     * Returns the present headers, names and values in turn.
     *
     * @throws IllegalStateException if a header has no valid value
     */
    List<String> headers() {
        if (headers.isEmpty()) {
            return List.of();
        }
        List<String> all = new ArrayList<>();
        headers.forEach((name, value) -> Collections.addAll(all, name, valueOf(name, value)));
        return List.copyOf(all);
    }

    private static String valueOf(String name, Supplier<String> supplier) {
        String value;
        try {
            value = supplier.get().strip(); // a token from a file ends with a line break
        } catch (RuntimeException e) { // the caller's code must not end the loop's task
            String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
            throw new IllegalStateException("the header " + name + " has no value: " + reason, e);
        }
        if (value.chars().anyMatch(c -> c < ' ' || c > '~')) {
            throw new IllegalStateException("the header " + name + " must be one line of printable ASCII");
        }
        return value;
    }

    @Override
    public String toString() {
        return "Credentials[headers=" + headers.keySet() + ", hasCertificate=" + certificate.isPresent() + "]";
    }
}
