package dev.stator.node.wire;

import java.net.URI;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** The URIs in the certificate of the other side; TLS has already checked its signature. */
public record PeerCertificate(List<String> uris) {
    /** The type of a URI among a certificate's alternative names (RFC 5280). */
    private static final int URI = 6;

    public static PeerCertificate of(SSLSession session) {
        try {
            Collection<List<?>> names =
                    ((X509Certificate) session.getPeerCertificates()[0]).getSubjectAlternativeNames();
            return new PeerCertificate(Stream.ofNullable(names)
                    .flatMap(Collection::stream)
                    .filter(name -> name.get(0).equals(URI))
                    .map(name -> name.get(1).toString())
                    .toList());
        } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
            return new PeerCertificate(List.of());
        }
    }

    /** The prefix of the URI in the certificates of a cluster's nodes and of its operator. */
    static String uriPrefix(String clusterId) {
        return "stator://" + clusterId + "/";
    }

    public boolean isOfCluster(String clusterId) {
        return uris.stream().anyMatch(uri -> uri.startsWith(uriPrefix(clusterId)));
    }

    /** Whether its owner may publish rings. */
    boolean isOperator(LocalNode local) {
        return uris.contains(local.operatorUri());
    }
}
