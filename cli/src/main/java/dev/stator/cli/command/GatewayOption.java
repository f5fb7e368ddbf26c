package dev.stator.cli.command;

import dev.stator.cli.local.Failure;
import dev.stator.client.ClientConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The credentials for a gateway in front of a store (docs/operate/GATEWAY.md). Every user of a machine can read command
 * lines, so secrets come from files or from the environment, and no message repeats them.
 */
final class GatewayOption {
    private static final String TOKEN_VARIABLE = "STATOR_TOKEN";
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i).*(auth|cookie|token|secret|passw|jwt|session|credential|key).*");

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A gateway's bearer token; the file may change (default: the variable STATOR_TOKEN).")
    private @Nullable Path tokenFile;

    @Option(
            names = "--header",
            paramLabel = "'NAME: VALUE'",
            description = "A header for a gateway. Do not use it for secrets.")
    private List<String> headers = new ArrayList<>();

    @Option(
            names = "--header-file",
            paramLabel = "FILE",
            description = "Headers for a gateway, one per line; their values may change.")
    private @Nullable Path headerFile;

    @Option(names = "--cert", paramLabel = "FILE", description = "A client certificate for a gateway, in PEM.")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Its private key, unless --cert has it.")
    private @Nullable Path key;

    boolean isGiven() {
        return tokenFile != null || !headers.isEmpty() || headerFile != null || certificate != null || key != null;
    }

    ClientConfig addedTo(ClientConfig plain) throws Failure, UsageException {
        if (key != null && certificate == null) {
            throw new UsageException("--key is the private key of --cert FILE, which is missing");
        }
        ClientConfig config = withHeaderFile(withHeaders(withToken(plain)));
        if (certificate == null) {
            return config;
        }
        String chain = TextFile.read(certificate);
        return config.withClientCertificate(chain, key == null ? chain : TextFile.read(key));
    }

    private ClientConfig withToken(ClientConfig config) throws Failure {
        if (tokenFile != null) {
            SecretFile file = new SecretFile("--token-file", tokenFile);
            return config.withBearerToken(() -> bare(file.text()));
        }
        String token = System.getenv().getOrDefault(TOKEN_VARIABLE, "");
        return token.isBlank() ? config : config.withBearerToken(() -> bare(token));
    }

    /** A token is often copied together with its scheme. */
    private static String bare(String token) {
        return token.strip().replaceFirst("(?i)^bearer +", "");
    }

    private ClientConfig withHeaders(ClientConfig plain) throws UsageException {
        ClientConfig config = plain;
        for (String header : headers) {
            String[] parts = header.split(":", 2);
            if (parts.length < 2) {
                throw new UsageException("--header must be like 'X-Tenant: shop'");
            }
            try {
                config = config.withHeader(parts[0].strip(), () -> parts[1]);
            } catch (IllegalArgumentException e) {
                throw new UsageException("--header: " + e.getMessage());
            }
            if (SECRET_NAME.matcher(parts[0]).matches()) {
                throw new UsageException("--header would show " + parts[0].strip() + " in the list of processes: use "
                        + "--token-file FILE, " + TOKEN_VARIABLE + " or --header-file FILE");
            }
        }
        return config;
    }

    private ClientConfig withHeaderFile(ClientConfig plain) throws Failure {
        if (headerFile == null) {
            return plain;
        }
        SecretFile file = new SecretFile("--header-file", headerFile);
        ClientConfig config = plain;
        try {
            for (Map.Entry<String, String> first : headersIn(file.text()).entrySet()) {
                config = config.withHeader(
                        first.getKey(), () -> headersIn(file.text()).getOrDefault(first.getKey(), first.getValue()));
            }
        } catch (IllegalArgumentException e) {
            throw new Failure(headerFile + ": " + e.getMessage(), e);
        }
        return config;
    }

    private static Map<String, String> headersIn(String text) {
        Map<String, String> found = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line : text.lines().map(String::strip).toList()) {
            String[] parts = line.split(":", 2);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            } else if (parts.length < 2) {
                throw new IllegalArgumentException("each line must be like 'Name: value'");
            }
            found.put(parts[0].strip(), parts[1]);
        }
        return found;
    }
}
