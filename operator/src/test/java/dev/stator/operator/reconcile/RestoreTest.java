package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeJobs;
import dev.stator.operator.fake.FakeOperator;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code spec.restoreFrom} fills a new store once, and Ready waits for it. */
class RestoreTest {
    private static final String JOB = "cart-restore";
    private static final String RESTORED = CART + "  restoreFrom: {source: 's3://backups/old', secretName: s3}\n";
    private static final String BACKUPS = "  backup: {schedule: '@hourly', destination: 's3://backups/cart'}\n";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final FakeJobs jobs = new FakeJobs(cluster);

    @Test
    void jobWaitsForTheNodesAndReadyAndBackupsWaitForTheJob() {
        cluster.apply(RESTORED + BACKUPS);
        cluster.work(2);
        assertThat(state()).isEqualTo("Waiting");
        assertThat(jobs.find(JOB)).isEmpty();

        cluster.rest();

        assertThat(cluster.condition("Ready")).isEqualTo("False Restoring");
        assertThat(cluster.condition("Progressing")).isEqualTo("True Restoring");
        assertThat(cluster.events()).doesNotContain("Normal Ready");
        assertThat(jobs.cronJob()).isEmpty();

        succeed();

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events())
                .contains("Normal RestoreSucceeded")
                .noneMatch(event -> event.startsWith("Warning"));
        assertThat(jobs.cronJob()).isPresent();
    }

    @Test
    void restoreIsNotRepeatedWithoutItsJobItsStatusOrItsResource() {
        cluster.applyAndRest(RESTORED);
        succeed();

        jobs.delete(JOB);
        KeyValueStore store = cluster.store();
        store.setStatus(null);
        cluster.api().resource(store).updateStatus();
        cluster.applyAndRest(RESTORED.replace("/old", "/other"));
        assertThat(jobs.find(JOB)).isEmpty();
        cluster.delete();
        cluster.applyAndRest(RESTORED);

        assertThat(jobs.find(JOB)).isEmpty();
        assertThat(state()).isEqualTo("Succeeded");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void restoreIsNotRepeatedWithoutItsRecord() {
        cluster.applyAndRest(RESTORED);
        succeed();
        String uid = jobs.uid(JOB);

        deleteRecord();
        assertThat(jobs.uid(JOB)).isEqualTo(uid);
        assertThat(state()).isEqualTo("Succeeded");
        jobs.delete(JOB);
        deleteRecord();

        assertThat(jobs.find(JOB)).isEmpty();
    }

    @Test
    void unfinishedRestoreGoesOnWithoutItsRecordOrItsResource() {
        cluster.applyAndRest(RESTORED);

        deleteRecord();
        assertThat(cluster.condition("Ready")).isEqualTo("False Restoring");
        cluster.delete();
        cluster.applyAndRest(RESTORED);

        assertThat(cluster.condition("Ready")).isEqualTo("False Restoring");
        assertThat(jobs.find(JOB)).isPresent();
    }

    @Test
    void restoreThatLosesItsRecordKeepsItsBackup() {
        cluster.applyAndRest(RESTORED);
        List<String> arguments = jobs.arguments(JOB);
        cluster.pass(Duration.ofMinutes(1));

        deleteRecord();

        assertThat(jobs.arguments(JOB)).isEqualTo(arguments);
    }

    @Test
    void refusalThatAsksForANameSaysWhichFieldSetsIt() {
        cluster.applyAndRest(RESTORED);

        fail("stator: monday has far more keys than tuesday; choose one with --name");

        assertThat(cluster.message("Ready")).contains("monday", "spec.restoreFrom.backup");
    }

    @Test
    void volumesOfAnEarlierStoreAreNotFilled() {
        cluster.applyAndRest(CART);
        cluster.delete();

        cluster.applyAndRest(RESTORED);

        assertThat(jobs.find(JOB)).isEmpty();
        assertThat(state()).isEqualTo("Skipped");
        assertThat(cluster.events()).contains("Warning RestoreSkipped");
    }

    @Test
    void newStoreOfTheSameNameIsFilledAgain() {
        cluster.applyAndRest(RESTORED + "  deletionPolicy: Delete\n");
        succeed();
        cluster.delete();

        cluster.applyAndRest(RESTORED);

        assertThat(state()).isEqualTo("Running");
    }

    @Test
    @Tag("ci")
    void operatorThatIsKilledBeforeAnyOfItsFirstWritesStillRestores() {
        cluster.apply(RESTORED);
        FakeCluster.Moment start = cluster.moment();
        for (int write = 5; write <= 12; write++) { // the record and the StatefulSet are among them
            int last = write;
            cluster.backTo(start);
            FakeOperator doomed = cluster.operator((operator, request, number) -> {
                if (number == last) {
                    operator.kill();
                }
            });

            cluster.rest(doomed, operator -> operator.isAlive() ? operator : cluster.operator());

            assertThat(state()).as("killed before write %d", write).isEqualTo("Running");
        }
    }

    @Test
    void correctedSecretStartsAnotherJobForTheSameBackup() {
        jobs.writeSecret("wrong");
        cluster.applyAndRest(RESTORED);
        List<String> arguments = jobs.arguments(JOB);
        fail("stator: access denied");
        assertThat(cluster.condition("Ready")).isEqualTo("False RestoreFailed");
        assertThat(cluster.message("Ready")).endsWith(": access denied");

        cluster.pass(Duration.ofMinutes(1));
        jobs.writeSecret("right");
        cluster.rest();

        assertThat(cluster.condition("Ready")).isEqualTo("False Restoring");
        assertThat(jobs.arguments(JOB)).isEqualTo(arguments).containsSequence("--before", "2026-01-01T00:00:01Z");
        assertThat(requireNonNull(cluster.status().restore()).lastFailure()).isNotNull();
    }

    @Test
    void jobThatWorksGoesOnWhenItsSecretChanges() {
        cluster.applyAndRest(RESTORED);
        String uid = jobs.uid(JOB);

        jobs.writeSecret("rotated");
        cluster.rest();

        assertThat(jobs.uid(JOB)).isEqualTo(uid);
    }

    @Test
    void failedJobIsTriedAgainAfterTenMinutes() {
        cluster.applyAndRest(RESTORED);
        fail("stator: a part is cut short");
        assertThat(state()).isEqualTo("Failed");

        cluster.pass(Duration.ofMinutes(11));
        cluster.rest();

        assertThat(state()).isEqualTo("Running");
    }

    @Test
    void anotherBackupReplacesTheJob() {
        cluster.applyAndRest(RESTORED);

        cluster.applyAndRest(RESTORED.replace("secretName", "backup: monday, secretName"));

        assertThat(jobs.arguments(JOB)).containsSequence("--name", "monday").doesNotContain("--before");
    }

    @Test
    void removedFieldGivesTheRestoreUp() {
        cluster.applyAndRest(RESTORED);

        cluster.applyAndRest(CART);

        assertThat(jobs.find(JOB)).isEmpty();
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.status().restore()).isNull();
        assertThat(cluster.events()).contains("Warning RestoreGivenUp");
    }

    @Test
    void jobOfTheUserStaysAndCountsForNothing() {
        cluster.api()
                .resource(new JobBuilder()
                        .withNewMetadata()
                        .withName(JOB)
                        .endMetadata()
                        .build())
                .create();
        jobs.finish(JOB, "Complete");
        Job theirs = jobs.find(JOB).orElseThrow();

        cluster.applyAndRest(RESTORED);
        assertThat(cluster.condition("Ready")).isEqualTo("False NameTaken");
        cluster.applyAndRest(CART);

        assertThat(jobs.find(JOB)).contains(theirs);
    }

    @Test
    void missingRightToJobsKeepsReadyFalse() {
        cluster.answer("/apis/batch/", 403);

        cluster.applyAndRest(RESTORED);

        assertThat(cluster.condition("Ready")).isEqualTo("False RefusedByKubernetes");
    }

    private void succeed() {
        jobs.finish(JOB, "Complete");
        cluster.rest();
    }

    private void fail(String log) {
        jobs.failPod(JOB, log);
        jobs.finish(JOB, "Failed");
        cluster.rest();
    }

    private void deleteRecord() {
        cluster.api().configMaps().withName(JOB).delete();
        cluster.rest();
    }

    private String state() {
        return requireNonNull(cluster.status().restore()).state();
    }
}
