package dev.stator.client;

import java.net.URI;
import java.util.regex.Pattern;

/**
 * Where a node or a gateway serves the API.
 *
 * @param path stands before {@code /v1} in each request, such as {@code /cart}; percent-encoded, and empty for a node
 */
public record Address(String host, int port, String path) {
    private static final int DEFAULT_PORT = 8443;
    private static final Pattern PATH = Pattern.compile("(/[!-~&&[^?#]]*)?");
    private static final Pattern OF_THE_API = Pattern.compile("/v1(/(keys|batch|ring|store)(/.*)?)?/*");

    public Address {
        if (host.isEmpty() || port < 1 || port > 65535) {
            throw new IllegalArgumentException("invalid address: '" + host + "', port " + port);
        }
        if (!PATH.matcher(path).matches()) {
            throw new IllegalArgumentException("the path of an address begins with / and is percent-encoded: " + path);
        }
        path = path.replaceFirst("/+$", "");
    }

    /** An address without a path. */
    public Address(String host, int port) {
        this(host, port, "");
    }

    /**
     * Reads {@code host:port}, {@code [::1]:port}, or a URL of scheme https; the port is 8443 where none is named. The
     * path counts, unless it is one of the API itself, such as {@code /v1} or {@code /v1/keys}.
     */
    public static Address parse(String text) {
        URI uri;
        try {
            uri = URI.create(text.contains("://") ? text : "https://" + text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid node address: '" + text + "'", e);
        }
        String host = uri.getHost();
        if (!"https".equals(uri.getScheme()) || host == null) {
            throw new IllegalArgumentException("invalid node address: '" + text + "' (expected https://host:port)");
        }
        String path = URI.create(uri.toASCIIString()).getRawPath();
        return new Address(
                host,
                uri.getPort() < 0 ? DEFAULT_PORT : uri.getPort(),
                OF_THE_API.matcher(path).matches() ? "" : path);
    }

    /** Returns the value of the header {@code Host}. */
    String authority() {
        return host + ":" + port;
    }

    @Override
    public String toString() {
        return authority() + path;
    }
}
