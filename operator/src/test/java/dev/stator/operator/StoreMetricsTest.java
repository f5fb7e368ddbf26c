package dev.stator.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.BackupStatus;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoreMetricsTest {

    @Test
    void backupIsDueBeforeTheFirstSuccessButNotInAStoppedStore() {
        BackupStatus.Success success =
                new BackupStatus.Success("1970-01-01T00:01:00Z", "1970-01-01T00:00:00Z", "first", "s3://backups", null);
        Map<ResourceID, BackupStatus> backups = Map.of(
                new ResourceID("new", "shop"), new BackupStatus(null, null, null, "1970-01-01T01:00:00Z", null, null),
                new ResourceID("stopped", "shop"), new BackupStatus(success, null, null, null, null, null));

        StoreMetrics metrics = new StoreMetrics(Map::of, () -> backups);

        assertThat(metrics.collect().stream().flatMap(family -> family.samples.stream()))
                .map(sample -> sample.name + sample.labelValues + " " + sample.value)
                .containsExactlyInAnyOrder(
                        "stator_backup_last_success_seconds[shop, new] 0.0",
                        "stator_backup_due_seconds[shop, new] 3600.0",
                        "stator_backup_last_success_seconds[shop, stopped] 60.0");
    }
}
