package dev.stator.operator.desired;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.operator.api.ClientService;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.Links;
import dev.stator.operator.certificate.AlternativeName;
import dev.stator.operator.certificate.Credential;
import dev.stator.operator.link.LinkCopy;
import dev.stator.operator.link.LinkState;
import dev.stator.operator.plan.model.Volume;
import dev.stator.ring.link.LinksDocument;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds and reads the objects of links: the Service, the Secret that users copy, and the recorded {@link LinkState}.
 * The state is in a Secret of its own, which stays as long as the volumes. The Secret that pods mount has it too,
 * beside the nodes' file, so either of the two may be deleted.
 */
@ForReleasesWithout(Addition.LINK_QUORUMS)
public final class LinkObjects {
    private static final String STATE = "link-state.json";
    private static final String ADDRESS = "address";
    private static final String CLUSTER_ID = "cluster-id";
    private static final String CA = "ca.crt";
    /** All links must fit twice into one Secret, which holds 1 MiB. */
    private static final int ENTRY_BYTES_MAX = 8_192;

    /** Without it, an internal load balancer of Google Cloud admits only its own region. */
    private static final String GLOBAL_ACCESS = "networking.gke.io/internal-load-balancer-allow-global-access";

    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    private LinkObjects() {}

    /** Builds the Service. It names the pods' port by number, since a new named port would restart them. */
    public static Service service(KeyValueStore store, Links links, Optional<Service> live) {
        ServicePort port = StoreObjects.port("link", links.service().port());
        port.setTargetPort(new IntOrString(Names.LINK));
        Service service = ClientAccess.service(
                store, Names.of(store).link(), links.service().settings(), port, live);
        Map<String, String> selector = Names.of(store).labels();
        selector.remove("app.kubernetes.io/name"); // some policies refuse two Services with equal selectors
        service.getSpec().setSelector(selector);
        if (links.service().type() == ClientService.Type.LoadBalancer) {
            service.getMetadata().getAnnotations().putIfAbsent(GLOBAL_ACCESS, "true");
        }
        return service;
    }

    /** Returns where other stores reach this one; empty while its load balancer has no address. */
    public static Optional<String> address(Names names, Links links, Optional<Service> live) {
        if (links.address() != null) {
            return Optional.of(links.address());
        }
        Optional<String> host = links.service().type() == ClientService.Type.LoadBalancer
                ? live.flatMap(service ->
                                new LoadBalancer(service).names().stream().findFirst())
                        .map(AlternativeName::text)
                : Optional.of(names.link() + "." + names.namespace() + ".svc");
        return host.map(name -> (name.contains(":") ? "[" + name + "]" : name) + ":"
                + links.service().port());
    }

    /** Builds the Secret that users copy to other stores. It holds no key. */
    public static Secret contact(KeyValueStore store, String clusterId, String address, TlsSecrets tls) {
        return TlsSecrets.secret(
                store,
                Names.of(store).link(),
                TlsSecrets.OPAQUE,
                Map.of(ADDRESS, address, CLUSTER_ID, clusterId, CA, Credential.pem(tls.internodeAuthorities())));
    }

    /** Returns whether copies of the earlier Secret lack the address or an authority of the later one. */
    public static boolean outdates(Secret later, Secret earlier) {
        return !text(later, ADDRESS).equals(text(earlier, ADDRESS))
                || !authorities(text(earlier, CA)).containsAll(authorities(text(later, CA)));
    }

