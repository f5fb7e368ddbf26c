package dev.stator.node.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS contexts of a node: one for clients, unless they connect without TLS, and two for nodes, where both ends must
 * have a certificate of the internode authority. A new connection uses the current context; open connections keep
 * theirs.
 *
 * <p>A timer calls {@link #reloadIfChanged} to load changed files. If they are invalid, the node logs that once and
 * keeps the old contexts. It uses BoringSSL if available, otherwise the JDK's TLS, in version 1.2 or newer. The first
 * cipher is AES-128, the fastest secure one on server processors. Any thread may call the getters.
 */
public final class TlsContexts {
    private static final Logger LOG = LoggerFactory.getLogger(TlsContexts.class);

    /** By their JSSE names. Those of TLS 1.2 are the ones that HTTP/2 allows and that have forward secrecy. */
    private static final List<String> CIPHERS = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private static final List<String> CLIENT_PROTOCOLS = List.of("h2", "http/1.1");
    private static final List<String> INTERNODE_PROTOCOLS = List.of("stator/1", "http/1.1");
    private static final List<String> LINK_PROTOCOLS = List.of("stator-link/1");
    private static final List<String> DIALLING_PROTOCOLS = List.of("stator/1");

    private final Optional<PemFiles> httpFiles;
    private final PemFiles internodeFiles;
    private final SslProvider provider;

    private volatile Contexts contexts;
    private List<X509Certificate> linkedAuthorities = List.of();
    private @Nullable LinkContexts linkContexts;
    private byte @Nullable []
            refusedContent; // the last invalid content, already logged; used by the reloading thread only

    /** The contexts for linked stores, made when the first connection needs them. */
    private record LinkContexts(Credentials nodes, SslContext server, SslContext client) {}

    private record Contexts(
            Optional<SslContext> http,
            SslContext internodeServer,
            SslContext internodeClient,
            Credentials nodes,
            Credentials firstToExpire,
            byte[] content) {}

    /**
     * @param http the files for clients' connections; empty if the store has TLS disabled for clients
     * @param internode the files for connections between nodes, with an authority
     * @throws TlsFileException when the files cannot be used
     */
    public TlsContexts(Optional<PemFiles> http, PemFiles internode) {
        this(http, internode, OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK);
    }

    TlsContexts(Optional<PemFiles> http, PemFiles internode, SslProvider provider) {
        if (internode.authority().isEmpty()) {
            throw new IllegalArgumentException("the internode files need a CA");
        }
        this.httpFiles = http;
        this.internodeFiles = internode;
        this.provider = provider;
        this.contexts = build(content());
    }

    /** The context for clients' connections; empty if TLS is disabled for them. */
    public Optional<SslContext> http() {
        return contexts.http();
    }

    /** The context of the internode port, which requires a certificate of the internode authority. */
    public SslContext internodeServer() {
        return contexts.internodeServer();
    }

    /**
     * The context for dialling other nodes. It does not check host names: the internode handshake proves cluster and
     * disk ID.
     */
    public SslContext internodeClient() {
        return contexts.internodeClient();
    }

    /** Sets the authorities that the contexts for linked stores trust. Those of the internode port never do. */
    public synchronized void trustForLinks(List<X509Certificate> authorities) {
        linkedAuthorities = authorities;
        linkContexts = null;
    }

    public SslContext linkServer() {
        return linkContexts().server();
    }

    public SslContext linkClient() {
        return linkContexts().client();
    }

    private synchronized LinkContexts linkContexts() {
        Credentials nodes = contexts.nodes();
        if (linkContexts == null || linkContexts.nodes() != nodes) {
            List<X509Certificate> trusted = linkedAuthorities.isEmpty() ? nodes.authorities() : linkedAuthorities;
            linkContexts = new LinkContexts(
                    nodes,
                    contextOf(
                            internodeFiles,
                            server(nodes).trustManager(trusted).clientAuth(ClientAuth.REQUIRE),
                            LINK_PROTOCOLS),
                    contextOf(internodeFiles, client(nodes).trustManager(trusted), LINK_PROTOCOLS));
        }
        return linkContexts;
    }

    /** When the first of the node's certificates expires. */
    public Instant notAfter() {
        return contexts.firstToExpire().notAfter();
    }

    /** The beginning of the lifetime of the certificate that expires first. */
    public Instant notBefore() {
        return contexts.firstToExpire().notBefore();
    }

    /** Makes a context for connections of the node to itself, which need no check of its certificate. */
    public static SslContext ofOwnPort(String protocol) {
        try {
            return SslContextBuilder.forClient()
                    .trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .endpointIdentificationAlgorithm(null)
                    .applicationProtocolConfig(offering(List.of(protocol)))
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("a context without files cannot be made", e);
        }
    }

    /** The name of the TLS library, for the log. */
    public static String provider() {
        return OpenSsl.isAvailable() ? OpenSsl.versionString() : "JDK";
    }

    /** Loads changed files; true if the contexts are new. Blocks, so loops must not call it. One thread at a time. */
    public boolean reloadIfChanged() {
        byte @Nullable [] content = null;
        try {
            content = content();
            if (Arrays.equals(content, contexts.content()) || Arrays.equals(content, refusedContent)) {
                return false;
            }
            contexts = build(content);
        } catch (TlsFileException e) {
            byte[] refused = content == null ? new byte[0] : content;
            if (!Arrays.equals(refused, refusedContent)) {
                LOG.warn("the changed certificates cannot be used; the node keeps the old ones: {}", e.getMessage());
                refusedContent = refused;
            }
            return false;
        }
        refusedContent = null;
        LOG.info("certificates reloaded notAfter={}", notAfter());
        return true;
    }

    private byte[] content() {
        byte[] nodes = Credentials.contentOf(internodeFiles);
        byte[] clients = httpFiles.map(Credentials::contentOf).orElse(new byte[0]);
        byte[] both = Arrays.copyOf(nodes, nodes.length + clients.length);
        System.arraycopy(clients, 0, both, nodes.length, clients.length);
        return both;
    }

    private Contexts build(byte[] content) {
        Credentials nodes = Credentials.load(internodeFiles);
        Optional<Credentials> clients = httpFiles.map(Credentials::load);
        Credentials firstToExpire = clients.filter(
                        credentials -> credentials.notAfter().isBefore(nodes.notAfter()))
                .orElse(nodes);
        return new Contexts(
                clients.map(credentials ->
                        contextOf(httpFiles.orElseThrow(), serverOfClients(credentials), CLIENT_PROTOCOLS)),
                contextOf(
                        internodeFiles,
                        server(nodes).trustManager(nodes.authorities()).clientAuth(ClientAuth.REQUIRE),
                        INTERNODE_PROTOCOLS),
                contextOf(internodeFiles, client(nodes), DIALLING_PROTOCOLS),
                nodes,
                firstToExpire,
                content);
    }

    private static SslContextBuilder server(Credentials credentials) {
        return SslContextBuilder.forServer(credentials.key(), credentials.chain());
    }

    /** Mozilla's intermediate profile has these groups, and not Netty's secp521r1. The JDK's provider ignores them. */
    private static SslContextBuilder serverOfClients(Credentials credentials) {
        String[] groups = {"X25519MLKEM768", "x25519", "secp256r1", "secp384r1"};
        return server(credentials).option(OpenSslContextOption.GROUPS, groups);
    }

    private static SslContextBuilder client(Credentials credentials) {
        return SslContextBuilder.forClient()
                .keyManager(credentials.key(), credentials.chain())
                .trustManager(credentials.authorities())
                .endpointIdentificationAlgorithm(null);
    }

    private static ApplicationProtocolConfig offering(List<String> protocols) {
        return new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                protocols);
    }

    private SslContext contextOf(PemFiles files, SslContextBuilder builder, List<String> protocols) {
        try {
            return builder.sslProvider(provider)
                    .keyStoreType("JKS") // in memory only; the default would encrypt the key in 10,000 rounds
                    .protocols("TLSv1.3", "TLSv1.2")
                    .ciphers(CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                    .applicationProtocolConfig(offering(protocols))
                    .build();
        } catch (SSLException | IllegalArgumentException e) {
            throw new TlsFileException(files.certificate(), "cannot be used for TLS: " + e.getMessage(), e);
        }
    }
}
