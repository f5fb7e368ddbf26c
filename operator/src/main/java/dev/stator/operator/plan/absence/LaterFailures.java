package dev.stator.operator.plan.absence;

import java.util.Collection;
import java.util.Set;

/**
 * Tells what it means for a decision of {@link Absences} if further pods fail. It holds neither rings nor reports, so
 * it is small enough to be kept until the next decision.
 */
public final class LaterFailures {
    private final OwnedPartitions owned;
    private final Set<String> impaired;
    private final Set<String> hintHolders;

    LaterFailures(OwnedPartitions owned, Collection<String> impaired, Collection<String> hintHolders) {
        this.owned = owned;
        this.impaired = Set.copyOf(impaired);
        this.hintHolders = Set.copyOf(hintHolders);
    }

    /** Returns whether the node must stay because of one of these pods, which the decision took for healthy. */
    public boolean isNeeded(String node, Collection<String> failed) {
        return failed.stream()
                .filter(other -> !other.equals(node) && !impaired.contains(other))
                .anyMatch(other ->
                        owned.share(node, other) || mayHoldHintsFor(node, other) || mayHoldHintsFor(other, node));
    }

    private boolean mayHoldHintsFor(String holder, String owner) {
        return hintHolders.contains(holder) && owned.isOwner(owner);
    }
}
