package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.Rebalance;
import dev.stator.operator.certificate.AlternativeName;
import dev.stator.operator.certificate.CertificateAuthority;
import dev.stator.operator.certificate.CertificateAuthority.Purpose;
import dev.stator.operator.certificate.Credential;
import dev.stator.operator.certificate.GivenCertificate;
import dev.stator.operator.certificate.InternodeIdentity;
import dev.stator.operator.certificate.Renewal;
import dev.stator.operator.certificate.VouchedNames;
import dev.stator.operator.plan.model.CertificateEnds;
import dev.stator.ring.change.RebalanceSettings;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of a store as Secrets. A certificate stays while it is good: the current authority has signed it,
 * and more than a third of its lifetime is left. Otherwise it is created again. Each authority has a Secret with its
 * key, which is written first. The other Secrets follow from it, so an operator that is killed in between does no harm.
 *
 * <p>A new authority takes over without an interruption. At first clients and nodes trust both authorities.
 * Certificates of the old one stay until they are due, and only then the new one signs them. So clients that trust the
 * Secrets' {@code ca.crt} have had days to load the new authority. The old one is removed a day after its last
 * certificate.
 *
 * @param secrets the Secrets, in the order in which they are written
 * @param operator the certificate that the operator shows to nodes
 * @param internodeAuthorities the authorities that the operator trusts there
 */
public record TlsSecrets(List<Secret> secrets, Credential operator, List<X509Certificate> internodeAuthorities) {
    static final Duration LEAF_VALIDITY = Duration.ofDays(90);
    /** The time that Secrets need to reach every pod, with a large margin. */
    private static final Duration SPREAD = Duration.ofDays(1);

    /** The time that users have at least to copy a new internode authority to linked stores. */
    private static final Duration SPREAD_TO_LINKS = Duration.ofDays(14);

    static final String OPAQUE = "Opaque";
    private static final String TLS = "kubernetes.io/tls";

    public TlsSecrets {
        secrets = List.copyOf(secrets);
        internodeAuthorities = List.copyOf(internodeAuthorities);
    }

    /** @param existing the store's Secrets by name */
    public static TlsSecrets of(
            KeyValueStore store, String clusterId, Map<String, Secret> existing, ServerTls serving, Instant now) {
        return new Draft(store, existing, serving, now).complete(clusterId);
    }

    /** Returns the cluster that the nodes' certificates name; empty if there are none. */
    public static Optional<String> clusterId(KeyValueStore store, Map<String, Secret> existing) {
        Names names = Names.of(store);
        return certificate(existing, names.internodeKey(), "operator.crt")
                .or(() -> certificate(existing, names.internode(), "tls.crt"))
                .flatMap(InternodeIdentity::clusterId);
    }

    /** Returns when the certificates in the Secrets expire, and the problems of port 8443. */
    public static CertificateEnds ends(KeyValueStore store, Map<String, Secret> existing, ServerTls serving) {
        Names names = Names.of(store);
        Optional<X509Certificate> users = certificate(existing, names.tls(), "tls.crt");
        Optional<X509Certificate> nodes = certificate(existing, names.internode(), "tls.crt");
        return new CertificateEnds(
                users.map(TlsSecrets::end),
                nodes.map(TlsSecrets::end),
                serving.openAddress(),
                serving.trouble(),
                Stream.of(users, nodes)
                        .flatMap(Optional::stream)
                        .min(Comparator.comparing(TlsSecrets::end))
                        .map(Renewal::warnedBefore)
                        .orElse(Duration.ZERO),
                GivenSecret.name(store));
    }

    /** Returns when the nodes of a linked store begin to use a new authority; empty if they use the newest. */
    public static Optional<Instant> authorityChange(Names names, Map<String, Secret> existing) {
        return certificate(existing, names.internode(), "ca.crt")
                .flatMap(authority -> certificate(existing, names.internode(), "tls.crt")
                        .filter(leaf -> !Draft.isSignedBy(leaf, authority))
                        .map(leaf -> replacedAt(leaf, authority, SPREAD_TO_LINKS)));
    }

