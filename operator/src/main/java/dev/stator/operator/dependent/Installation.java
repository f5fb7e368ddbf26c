package dev.stator.operator.dependent;

import dev.stator.operator.desired.Names;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One of several installations of the operator. A Lease in each namespace says which of them manages the stores there.
 * Two of different versions would replace each other's objects without end.
 */
@ForReleasesWithout(Addition.LATER_RIGHTS)
public final class Installation {
    private static final String LEASE = Names.OPERATOR + "-stores";
    private static final Duration RENEWED_AFTER = Duration.ofSeconds(30);
    private static final Duration EXPIRES_AFTER = Duration.ofMinutes(5); // a store at rest is checked each minute

    private final KubernetesClient client;
    private final Optional<String> id;
    private final Map<String, Instant> renewed = new ConcurrentHashMap<>();

    /** @param id the operator's own namespace; empty for an operator that is the only one */
    public Installation(KubernetesClient client, Optional<String> id) {
        this.client = client;
        this.id = id;
    }

    /**
     * Returns the other installation that manages the stores of the namespace. If there is none, this one does; a
     * conflict if another one begins at the same time.
     */
    public Optional<String> other(String namespace, Instant now) {
        boolean isRecent =
                now.isBefore(renewed.getOrDefault(namespace, Instant.MIN).plus(RENEWED_AFTER));
        if (id.isEmpty() || isRecent) {
            return Optional.empty();
        }
        try {
            @Nullable
            Lease lease = client.leases().inNamespace(namespace).withName(LEASE).get();
            if (lease != null && !id.get().equals(lease.getSpec().getHolderIdentity()) && isHeld(lease, now)) {
                return Optional.of(lease.getSpec().getHolderIdentity());
            }
            Lease ours = (lease == null ? new LeaseBuilder() : new LeaseBuilder(lease))
                    .editOrNewMetadata()
                    .withName(LEASE)
                    .withNamespace(namespace)
                    .endMetadata()
                    .withNewSpec()
                    .withHolderIdentity(id.get())
                    .withLeaseDurationSeconds((int) EXPIRES_AFTER.toSeconds())
                    .withRenewTime(now.atZone(ZoneOffset.UTC))
                    .endSpec()
                    .build();
            if (lease == null) {
                client.resource(ours).create();
            } else {
                client.resource(ours).update();
            }
        } catch (KubernetesClientException e) {
            if (!Refusals.isCauseOf(e)) {
                throw e;
            } // else the rights are those of an older operator, the namespace is being deleted, or a policy objects
        }
        renewed.put(namespace, now);
        return Optional.empty();
    }

    private static boolean isHeld(Lease lease, Instant now) {
        @Nullable ZonedDateTime last = lease.getSpec().getRenewTime();
        return last != null && now.isBefore(last.toInstant().plus(EXPIRES_AFTER));
    }
}
