package dev.stator.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The settings of a client.
 *
 * @param endpoints nodes, or the store's Service. The client fetches the ring from them, and uses them where no member
 *     answers
 * @param caPem certificate authority of the store, in PEM. Without it and without a file, those of the JVM and of the
 *     system are trusted
 * @param timeout time for one operation with all its attempts, at most 10 s. A longer timeout survives longer faults, a
 *     shorter one reports them sooner
 * @param connectionsPerNode the most connections, and so the most pending requests, to one node; further requests wait
 * @param isRingAware whether to send each key to an owner. The client then fetches the ring every 15 seconds. For a
 *     single request that does not pay: any node serves every key
 * @param credentials for a gateway in front of the store
 * @param patience how long operations go on after their timeout; not at all by default
 * @param caFile a file that takes the place of {@code caPem}; see {@link #withCaFile}
 */
public record ClientConfig(
        List<Address> endpoints,
        Optional<String> caPem,
        Duration timeout,
        int connectionsPerNode,
        boolean isRingAware,
        Credentials credentials,
        Patience patience,
        Optional<Path> caFile) {
    public static final Duration TIMEOUT_MAX = Duration.ofSeconds(10);

    public ClientConfig {
        endpoints = List.copyOf(endpoints);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("a client needs at least one endpoint");
        }
        if (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException("a timeout is 1 ms to 10 s, not " + timeout);
        }
        if (connectionsPerNode < 1) {
            throw new IllegalArgumentException("connectionsPerNode must be positive: " + connectionsPerNode);
        }
    }

    /** Settings without a CA file. */
    public ClientConfig(
            List<Address> endpoints,
            Optional<String> caPem,
            Duration timeout,
            int connectionsPerNode,
            boolean isRingAware,
            Credentials credentials,
            Patience patience) {
        this(endpoints, caPem, timeout, connectionsPerNode, isRingAware, credentials, patience, Optional.empty());
    }

    /** Settings without patience. */
    public ClientConfig(
            List<Address> endpoints,
            Optional<String> caPem,
            Duration timeout,
            int connectionsPerNode,
            boolean isRingAware,
            Credentials credentials) {
        this(endpoints, caPem, timeout, connectionsPerNode, isRingAware, credentials, Patience.NONE);
    }

    /** Settings without credentials. */
    public ClientConfig(
            List<Address> endpoints,
            Optional<String> caPem,
            Duration timeout,
            int connectionsPerNode,
            boolean isRingAware) {
        this(endpoints, caPem, timeout, connectionsPerNode, isRingAware, Credentials.NONE);
    }

    /** Returns the default settings: a timeout of 5 s, up to 64 connections to each node, each key to its owner. */
    public static ClientConfig of(List<Address> endpoints, String caPem) {
        return new ClientConfig(endpoints, Optional.of(caPem), Duration.ofSeconds(5), 64, true);
    }

    /** Returns the default settings with a CA file that the client follows. See {@link #withCaFile}. */
    public static ClientConfig of(List<Address> endpoints, Path caFile) {
        return of(endpoints, "").withCaFile(caFile);
    }

    /** Returns settings with which all requests go to a gateway, whose authority the system or the JVM trusts. */
    public static ClientConfig ofGateway(Address gateway) {
        return new ClientConfig(List.of(gateway), Optional.empty(), Duration.ofSeconds(5), 64, false);
    }

    /** Returns settings that trust only the authorities in this PEM. */
    public ClientConfig withCa(String pem) {
        return new ClientConfig(
                endpoints, Optional.of(pem), timeout, connectionsPerNode, isRingAware, credentials, patience);
    }

    /**
     * Returns settings that trust only the authorities in this PEM file, as it is when a connection is opened. While
     * the file is missing, empty or cut off, its last good content counts. If it has none at the start, {@link
     * StatorClient#open} throws an {@link UnreadableCaException}.
     */
    public ClientConfig withCaFile(Path file) {
        return new ClientConfig(
                endpoints,
                Optional.empty(),
                timeout,
                connectionsPerNode,
                isRingAware,
                credentials,
                patience,
                Optional.of(file));
    }

    /**
     * Returns settings with which each request carries this header. All requests then go to the endpoints, so that no
     * other host sees it.
     *
     * @param value is asked for each request on the client's event loop, and so must not block. If it throws, the
     *     request is not sent, and its result has the reason
     */
    public ClientConfig withHeader(String name, Supplier<String> value) {
        return with(credentials.withHeader(name, value));
    }

    /** Returns settings that send {@code Authorization: Bearer} and this token. See {@link #withHeader}. */
    public ClientConfig withBearerToken(Supplier<String> token) {
        return withHeader("Authorization", () -> "Bearer " + token.get().strip());
    }

    /**
     * Returns settings that show this certificate to a server that asks for one. All requests then go to the endpoints.
     *
     * @param certificatePem the certificate, followed by any intermediate ones
     * @param keyPem its private key, as PKCS#8 without a password
     */
    public ClientConfig withClientCertificate(String certificatePem, String keyPem) {
        return with(credentials.withCertificate(certificatePem, keyPem));
    }

    private ClientConfig with(Credentials more) {
        return new ClientConfig(endpoints, caPem, timeout, connectionsPerNode, false, more, patience, caFile);
    }

    public ClientConfig withTimeout(Duration newTimeout) {
        return new ClientConfig(
                endpoints, caPem, newTimeout, connectionsPerNode, isRingAware, credentials, patience, caFile);
    }

    /** Returns settings for a job that rather waits for the store than fails. */
    public ClientConfig withPatience(Patience newPatience) {
        return new ClientConfig(
                endpoints, caPem, timeout, connectionsPerNode, isRingAware, credentials, newPatience, caFile);
    }

    public ClientConfig withConnectionsPerNode(int connections) {
        return new ClientConfig(endpoints, caPem, timeout, connections, isRingAware, credentials, patience, caFile);
    }

    /** Returns settings with which all requests go to the endpoints. */
    public ClientConfig withoutRing() {
        return new ClientConfig(endpoints, caPem, timeout, connectionsPerNode, false, credentials, patience, caFile);
    }
}