    /** Reads a copy of such a Secret. */
    public static LinkCopy copy(Optional<Secret> secret, Instant now) {
        if (secret.isEmpty()) {
            return unusable("does not exist");
        }
        String address = text(secret.get(), ADDRESS);
        String clusterId = text(secret.get(), CLUSTER_ID);
        List<X509Certificate> authorities = authorities(text(secret.get(), CA));
        if (address.length() > ENTRY_BYTES_MAX
                || !Stream.of(address.split(",", -1)).allMatch(one -> one.matches(Links.ADDRESS_PATTERN))) {
            return unusable("has no host:port as " + ADDRESS);
        } else if (!clusterId.matches("[-A-Za-z0-9_.]{1,63}")) {
            return unusable("has no valid " + CLUSTER_ID);
        } else if (authorities.isEmpty()) {
            return unusable("has no certificates of at most " + ENTRY_BYTES_MAX + " bytes as " + CA);
        } else if (authorities.stream()
                .allMatch(one -> one.getNotAfter().toInstant().isBefore(now))) {
            return unusable("is old, and its " + CA + " has expired");
        }
        return new LinkCopy.Contact(clusterId, address, Credential.pem(authorities));
    }

    private static LinkCopy unusable(String problem) {
        return new LinkCopy.Unusable(
                problem + ": copy the Secret NAME-link, which the other store has once it has spec.links");
    }

    private static List<X509Certificate> authorities(String pem) {
        try {
            return pem.length() > ENTRY_BYTES_MAX ? List.of() : Credential.certificates(pem);
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Builds the Secret that records the state. */
    public static Secret record(KeyValueStore store, LinkState state, List<Volume> volumes) {
        return KeptAuthority.of(
                TlsSecrets.secret(
                        store,
                        Names.of(store).linkState(),
                        TlsSecrets.OPAQUE,
                        Map.of(STATE, JSON.valueToTree(state).toString())),
                volumes);
    }

    /** Returns the recorded state of this cluster; empty if it never had links. */
    public static Optional<LinkState> recorded(KeyValueStore store, String clusterId, Map<String, Secret> existing) {
        Names names = Names.of(store);
        return Stream.of(names.linkState(), names.internode())
                .flatMap(name -> Stream.ofNullable(existing.get(name)))
                .flatMap(secret -> parse(secret, store).stream())
                .filter(state -> state.clusterId().equals(clusterId))
                .findFirst();
    }

    /** The record of an older operator names no resource. It belongs to the Secret's owner, which a restore drops. */
    private static Optional<LinkState> parse(Secret secret, KeyValueStore store) {
        try {
            if (!(JSON.readTree(text(secret, STATE)) instanceof ObjectNode state)) {
                return Optional.empty();
            }
            if (!state.has("resourceUid")) {
                state.put(
                        "resourceUid",
                        secret.hasOwnerReferenceFor(store) ? store.getMetadata().getUid() : "");
                state.putArray("accountUids");
            }
            return Optional.of(JSON.treeToValue(state, LinkState.class));
        } catch (JsonProcessingException e) {
            return Optional.empty(); // the other Secret has it
        }
    }

    /** Returns the entries for the Secret that pods mount. */
    static Map<String, String> mounted(LinkState state, ObjectMeta resource) {
        List<LinksDocument.Entry> stores = state.stores().stream()
                .map(store -> new LinksDocument.Entry(
                        state.uniqueName(store),
                        store.contact().clusterId(),
                        store.contact().address(),
                        store.contact().ca(),
                        store.paused() || !state.belongsTo(resource),
                        store.sweep(),
                        store.restored(),
                        Map.of()))
                .toList();
        LinksDocument file = new LinksDocument(state.name(), state.namespace(), stores, "", Map.of());
        Map<String, String> entries =
                new TreeMap<>(Map.of(STATE, JSON.valueToTree(state).toString()));
        if (!state.name().isEmpty()) {
            entries.put(LinksDocument.FILE_NAME, JSON.valueToTree(file.toMap()).toString());
        }
        if (!state.accountUids().isEmpty()) { // not in links.json, where older nodes report unknown fields
            entries.put("link-accounts", String.join("\n", state.accountUids()));
        }
        return entries;
    }

    private static String text(Secret secret, String entry) {
        return TlsSecrets.parse(secret, text -> text.apply(entry).strip()).orElse("");
    }
}
