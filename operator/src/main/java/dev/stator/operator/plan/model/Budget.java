package dev.stator.operator.plan.model;

import java.util.Collections;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What a store's PodDisruptionBudget says. An open budget allows the eviction of one of the pods that it selects, while
 * all of these are ready. A closed budget allows none. Neither keeps a pod that is pending or has ended, nor
 * does an open one keep an unready pod while all others are ready.
 *
 * @param minAvailable the number of selected pods but one; empty or {@link #ALL} if the budget is closed
 * @param exempt the pods that it does not select, which may all be evicted at once
 * @param hintHolders the nodes that held needed hints when they last answered. They are recorded with the budget, since
 *     the next operator cannot ask a node that is down
 */
public record Budget(OptionalInt minAvailable, Set<String> exempt, Set<String> hintHolders) {
    /**
     * Closes a budget while pods have no StatefulSet. Kubernetes counts such pods as healthy but not as expected, so
     * {@code maxUnavailable: 0} would allow evictions.
     */
    public static final int ALL = Integer.MAX_VALUE;

    public static final Budget CLOSED = new Budget(OptionalInt.empty(), Set.of(), Set.of());

    public Budget {
        exempt = Collections.unmodifiableSet(new TreeSet<>(exempt));
        hintHolders = Collections.unmodifiableSet(new TreeSet<>(hintHolders));
    }

    /**
     * The budget in the cluster, which a pass reads before anything else.
     *
     * @param isHeeded whether Kubernetes has computed its status; until then it evicts no selected pod that is ready
     * @param evicted the pods whose eviction it has allowed, and that may not be deleted yet
     */
    public record Live(Budget budget, boolean isHeeded, Set<String> evicted) {
        public static final Live MISSING = new Live(CLOSED, false, Set.of());
    }

    public boolean isOpen() {
        return minAvailable.orElse(ALL) != ALL;
    }

    public Budget withoutExemptionOf(Predicate<String> isNeeded) {
        Set<String> left = new TreeSet<>(exempt);
        left.removeIf(isNeeded);
        return new Budget(minAvailable, left, hintHolders);
    }
}
