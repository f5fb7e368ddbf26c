package dev.stator.operator.plan.model;

import java.util.Collections;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * What a store's PodDisruptionBudget says. An open budget allows the eviction of one of the pods that it selects, while
 * all of these are ready. A closed budget allows none.
 *
 * @param minAvailable the number of selected pods but one; empty if the budget is closed
 * @param exempt the pods that it does not select, which may all be evicted at once
 * @param hintHolders the nodes that held needed hints when they last answered. They are recorded with the budget, since
 *     the next operator cannot ask a node that is down
 */
public record Budget(OptionalInt minAvailable, Set<String> exempt, Set<String> hintHolders) {
    public static final Budget CLOSED = new Budget(OptionalInt.empty(), Set.of(), Set.of());

    public Budget {
        exempt = Collections.unmodifiableSet(new TreeSet<>(exempt));
        hintHolders = Collections.unmodifiableSet(new TreeSet<>(hintHolders));
    }

    /**
     * The budget in the cluster, which a pass reads before anything else.
     *
     * @param isHeeded whether Kubernetes has computed its status; until then it refuses all evictions of selected pods
     * @param evicted the pods whose eviction it has allowed, and that may not be deleted yet
     */
    public record Live(Budget budget, boolean isHeeded, Set<String> evicted) {
        public static final Live MISSING = new Live(CLOSED, false, Set.of());
    }

    public boolean isOpen() {
        return minAvailable.isPresent();
    }

    public Budget withoutExemptionOf(Predicate<String> isNeeded) {
        Set<String> left = new TreeSet<>(exempt);
        left.removeIf(isNeeded);
        return new Budget(minAvailable, left, hintHolders);
    }
}
