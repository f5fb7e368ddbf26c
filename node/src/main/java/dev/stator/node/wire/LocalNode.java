package dev.stator.node.wire;

import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;

/**
 * The identity of this node, which it sends in every handshake.
 *
 * @param endpoint the address of this node, for peers whose ring does not contain it yet
 */
public record LocalNode(String clusterId, DiskId id, Endpoint endpoint) {
    /**
     * Returns whether a node at the address can be of the same cluster. On Kubernetes a node's host name ends with its
     * Service and namespace. The ring on a copied disk has addresses in the namespace that it was copied from.
     */
    public boolean canBeWith(Endpoint other) {
        return !isInNamespace(endpoint)
                || !isInNamespace(other)
                || service(endpoint).equals(service(other));
    }

    private static boolean isInNamespace(Endpoint node) {
        return node.host().endsWith(".svc");
    }

    private static String service(Endpoint node) {
        return node.host().substring(node.host().indexOf('.'));
    }

    /** The URI in the certificate of the operator, which may publish rings. */
    String operatorUri() {
        return PeerCertificate.uriPrefix(clusterId) + "operator";
    }
}
