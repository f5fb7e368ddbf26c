package dev.stator.operator.reconcile;

import dev.stator.operator.api.BackupStatus;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.plan.model.ConditionType;
import dev.stator.operator.plan.model.ConditionValue;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;

/**
 * What the last pass has left of a store for the metrics.
 *
 * @param hasFailed whether the pass ended with an exception, so that the conditions may be out of date
 */
public record LastPass(
        List<Condition> conditions, Optional<BackupStatus> backup, boolean isStopped, boolean hasFailed) {
    static LastPass of(KeyValueStore store, boolean hasFailed) {
        Optional<KeyValueStoreStatus> status = Optional.ofNullable(store.getStatus());
        return new LastPass(
                status.map(KeyValueStoreStatus::conditions).orElse(List.of()),
                status.map(KeyValueStoreStatus::backup),
                store.getSpec().stopped(),
                hasFailed);
    }

    /** Returns whether the store should serve, and has partitions with too few nodes. */
    public boolean isUnavailable() {
        return !isStopped
                && ConditionValue.find(conditions, ConditionType.QuorumAvailable)
                        .filter(condition -> condition.getStatus().equals("False"))
                        .isPresent();
    }
}
