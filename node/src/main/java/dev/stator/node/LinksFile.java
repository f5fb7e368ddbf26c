package dev.stator.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.node.view.LinkedStore;
import dev.stator.node.wire.LinkTarget;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The file that names the linked stores. The operator writes it, or {@code stator up --links}:
 *
 * <pre>
 * {"stores": [{"name": "us", "clusterId": "...", "address": "host:7001,other:7001", "ca": "PEM",
 *              "paused": false, "sweep": 12, "restored": false}]}
 * </pre>
 *
 * The operator adds its store's "namespace". The command adds "copy" in a directory that was copied or moved.
 *
 * @param copy why this store counts as a copy of the linked one, and what to do; empty in the original
 */
record LinksFile(List<LinkedStore> stores, List<LinkTarget> targets, Set<String> unknownFields, String copy) {
    private static final ObjectMapper JSON = new ObjectMapper();

    static final LinksFile NONE = new LinksFile(List.of(), List.of(), Set.of(), "");

    /** Stands in for a file that was never readable. As with any paused link, no deleted key is purged. */
    static final LinksFile UNREADABLE =
            new LinksFile(List.of(new LinkedStore("unknown", "?", true, 0, false)), List.of(), Set.of(), "");

    /** @throws IOException with the reason, if the content is no such file */
    static LinksFile parse(byte[] content, String ownClusterId, String ownHost) throws IOException {
        JsonNode file = JSON.readTree(content);
        JsonNode entries = file.path("stores");
        if (!entries.isArray()) {
            throw new IOException("it has no list 'stores'");
        }
        List<LinkedStore> stores = new ArrayList<>();
        List<LinkTarget> targets = new ArrayList<>();
        Set<String> ids = new HashSet<>(Set.of(ownClusterId));
        Set<String> unknown = new TreeSet<>(fieldsBeside(file, "name", "namespace", "copy", "stores"));
        for (JsonNode entry : entries) {
            unknown.addAll(fieldsBeside(entry, "name", "clusterId", "address", "ca", "paused", "sweep", "restored"));
            LinkedStore store = new LinkedStore(
                    text(entry, "name"),
                    text(entry, "clusterId"),
                    flag(entry, "paused"),
                    entry.path("sweep").asLong(),
                    flag(entry, "restored"));
            if (!ids.add(store.clusterId())) {
                throw new IOException(store.name() + " has the cluster id of this store, or of another entry");
            }
            stores.add(store);
            targets.add(new LinkTarget(
                    store.clusterId(), addresses(text(entry, "address")), authorities(text(entry, "ca"))));
        }
        LinksFile links = new LinksFile(stores, targets, unknown, "");
        String namespace = file.path("namespace").asText();
        if (!namespace.isEmpty() && !ownHost.endsWith("." + namespace + ".svc")) {
            return links.ofCopy("this store was copied from the namespace " + namespace);
        }
        return file.has("copy") ? links.ofCopy(text(file, "copy")) : links;
    }

    /** A copy calls and trusts no store. Its links stay as paused ones, so that it can still replace its original. */
    LinksFile ofCopy(String reason) {
        List<LinkedStore> paused = stores.stream()
                .map(store -> new LinkedStore(store.name(), store.clusterId(), true, store.sweep(), store.isRestored()))
                .toList();
        return new LinksFile(paused, List.of(), unknownFields, reason);
    }

    /** Unknown fields are no error, since a later operator may write them. */
    private static List<String> fieldsBeside(JsonNode object, String... known) {
        return object.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !List.of(known).contains(name))
                .toList();
    }

    private static String text(JsonNode entry, String field) throws IOException {
        String text = entry.path(field).asText("").strip();
        if (text.isEmpty()) {
            throw new IOException("a store has no '" + field + "'");
        }
        return text;
    }

    private static boolean flag(JsonNode entry, String field) throws IOException {
        if (entry.hasNonNull(field) && !entry.get(field).isBoolean()) {
            throw new IOException("'" + field + "' must be true or false, without quotes");
        }
        return entry.path(field).booleanValue();
    }

    private static List<InetSocketAddress> addresses(String text) throws IOException {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (String address : text.split("\\s*,\\s*", -1)) {
            int colon = address.lastIndexOf(':');
            try {
                String host = address.substring(0, colon).replaceAll("^\\[|]$", "");
                addresses.add(InetSocketAddress.createUnresolved(host, Integer.parseInt(address.substring(colon + 1))));
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                throw new IOException("the address '" + address + "' is not host:port", e);
            }
        }
        return addresses;
    }

    private static List<X509Certificate> authorities(String pem) throws IOException {
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (CertificateException e) {
            throw new IOException("a store's 'ca' is no certificate in PEM", e);
        }
    }
}
