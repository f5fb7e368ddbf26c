package dev.stator.operator;

import dev.stator.operator.desired.Names;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the Lease that decides which of several operators works. An operator ends once it notices that it has lost the
 * Lease. If its requests hang, another one may have begun by then, so two can work at once for a while. An operator
 * that is stopped releases the Lease, so that the next one need not wait until it expires.
 */
final class Leadership {
    private static final Logger log = LoggerFactory.getLogger(Leadership.class);
    private static final int LOST = 1;

    private final KubernetesClient client;
    private final String namespace;
    private final String name;
    private volatile boolean isEnding;

    /**
     * @param namespace the namespace of the Lease
     * @param name the name of this process, unique among the operators
     */
    Leadership(KubernetesClient client, String namespace, String name) {
        this.client = client;
        this.namespace = namespace;
        this.name = name;
    }

    LeaderElectionConfiguration configuration() {
        return LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(Names.OPERATOR)
                .withLeaseNamespace(namespace)
                .withIdentity(name)
                .withLeaderCallbacks(new LeaderCallbacks(() -> {}, this::stopLeading, leader -> {}))
                .buildForTest(false); // turns off the framework's exit, which never ends inside of a shutdown hook
    }

    private void stopLeading() {
        if (!isEnding) {
            log.error("the leader Lease is lost: this operator exits, and another one takes over");
            Runtime.getRuntime().halt(LOST);
        }
    }

    /** Stops the operator, and releases the Lease after that. */
    void end(Operator operator) {
        isEnding = true;
        operator.stop();
        try {
            giveBack();
        } catch (KubernetesClientException e) {
            log.warn("the leader Lease could not be released, and will expire cause={}", e.getMessage());
        }
    }

    private void giveBack() {
        Resource<Lease> lease = client.leases().inNamespace(namespace).withName(Names.OPERATOR);
        Lease held = lease.get();
        // The framework releases a Lease by a merge patch without the holder, which leaves the holder in place.
        if (held != null && name.equals(held.getSpec().getHolderIdentity())) {
            client.resource(new LeaseBuilder(held)
                            .editSpec()
                            .withHolderIdentity("")
                            .endSpec()
                            .build())
                    .update();
            log.info("the leader Lease is released");
        }
    }
}
