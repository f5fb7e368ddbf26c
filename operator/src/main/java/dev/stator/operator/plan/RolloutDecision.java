package dev.stator.operator.plan;

import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.model.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a {@link Rollout} has decided about the pods of older templates. */
public sealed interface RolloutDecision {
    /** All pods are of the newest template. */
    record Done() implements RolloutDecision {}

    /**
     * These pods are replaced together.
     *
     * @param left the number of outdated pods, these included
     * @param progress how many pods are done, in words
     */
    record Replace(List<NodePod> pods, int left, String progress) implements RolloutDecision {
        /** Returns the replacement of the first pod only. */
        Replace alone() {
            return new Replace(pods.subList(0, 1), left, progress);
        }

        /** Returns the replacement of the pods with these names. */
        public Replace only(Set<String> names) {
            return new Replace(
                    pods.stream().filter(pod -> names.contains(pod.name())).toList(), left, progress);
        }

        /** Returns whether the pods are ready. Otherwise none of them is. */
        public boolean areServing() {
            return pods.get(0).isReady();
        }
    }

    /** @param progress how many pods are done, in words */
    record Wait(Hold hold, String progress, Meanwhile meanwhile) implements RolloutDecision {
        public Wait(Hold hold, String progress) {
            this(hold, progress, Meanwhile.NOTHING);
        }
    }

    /** What the operator does while a rollout waits. */
    enum Meanwhile {
        NOTHING,
        /** The budget exempts no member for one pass, so that the next one sees all evictions that it has allowed. */
        CLOSE_BUDGET,
        /** The template works on many pods, so the next store may be upgraded. */
        END_TURN
    }

    /** The pods are as the resource asks. Those of the newer operator version replace them later. */
    record Later(Hold hold) implements RolloutDecision {}

    /** Returns whether the rollout evicts pods that serve, or closes the budget in order to do that. */
    default boolean isEvicting() {
        return this instanceof Replace replace && replace.areServing() || does(Meanwhile.CLOSE_BUDGET);
    }

    default boolean does(Meanwhile step) {
        return this instanceof Wait wait && wait.meanwhile() == step;
    }

    /** Returns the wait that takes the place of a decision that {@link #isEvicting}, if evictions are refused. */
    default Wait kept() {
        Hold hold = Hold.waiting(
                Reason.KeptByDisruptionBudget,
                "a PodDisruptionBudget or a webhook blocks the eviction of a pod, for example because another pod is"
                        + " missing");
        return new Wait(hold, this instanceof Replace replace ? replace.progress() : ((Wait) this).progress());
    }

    /** Returns what is left to do, as a sentence; empty if all pods are of the newest template. */
    default Optional<String> unfinished() {
        if (this instanceof Replace replace) {
            return Optional.of(replace.left() + " pods still have an older template");
        }
        return heldBy().map(hold -> "waiting: " + hold.message());
    }

    /** Returns what the decision waits for. */
    default Optional<Hold> heldBy() {
        if (this instanceof Wait wait) {
            return Optional.of(wait.hold());
        }
        return this instanceof Later later ? Optional.of(later.hold()) : Optional.empty();
    }
}