    /** A certificate that is due stays until a new authority has had its time to spread, but not beyond its end. */
    private static Instant replacedAt(X509Certificate leaf, X509Certificate authority, Duration spread) {
        Instant known = authority.getNotBefore().toInstant().plus(spread);
        return Collections.max(List.of(Renewal.dueAt(leaf), Collections.min(List.of(known, end(leaf)))));
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    private static Optional<X509Certificate> certificate(Map<String, Secret> existing, String secret, String entry) {
        return parse(existing.get(secret), text -> Credential.firstCertificate(text.apply(entry)));
    }

    private static List<X509Certificate> certificates(Map<String, Secret> existing, String secret, String entry) {
        return parse(existing.get(secret), text -> Credential.certificates(text.apply(entry)))
                .orElse(List.of());
    }

    /**
     * Parses entries of a Secret; a missing entry is an empty text. The result is empty if the operator did not write
     * these texts, and the operator then replaces them.
     */
    static <T> Optional<T> parse(@Nullable Secret secret, Function<UnaryOperator<String>, T> parser) {
        try {
            return Optional.ofNullable(secret)
                    .map(Secret::getData)
                    .map(data -> parser.apply(entry -> decoded(data.getOrDefault(entry, ""))));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.US_ASCII);
    }

    /** Returns the nodes' identity on the internode port. All nodes of a store have the same. */
    public static AlternativeName nodes(KeyValueStore store, String clusterId) {
        return InternodeIdentity.node(clusterId, store.getMetadata().getName());
    }

    static Secret secret(KeyValueStore store, String name, String type, Map<String, String> texts) {
        Map<String, String> data = new TreeMap<>();
        texts.forEach((key, text) ->
                data.put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII))));
        return new SecretBuilder()
                .withMetadata(StoreObjects.metadata(store, name, Names.of(store).labels()))
                .withType(type)
                .withData(data)
                .build();
    }

    private record Draft(KeyValueStore store, Map<String, Secret> existing, ServerTls serving, Instant now) {

        TlsSecrets complete(String clusterId) {
            Names names = Names.of(store);
            Credential users = authority(names.caKey(), "ca", names.store() + " CA");
            List<X509Certificate> usersTrusted = trusted(users, names.caKey(), names.ca());
            GivenCertificate server = server(users, usersTrusted);
            Credential internode = authority(names.internodeKey(), "ca", names.store() + " internode CA");
            List<X509Certificate> nodesTrusted = trusted(internode, names.internodeKey(), names.internode());
            Credential nodes = leaf(
                    names.internode(),
                    "tls",
                    internode,
                    nodesTrusted,
                    names.store(),
                    List.of(nodes(store, clusterId)),
                    Purpose.PEER);
            Credential operator = leaf(
                    names.internodeKey(),
                    "operator",
                    internode,
                    nodesTrusted,
                    "operator",
                    List.of(InternodeIdentity.operator(clusterId)),
                    Purpose.CLIENT);
            List<X509Certificate> forUsers = forUsers(usersTrusted, server);
            List<X509Certificate> forNodes =
                    stillNeeded(nodesTrusted, List.of(nodes.certificate(), operator.certificate()));
            Map<String, String> mounted = new TreeMap<>(pair(nodes.certificatePem(), nodes.keyPem(), forNodes));
            LinkObjects.recorded(store, clusterId, existing)
                    .map(state -> LinkObjects.mounted(state, store.getMetadata()))
                    .ifPresent(mounted::putAll);
            mounted.put(RebalanceSettings.FILE_NAME, rebalanceSettings());
            List<Secret> secrets = List.of(
                    secret(
                            store,
                            names.caKey(),
                            OPAQUE,
                            Map.of("ca.crt", Credential.pem(forUsers), "ca.key", users.keyPem())),
                    secret(store, names.ca(), OPAQUE, Map.of("ca.crt", Credential.pem(forUsers))),
                    secret(store, names.tls(), TLS, pair(server.chainPem(), server.keyPem(), forUsers)),
                    secret(
                            store,
                            names.internodeKey(),
                            OPAQUE,
                            Map.of(
                                    "ca.crt", Credential.pem(forNodes),
                                    "ca.key", internode.keyPem(),
                                    "operator.crt", operator.certificatePem(),
                                    "operator.key", operator.keyPem())),
                    secret(store, names.internode(), TLS, mounted));
            return new TlsSecrets(secrets, operator, forNodes);
        }

        /** A paused store keeps its settings, although its certificates are renewed. */
        private String rebalanceSettings() {
            Rebalance wanted = store.getSpec().rebalance();
            return parse(existing.get(Names.of(store).internode()), text -> text.apply(RebalanceSettings.FILE_NAME))
                    .filter(before -> store.getSpec().paused() && !before.isEmpty())
                    .orElse(new RebalanceSettings(wanted.maxConcurrentTransfers(), wanted.targetP99Millis()).text());
        }

        /**
         * Returns the certificate for port 8443. That is the certificate in the user's Secret. If it cannot be used, it
         * is the user's previous one until that expires. Otherwise the store's own authority signs one.
         */
        private GivenCertificate server(Credential users, List<X509Certificate> trusted) {
            return serving.given().or(() -> givenBefore(users)).orElseGet(() -> {
                Names names = Names.of(store);
                Credential own =
                        leaf(names.tls(), "tls", users, trusted, names.store(), serving.names(), Purpose.SERVER);
                return new GivenCertificate(List.of(own.certificate()), own.key(), List.of());
            });
        }

        private Optional<GivenCertificate> givenBefore(Credential users) {
            if (GivenSecret.name(store).isEmpty()) {
                return Optional.empty();
            }
            return parse(
                            existing.get(Names.of(store).tls()),
                            text -> GivenCertificate.ofPem(
                                    text.apply("tls.crt"), text.apply("tls.key"), text.apply("ca.crt")))
                    .filter(before -> isValid(before.leaf()) && !isSignedBy(before.leaf(), users.certificate()));
        }

        /**
         * Returns the authorities that clients trust. The first is always the store's own, since it may have to sign.
         */
        private List<X509Certificate> forUsers(List<X509Certificate> trusted, GivenCertificate server) {
            Set<X509Certificate> authorities = new LinkedHashSet<>(stillNeeded(trusted, List.of(server.leaf())));
            authorities.addAll(server.authorities());
            return List.copyOf(authorities);
        }

        private static Map<String, String> pair(String certificate, String key, List<X509Certificate> authorities) {
            return Map.of("tls.crt", certificate, "tls.key", key, "ca.crt", Credential.pem(authorities));
        }

        private Credential authority(String secret, String entry, String commonName) {
            return read(secret, entry)
                    .filter(known -> !Renewal.isDue(known.certificate(), now))
                    .orElseGet(
                            () -> CertificateAuthority.create(commonName, now).credential());
        }

        /** Returns the authority that signs, and then earlier authorities in these Secrets that are still valid. */
        private List<X509Certificate> trusted(Credential signing, String... secrets) {
            Set<X509Certificate> trusted = new LinkedHashSet<>(List.of(signing.certificate()));
            for (String secret : secrets) {
                for (X509Certificate before : certificates(existing, secret, "ca.crt")) {
                    if (isValid(before)) {
                        trusted.add(before);
                    }
                }
            }
            return List.copyOf(trusted);
        }

        /** Removes earlier authorities once all their certificates are out of use. */
        private List<X509Certificate> stillNeeded(List<X509Certificate> trusted, List<X509Certificate> leaves) {
            X509Certificate signing = trusted.get(0);
            return trusted.stream()
                    .filter(authority -> authority.equals(signing)
                            || leaves.stream().anyMatch(leaf -> isYoung(leaf) || isSignedBy(leaf, authority)))
                    .toList();
        }

        private boolean isValid(X509Certificate certificate) {
            return certificate.getNotAfter().toInstant().isAfter(now);
        }

        private boolean isYoung(X509Certificate certificate) {
            return certificate.getNotBefore().toInstant().plus(SPREAD).isAfter(now);
        }

        private Credential leaf(
                String secret,
                String entry,
                Credential authority,
                List<X509Certificate> trusted,
                String commonName,
                List<AlternativeName> alternativeNames,
                Purpose purpose) {
            Duration spread = purpose == Purpose.PEER && store.getSpec().links() != null ? SPREAD_TO_LINKS : SPREAD;
            return read(secret, entry)
                    .filter(known -> !now.isAfter(replacedAt(known.certificate(), authority.certificate(), spread)))
                    .filter(known -> trusted.stream()
                            .filter(any -> isNamesake(any, authority)) // clients may also trust authorities of the user
                            .anyMatch(any -> isSignedBy(known.certificate(), any)))
                    .filter(known -> VouchedNames.of(known.certificate()).are(alternativeNames))
                    .orElseGet(() -> new CertificateAuthority(authority)
                            .issue(commonName, alternativeNames, purpose, LEAF_VALIDITY, now));
        }

        private Optional<Credential> read(String secret, String entry) {
            return parse(
                    existing.get(secret),
                    text -> Credential.ofPem(text.apply(entry + ".crt"), text.apply(entry + ".key")));
        }

        private static boolean isNamesake(X509Certificate one, Credential authority) {
            return one.getSubjectX500Principal().equals(authority.certificate().getSubjectX500Principal());
        }

        private static boolean isSignedBy(X509Certificate leaf, X509Certificate authority) {
            try {
                leaf.verify(authority.getPublicKey());
                return true;
            } catch (GeneralSecurityException e) {
                return false;
            }
        }
    }
}
