package dev.stator.operator.plan.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The expiry times of the certificates in a store's Secrets. A time is empty if there is no readable certificate.
 *
 * @param users the expiry of the certificate for clients
 * @param nodes the expiry of the certificate that nodes show each other
 * @param openAddress the address by which the whole internet reaches port 8443
 * @param trouble the reason why clients do not see the certificate that they should see
 * @param warnedBefore how long before its end a certificate should have been renewed
 * @param secret the Secret with the certificate for clients, if the operator does not create it
 */
public record CertificateEnds(
        Optional<Instant> users,
        Optional<Instant> nodes,
        Optional<String> openAddress,
        Optional<Hold> trouble,
        Duration warnedBefore,
        Optional<String> secret) {
    /** No Secrets exist, or the operator did not read them. */
    public static final CertificateEnds NONE = new CertificateEnds(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Duration.ZERO, Optional.empty());
}
