package dev.stator.operator.desired;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.model.Budget;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds and reads a store's PodDisruptionBudget.
 *
 * <p>An open budget has {@code minAvailable}: Kubernetes subtracts {@code maxUnavailable} from the replicas of the
 * StatefulSets whose pods it sees, so it would miss a pool whose only pod is gone. An unready pod is evicted only while
 * all other selected pods are ready, since it may hold a last copy.
 */
public final class DisruptionBudget {
    private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";
    private static final String HINT_HOLDERS = "stator.dev/hint-holders";

    private DisruptionBudget() {}

    public static PodDisruptionBudget of(KeyValueStore store, Budget budget) {
        Names names = Names.of(store);
        boolean hasMinimum = budget.minAvailable().isPresent();
        PodDisruptionBudget object = new PodDisruptionBudgetBuilder()
                .withMetadata(StoreObjects.metadata(store, names.store(), names.labels()))
                .withNewSpec()
                .withMinAvailable(
                        hasMinimum ? new IntOrString(budget.minAvailable().getAsInt()) : null)
                .withMaxUnavailable(hasMinimum ? null : new IntOrString(0))
                .withUnhealthyPodEvictionPolicy("IfHealthyBudget")
                .withNewSelector()
                .withMatchLabels(names.selector())
                .withMatchExpressions(
                        budget.exempt().isEmpty()
                                ? List.of()
                                : List.of(
                                        new LabelSelectorRequirement(POD_NAME, "NotIn", List.copyOf(budget.exempt()))))
                .endSelector()
                .endSpec()
                .build();
        if (!budget.hintHolders().isEmpty()) {
            object.getMetadata().getAnnotations().put(HINT_HOLDERS, String.join(" ", budget.hintHolders()));
        }
        return object;
    }

    public static Budget.Live read(PodDisruptionBudget object) {
        Optional<PodDisruptionBudgetStatus> status = Optional.ofNullable(object.getStatus());
        Budget budget = new Budget(
                Stream.ofNullable(object.getSpec().getMinAvailable())
                        .flatMap(least -> Stream.ofNullable(least.getIntVal()))
                        .map(OptionalInt::of)
                        .findFirst()
                        .orElse(OptionalInt.empty()),
                Stream.ofNullable(object.getSpec().getSelector())
                        .flatMap(selector -> selector.getMatchExpressions().stream())
                        .flatMap(others -> others.getValues().stream())
                        .collect(Collectors.toSet()),
                Stream.ofNullable(object.getMetadata().getAnnotations().get(HINT_HOLDERS))
                        .flatMap(holders -> Stream.of(holders.split(" ", -1)))
                        .collect(Collectors.toSet()));
        return new Budget.Live(
                budget,
                status.filter(known -> Objects.equals(
                                known.getObservedGeneration(),
                                object.getMetadata().getGeneration()))
                        .isPresent(),
                status.map(known -> known.getDisruptedPods().keySet()).orElse(Set.of()));
    }
}
