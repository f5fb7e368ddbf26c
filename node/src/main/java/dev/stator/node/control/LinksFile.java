package dev.stator.node.control;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.node.linkwire.LinkTarget;
import dev.stator.node.view.LinkedStore;
import dev.stator.ring.link.LinksDocument;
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
import java.util.Set;

/**
 * The linked stores as this node uses them: a {@link LinksDocument} with its addresses and certificates parsed.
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
        LinksDocument file = document(content);
        List<LinkedStore> stores = new ArrayList<>();
        List<LinkTarget> targets = new ArrayList<>();
        Set<String> ids = new HashSet<>(Set.of(ownClusterId));
        for (LinksDocument.Entry entry : file.stores()) {
            LinkedStore store = new LinkedStore(
                    entry.name().strip(),
                    entry.clusterId().strip(),
                    entry.isPaused(),
                    entry.sweep(),
                    entry.isRestored());
            if (!ids.add(store.clusterId())) {
                throw new IOException(store.name() + " has the cluster id of this store, or of another entry");
            }
            stores.add(store);
            targets.add(new LinkTarget(
                    store.clusterId(),
                    addresses(entry.address().strip()),
                    authorities(entry.ca().strip())));
        }
        LinksFile links = new LinksFile(stores, targets, file.unknownNames(), "");
        if (!file.namespace().isEmpty() && !ownHost.endsWith("." + file.namespace() + ".svc")) {
            return links.ofCopy("this store was copied from the namespace " + file.namespace());
        }
        return file.isCopy() ? links.ofCopy(file.copy()) : links;
    }

    /** A copy calls and trusts no store. Its links stay as paused ones, so that it can still replace its original. */
    LinksFile ofCopy(String reason) {
        List<LinkedStore> paused = stores.stream()
                .map(store -> new LinkedStore(store.name(), store.clusterId(), true, store.sweep(), store.isRestored()))
                .toList();
        return new LinksFile(paused, List.of(), unknownFields, reason);
    }

    private static LinksDocument document(byte[] content) throws IOException {
        try {
            return LinksDocument.fromMap(JSON.readValue(content, Object.class));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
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
