package dev.stator.client;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the TLS context of a client: the authorities that it trusts, and the certificate that it shows. Authorities
 * from a file follow that file, so that a client outlasts the rotation of a CA. Open connections are not checked again.
 */
final class ClientTls {
    private static final Logger log = LoggerFactory.getLogger(ClientTls.class);

    /** Where Debian, Red Hat, SUSE, and Alpine and macOS keep the authorities of the system. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final Pattern END_LINE = Pattern.compile("-----END [^-]+-----");

    private final ClientConfig config;
    private final Optional<Path> file;
    private volatile SslContext context;
    private String trustedPem = "";
    private boolean hasWarned;

    /** @throws IllegalArgumentException if the CA, the certificate or its key cannot be read */
    ClientTls(ClientConfig config) {
        this.config = config;
        this.file = trustsSystem() ? bundleOfSystem() : config.caFile();
        try {
            Optional<String> pem = file.map(ClientTls::read).or(config::caPem);
            context = build(pem);
            trustedPem = pem.orElse("");
        } catch (UnreadableCaException e) {
            if (!trustsSystem()) {
                throw e;
            }
            log.warn("only Java's default CAs are trusted, since {}", e.getMessage());
            hasWarned = true;
            context = build(Optional.empty());
        }
    }

    /** Returns the context for a new connection. It does not block. */
    SslContext context() {
        return context;
    }

    /**
     * Reads the CA file again, and so must not run on the event loop. It compares the content, since a file may change
     * and keep its size and time. A new context has no sessions to resume, so a removed CA admits no new connection.
     */
    synchronized void followFile() {
        if (file.isEmpty() || Files.exists(file.get()) && !Files.isRegularFile(file.get())) {
            return; // a pipe is read once
        }
        try {
            String pem = read(file.get());
            if (!pem.equals(trustedPem)) {
                // Netty would skip a last certificate that is cut off, and trust only the others.
                if (!END_LINE.matcher(pem).find(Math.max(0, pem.lastIndexOf("-----BEGIN")))) {
                    throw new IllegalArgumentException("the CA file " + file.get() + " is empty or cut off");
                }
                context = build(Optional.of(pem));
                trustedPem = pem;
            }
            hasWarned = false;
        } catch (IllegalArgumentException e) {
            if (!hasWarned) {
                log.warn("the client keeps the CAs that it has, since {}", e.getMessage());
            }
            hasWarned = true;
        }
    }

    private boolean trustsSystem() {
        return config.caFile().isEmpty() && config.caPem().isEmpty();
    }

    /** Many Java runtimes have a list of their own, without the authorities that a company adds to its machines. */
    private static Optional<Path> bundleOfSystem() {
        return Optional.ofNullable(System.getenv("SSL_CERT_FILE"))
                .filter(name -> !name.isEmpty())
                .map(Path::of)
                .or(() ->
                        BUNDLES.stream().map(Path::of).filter(Files::isReadable).findFirst())
                .filter(bundle -> System.getProperty("javax.net.ssl.trustStore") == null);
    }

    /** Windows PowerShell writes UTF-16, with a byte-order mark. */
    private static String read(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            boolean isMarked = bytes.length > 0 && (bytes[0] == (byte) 0xFF || bytes[0] == (byte) 0xFE);
            return new String(bytes, isMarked ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UnreadableCaException("the CA file " + file + " cannot be read: " + e, e);
        }
    }

    private SslContext build(Optional<String> pem) {
        SslContextBuilder builder = SslContextBuilder.forClient().protocols("TLSv1.3", "TLSv1.2");
        pem.ifPresent(authorities -> trust(builder, authorities));
        config.credentials().certificate().ifPresent(certificate -> show(builder, certificate));
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new IllegalArgumentException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    private void trust(SslContextBuilder builder, String pem) {
        try {
            if (trustsSystem()) {
                Set<X509Certificate> all = authoritiesOfJava();
                CertificateFactory.getInstance("X.509")
                        .generateCertificates(stream(pem))
                        .forEach(certificate -> all.add((X509Certificate) certificate));
                builder.trustManager(all);
            } else {
                builder.trustManager(stream(pem));
            }
        } catch (IllegalArgumentException | GeneralSecurityException e) {
            String name = file.map(path -> "the CA file " + path).orElse("the CA");
            throw new UnreadableCaException(name + " is not a PEM certificate: " + e.getMessage(), e);
        }
    }

    private static Set<X509Certificate> authoritiesOfJava() throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        Set<X509Certificate> authorities = new HashSet<>();
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509TrustManager x509) {
                Collections.addAll(authorities, x509.getAcceptedIssuers());
            }
        }
        return authorities;
    }

    private static void show(SslContextBuilder builder, Credentials.Certificate certificate) {
        if (certificate.keyPem().contains("BEGIN ENCRYPTED")
                || certificate.keyPem().contains("4,ENCRYPTED")) {
            throw new IllegalArgumentException(
                    "the key of the client certificate has a password: 'openssl pkey -in KEY' prints it without one");
        }
        try {
            builder.keyManager(stream(certificate.chainPem()), stream(certificate.keyPem()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    certificate.chainPem().contains("-----BEGIN CERTIFICATE-----")
                            ? "the client certificate needs its key in PEM, as PKCS#8 without a password, which"
                                    + " 'openssl pkey -in KEY' prints: " + e.getMessage()
                            : "the client certificate is not a PEM certificate",
                    e);
        }
    }

    private static InputStream stream(String pem) {
        return new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8));
    }
}
