package dev.stator.operator;

import dev.stator.operator.api.BackupStatus;
import dev.stator.operator.reconcile.LastPass;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Exports the state of stores as the operator sees it, since a store without nodes exports nothing itself. */
final class StoreMetrics extends Collector {
    private static final List<String> STORE = List.of("namespace", "store");

    private final BooleanSupplier isReady;
    private final Supplier<Map<ResourceID, LastPass>> stores;

    StoreMetrics(BooleanSupplier isReady, Supplier<Map<ResourceID, LastPass>> stores) {
        this.isReady = isReady;
        this.stores = stores;
    }

    @Override
    public List<MetricFamilySamples> collect() {
        GaugeMetricFamily ready = new GaugeMetricFamily(
                "stator_operator_ready",
                "1 while the operator receives changes from Kubernetes.",
                isReady.getAsBoolean() ? 1 : 0);
        GaugeMetricFamily conditions = new GaugeMetricFamily(
                "stator_store_condition",
                "1 for the current status and reason of each condition of a store.",
                List.of("namespace", "store", "type", "status", "reason"));
        GaugeMetricFamily failed = new GaugeMetricFamily(
                "stator_store_check_failed", "1 if the operator's last check of a store ended with an error.", STORE);
        GaugeMetricFamily unavailable = new GaugeMetricFamily(
                "stator_store_unavailable",
                "1 while a store that should serve has partitions without a quorum.",
                STORE);
        GaugeMetricFamily succeeded = new GaugeMetricFamily(
                "stator_backup_last_success_seconds",
                "When the newest backup was complete, in seconds since 1970; 0 before the first.",
                STORE);
        GaugeMetricFamily due = new GaugeMetricFamily(
                "stator_backup_due_seconds", "When the next backup is overdue, in seconds since 1970.", STORE);
        stores.get().forEach((store, pass) -> {
            String namespace = store.getNamespace().orElse("");
            List<String> labels = List.of(namespace, store.getName());
            pass.conditions()
                    .forEach(condition -> conditions.addMetric(
                            List.of(
                                    namespace,
                                    store.getName(),
                                    condition.getType(),
                                    condition.getStatus(),
                                    condition.getReason()),
                            1));
            failed.addMetric(labels, pass.hasFailed() ? 1 : 0);
            unavailable.addMetric(labels, pass.isUnavailable() ? 1 : 0);
            pass.backup().ifPresent(backup -> {
                BackupStatus.Success last = backup.lastSuccess();
                succeeded.addMetric(labels, last == null ? 0 : seconds(last.time()));
                if (backup.dueBy() != null) {
                    due.addMetric(labels, seconds(backup.dueBy()));
                }
            });
        });
        return List.of(ready, conditions, failed, unavailable, succeeded, due);
    }

    private static double seconds(String time) {
        return (double) Instant.parse(time).getEpochSecond();
    }
}
