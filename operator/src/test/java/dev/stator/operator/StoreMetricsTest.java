package dev.stator.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.BackupStatus;
import dev.stator.operator.reconcile.LastPass;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StoreMetricsTest {

    @Test
    void backupIsDueBeforeTheFirstSuccessButNotInAStoppedStore() {
        BackupStatus.Success success =
                new BackupStatus.Success("1970-01-01T00:01:00Z", "1970-01-01T00:00:00Z", "first", "s3://backups", null);
        StoreMetrics metrics = new StoreMetrics(
                () -> true,
                () -> Map.of(
                        new ResourceID("new", "shop"),
                                passWith(new BackupStatus(null, null, null, "1970-01-01T01:00:00Z", null, null)),
                        new ResourceID("stopped", "shop"),
                                passWith(new BackupStatus(success, null, null, null, null, null))));

        assertThat(samples(metrics))
                .filteredOn(sample -> sample.startsWith("stator_backup"))
                .containsExactlyInAnyOrder(
                        "stator_backup_last_success_seconds[shop, new] 0.0",
                        "stator_backup_due_seconds[shop, new] 3600.0",
                        "stator_backup_last_success_seconds[shop, stopped] 60.0");
    }

    @Test
    void eachConditionHasItsStatusAndItsReason() {
        Condition lacking = new ConditionBuilder()
                .withType("QuorumAvailable")
                .withStatus("False")
                .withReason("TooFewOwners")
                .build();
        LastPass pass = new LastPass(List.of(lacking), Optional.empty(), false, true);

        StoreMetrics metrics = new StoreMetrics(() -> false, () -> Map.of(new ResourceID("cart", "shop"), pass));

        assertThat(samples(metrics))
                .containsExactly(
                        "stator_operator_ready[] 0.0",
                        "stator_store_condition[shop, cart, QuorumAvailable, False, TooFewOwners] 1.0",
                        "stator_store_check_failed[shop, cart] 1.0",
                        "stator_store_unavailable[shop, cart] 1.0");
    }

    private static LastPass passWith(BackupStatus backup) {
        return new LastPass(List.of(), Optional.of(backup), false, false);
    }

    private static List<String> samples(StoreMetrics metrics) {
        return metrics.collect().stream()
                .flatMap(family -> family.samples.stream())
                .map(sample -> sample.name + sample.labelValues + " " + sample.value)
                .toList();
    }
}
