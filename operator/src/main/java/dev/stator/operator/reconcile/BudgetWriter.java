package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.DisruptionBudget;
import dev.stator.operator.plan.absence.LaterFailures;
import dev.stator.operator.plan.model.Budget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the PodDisruptionBudget of one store. Kubernetes evicts an exempt pod whatever the state of the others, and a
 * pass over a large store takes many seconds. So a pod that fails ends the exemptions of the other owners of its
 * partitions at once, from another thread. Only a pass grants exemptions.
 */
final class BudgetWriter {
    /** Kubernetes writes the budget's status at the same moment, since it has seen the same pod fail. */
    private static final int ATTEMPTS_MAX = 5;

    private static final Logger log = LoggerFactory.getLogger(BudgetWriter.class);

    /** What the last pass that wrote the budget has decided. */
    private record Decision(KeyValueStore store, StoreApi api, LaterFailures failures) {}

    /** The pods that were unready at some time since the current pass began. */
    private final Set<String> failed = new HashSet<>();

    /** The version that the current pass has read, or that this object has made of it. */
    private Optional<PodDisruptionBudget> latest = Optional.empty();

    private @Nullable Decision decision;

    /** Begins a pass, which reads the pods afterwards and so sees all failures until now. */
    synchronized Optional<PodDisruptionBudget> read(KeyValueStore store, StoreApi api) {
        latest = api.budget();
        failed.clear();
        if (store.getSpec().paused() || latest.filter(api::controls).isEmpty()) {
            decision = null;
        }
        return latest;
    }

    /** Writes the budget of a pass; a conflict if another client has changed it since {@link #read}. */
    synchronized void write(KeyValueStore store, StoreApi api, Budget budget, LaterFailures failures) {
        Decision next = new Decision(store, api, failures);
        write(next, budget);
        decision = next;
    }

    /** Deletes the budget, if there is one; a conflict if another client has changed it since {@link #read}. */
    synchronized void delete(StoreApi api) {
        decision = null;
        latest.ifPresent(api::delete);
        latest = Optional.empty();
    }

    private void write(Decision by, Budget budget) {
        Budget safe = budget.withoutExemptionOf(node -> by.failures().isNeeded(node, failed));
        latest = Optional.of(by.api().applyBudget(DisruptionBudget.of(by.store(), safe), latest));
    }

    /** Returns whether a pod has failed since the pass began, without which the store cannot spare this node. */
    synchronized boolean isNeeded(String node) {
        return decision != null && decision.failures().isNeeded(node, failed);
    }

    /** Notes a pod that is not ready. If the budget cannot be written, that is left to the pass that the pod causes. */
    synchronized void podFailed(String pod) {
        Decision last = decision;
        if (!failed.add(pod) || last == null) {
            return;
        }
        Budget budget = DisruptionBudget.read(latest.orElseThrow()).budget();
        if (budget.exempt().stream().noneMatch(this::isNeeded)) {
            return;
        }
        for (int attempt = 1; ; attempt++) {
            try {
                write(last, budget);
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS_MAX) {
                    log.warn("the budget does not follow a failed pod yet pod={} cause={}", pod, e.getMessage());
                    return;
                }
            }
        }
    }
}
