package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.BackupStatus;
import dev.stator.operator.api.JobFailure;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeJobs;
import dev.stator.operator.plan.backup.JobRun;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The operator keeps the CronJob of {@code spec.backup}, and reports what its Jobs do. It is midnight. */
class BackupsTest {
    private static final String NIGHTLY =
            CART + "  backup: {schedule: '0 3 * * *', destination: 's3://backups/cart'}\n";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final FakeJobs jobs = new FakeJobs(cluster);

    @Test
    void cronJobAndItsPolicyComeAndGoWithTheFieldAndNoPodRestarts() {
        String policy = "  networkPolicy: {clients: []}\n";
        cluster.applyAndRest(CART + policy);
        List<String> lives = cluster.lives();

        cluster.applyAndRest(NIGHTLY + policy);

        assertThat(jobs.cronJob().orElseThrow().getSpec().getSuspend()).isFalse();
        assertThat(policies()).containsExactlyInAnyOrder("cart", "cart.backup");
        assertThat(cluster.condition("BackedUp")).isEqualTo("Unknown NoBackupYet");

        cluster.applyAndRest(CART + policy);

        assertThat(jobs.cronJob()).isEmpty();
        assertThat(policies()).containsExactly("cart");
        assertThat(cluster.status().backup()).isNull();
        assertThat(cluster.condition("BackedUp")).isEqualTo("none");
        assertThat(cluster.lives()).isEqualTo(lives);
    }

    @Test
    void lastFailureAndLastSuccessOutlastTheirJobs() {
        cluster.applyAndRest(NIGHTLY);
        jobs.start("first");
        jobs.failPod("first", "stator: no such bucket\n");
        jobs.finish("first", "Failed");
        cluster.rest();
        assertThat(cluster.condition("BackedUp")).isEqualTo("False BackupFailed");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");

        jobs.start("second");
        cluster.pass(Duration.ofMinutes(5));
        jobs.finish("second", "Complete");
        cluster.rest();
        jobs.delete("first");
        jobs.delete("second");
        cluster.rest();

        assertThat(backup().lastFailure()).isEqualTo(new JobFailure("2026-01-01T00:00:00Z", "first", "no such bucket"));
        assertThat(backup().lastSuccess())
                .isEqualTo(new BackupStatus.Success(
                        "2026-01-01T00:05:00Z",
                        "2026-01-01T00:00:00Z",
                        "second-job-second-1",
                        "s3://backups/cart",
                        null));
        assertThat(backup().dueBy()).as("an hour and twice five minutes late").isEqualTo("2026-01-01T04:10:00Z");
        assertThat(cluster.condition("BackedUp")).isEqualTo("True BackupSucceeded");
        assertThat(cluster.events()).containsOnlyOnce("Warning BackupFailed", "Normal BackupSucceeded");
    }

    @Test
    void shortIncrementalBackupDoesNotMakeTheNextFullOneOverdue() {
        cluster.applyAndRest(NIGHTLY);

        for (int minutes : List.of(5, 1)) {
            jobs.start("of-" + minutes);
            cluster.pass(Duration.ofMinutes(minutes));
            jobs.finish("of-" + minutes, "Complete");
            cluster.rest();
        }

        assertThat(backup().recentSeconds()).containsExactly(300L, 60L);
        assertThat(backup().dueBy()).isEqualTo("2026-01-01T04:10:00Z");
    }

    @Test
    void backupsAreFullOnlyOnRequest() {
        cluster.applyAndRest(NIGHTLY);
        assertThat(arguments()).doesNotContain("--full");

        cluster.applyAndRest(NIGHTLY.replace("schedule:", "full: true, schedule:"));

        assertThat(arguments()).contains("--full");
    }

    @Test
    void jobWithOtherArgumentsIsNoBackup() {
        cluster.applyAndRest(NIGHTLY);

        jobs.start("list", "backup", "--list", "--to", "s3://backups/cart");
        jobs.finish("list", "Complete");
        cluster.rest();

        assertThat(backup().lastSuccess()).isNull();
    }

