package dev.stator.operator.admin;

import dev.stator.operator.certificate.AlternativeName;
import dev.stator.operator.certificate.Credential;
import dev.stator.operator.plan.model.NodeReport;
import dev.stator.ring.DiskId;
import dev.stator.ring.RingState;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Talks to the nodes of a store. Any thread may call; a call blocks for seconds at most. Results lack the nodes that do
 * not answer.
 */
public interface Nodes {
    /** A node and its current IP address. */
    record Address(String name, String ip) {}

    /**
     * The certificates for connections to the nodes of a store.
     *
     * @param authorities one of these must have signed the certificate of each node
     */
    record Access(Credential operator, List<X509Certificate> authorities, AlternativeName nodes) {
        public Access {
            authorities = List.copyOf(authorities);
        }
    }

    /** Returns the reports of nodes, by name. */
    SortedMap<String, NodeReport> reports(List<Address> nodes);

    /**
     * Sends the ring to these nodes, and returns once they have it on disk. Returns an error for each node that failed.
     */
    List<String> publish(RingState ring, List<Address> nodes, Access access);

    /** Returns the ring that a node holds. */
    Optional<RingState> ring(Address node, Access access);

    /**
     * Lets a quarantined node serve with the data on its disk; the node records that and restarts. Returns the node's
     * error, if any.
     */
    Optional<String> acceptRollback(DiskId diskId, Address node, Access access);
}
