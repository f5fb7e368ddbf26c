package dev.stator.operator;

import io.fabric8.kubernetes.client.Config;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adapts {@code HTTPS_PROXY} and {@code NO_PROXY} to fabric8. Clusters inject them into all pods, and fabric8
 * refuses some usual values even if the API server is exempt.
 */
final class ProxySettings {
    private static final Pattern WITH_PORT = Pattern.compile(".*:[0-9]+");

    /** fabric8 refuses all other entries of {@code NO_PROXY}. None of them can name the API server's address. */
    private static final Pattern EXEMPTION = Pattern.compile("[-0-9a-zA-Z./:]*");

    private ProxySettings() {}

    static Config normalised(Config config) {
        config.setHttpProxy(withPort(config.getHttpProxy()));
        config.setHttpsProxy(withPort(config.getHttpsProxy()));
        config.setNoProxy(Stream.of(Objects.requireNonNullElse(config.getNoProxy(), new String[0]))
                .map(entry -> entry.strip().replaceFirst("^\\*", "")) // all hosts end with the empty text
                .map(entry -> entry.replaceFirst("^([^:]+):[0-9]+$", "$1"))
                .filter(EXEMPTION.asMatchPredicate())
                .toArray(String[]::new));
        return config;
    }

    private static @Nullable String withPort(@Nullable String proxy) {
        if (proxy == null || proxy.isBlank()) {
            return null;
        }
        String address = proxy.strip().replaceFirst("/+$", "");
        return WITH_PORT.matcher(address).matches()
                ? address
                : address + (address.startsWith("https:") ? ":443" : ":80");
    }
}