    @Test
    void firstBackupIsOverdueAnHourAfterItsTime() {
        cluster.applyAndRest(NIGHTLY);

        cluster.pass(Duration.ofHours(4).plusSeconds(1));
        cluster.rest();

        assertThat(cluster.condition("BackedUp")).isEqualTo("False BackupOverdue");
        assertThat(cluster.events()).contains("Warning BackupOverdue");
    }

    @Test
    void stoppedStoreExpectsNoBackup() {
        cluster.applyAndRest(NIGHTLY);

        cluster.applyAndRest(NIGHTLY + "  stopped: true\n");
        cluster.pass(Duration.ofDays(2));

        assertThat(jobs.cronJob().orElseThrow().getSpec().getSuspend()).isTrue();
        assertThat(backup().dueBy()).isNull();

        cluster.applyAndRest(NIGHTLY);

        assertThat(backup().dueBy()).isEqualTo("2026-01-03T04:00:00Z");
    }

    @Test
    void jobWithoutPodsIsEndedSoThatTheNextCanBegin() {
        cluster.applyAndRest(NIGHTLY);
        jobs.start("hanging");

        cluster.pass(Duration.ofMinutes(11));
        cluster.rest();
        jobs.finish("hanging", "Failed");
        cluster.rest();

        Job ended = jobs.find("hanging").orElseThrow();
        assertThat(ended.getSpec().getActiveDeadlineSeconds()).isEqualTo(1);
        assertThat(requireNonNull(backup().lastFailure()).message())
                .isEqualTo(ended.getMetadata().getAnnotations().get(JobRun.ENDED))
                .contains("10 minutes without progress");
    }

    @Test
    void cronJobOfTheUserStaysAsItIs() {
        CronJob theirs = cluster.api()
                .resource(new CronJobBuilder()
                        .withNewMetadata()
                        .withName("cart-backup")
                        .endMetadata()
                        .build())
                .create();

        cluster.applyAndRest(NIGHTLY);

        assertThat(cluster.condition("BackedUp")).isEqualTo("False NameTaken");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");

        cluster.applyAndRest(CART);

        assertThat(jobs.cronJob()).contains(theirs);
    }

    @Test
    void badScheduleLeavesTheCronJobAndTheStoreAlone() {
        cluster.applyAndRest(NIGHTLY);

        cluster.applyAndRest(NIGHTLY.replace("0 3", "0 25").replace("replicas: 3", "replicas: 4"));

        assertThat(cluster.condition("BackedUp")).isEqualTo("False ScheduleInvalid");
        assertThat(cluster.message("BackedUp")).contains("'0 25 * * *'");
        assertThat(jobs.cronJob().orElseThrow().getSpec().getSchedule()).isEqualTo("0 3 * * *");
        assertThat(cluster.message("Ready")).isEqualTo("all 4 nodes are serving");
    }

    @Test
    void missingSecretShowsBeforeTheFirstBackup() {
        cluster.applyAndRest(NIGHTLY.replace("{schedule", "{secretName: s3, schedule"));
        assertThat(cluster.condition("BackedUp")).isEqualTo("False SecretMissing");

        jobs.writeSecret("right");
        cluster.rest();

        assertThat(cluster.condition("BackedUp")).isEqualTo("Unknown NoBackupYet");
    }

    @Test
    void operatorWithoutRightsToJobsServesTheStore() {
        cluster.answer("/apis/batch/", 403);

        cluster.applyAndRest(CART);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        cluster.applyAndRest(NIGHTLY);

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.condition("BackedUp")).isEqualTo("False RefusedByKubernetes");
    }

    @Test
    void cronJobThatLostItsOwnerIsTakenOver() {
        cluster.applyAndRest(NIGHTLY);
        cluster.orphan();

        cluster.applyAndRest(NIGHTLY);

        assertThat(jobs.cronJob().orElseThrow().hasOwnerReferenceFor(cluster.store()))
                .isTrue();
    }

    private BackupStatus backup() {
        return requireNonNull(cluster.status().backup());
    }

    private List<String> arguments() {
        return jobs.cronJob()
                .orElseThrow()
                .getSpec()
                .getJobTemplate()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .get(0)
                .getArgs();
    }

    private List<String> policies() {
        return cluster.api().network().networkPolicies().list().getItems().stream()
                .map(policy -> policy.getMetadata().getName())
                .toList();
    }
}
