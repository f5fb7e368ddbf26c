package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.BackupStatus;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeJobs;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Jobs that a sidecar, a dead host, a policy or their time limit holds up. It is midnight. */
class HeldUpJobsTest {
    private static final String NIGHTLY =
            CART + "  backup: {schedule: '0 3 * * *', destination: 's3://backups/cart'}\n";
    private static final String RESTORED = CART + "  restoreFrom: {source: 's3://backups/old'}\n";
    private static final String RESTORE = "cart-restore";
    private static final String NEW_NAME = "$(JOB_NAME)-$(JOB_UID)";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final FakeJobs jobs = new FakeJobs(cluster);

    @Test
    void backupBesideASidecarCompletesWithItsWarning() {
        cluster.applyAndRest(NIGHTLY);
        jobs.start("meshed");
        jobs.exitBesideSidecar("meshed", 1, 0, "stator: warning: the backup may lack writes\n");

        pass(Duration.ofSeconds(20));

        assertThat(spec("meshed").getCompletions()).isZero();
        assertThat(spec("meshed").getParallelism()).isZero();
        assertThat(cluster.condition("BackedUp")).isEqualTo("True BackupSucceeded");
        assertThat(requireNonNull(backup().lastSuccess()).warning()).isEqualTo("the backup may lack writes");
        assertThat(cluster.events()).containsOnlyOnce("Warning SidecarStopped", "Warning BackupWarning");
    }

    @Test
    void restoreBesideSidecarsMakesTheStoreReadyOnlyWithAllShares() {
        cluster.applyAndRest(RESTORED);
        jobs.exitBesideSidecar(RESTORE, 1, 0, "");
        pass(Duration.ofSeconds(20));
        assertThat(cluster.condition("Ready")).isEqualTo("False Restoring");

        jobs.exitBesideSidecar(RESTORE, 0, 0, "");
        pass(Duration.ofSeconds(20));

        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).contains("Warning SidecarStopped", "Normal RestoreSucceeded");
    }

    @Test
    void failureBesideASidecarShowsAtOnceAndItsPodMakesWayForTheNextAttempt() {
        cluster.applyAndRest(NIGHTLY);
        jobs.start("meshed");
        jobs.exitBesideSidecar("meshed", 0, 1, "stator: access denied\n");
        cluster.rest();
        assertThat(cluster.message("BackedUp")).endsWith("access denied");

        pass(Duration.ofSeconds(20));
        assertThat(cluster.api().pods().withName("meshed-0").get()).isNull();
        assertThat(spec("meshed").getActiveDeadlineSeconds()).isGreaterThan(1);
        jobs.finish("meshed", "Failed", "MaxFailedIndexesExceeded");
        cluster.rest();

        assertThat(cluster.message("BackedUp")).endsWith("access denied");
    }

    @Test
    void jobFailsIfAnEvictionWouldNotCountOrIsRefused() {
        cluster.applyAndRest(NIGHTLY);
        jobs.start("killed");
        jobs.exitBesideSidecar("killed", 0, 137, "");
        jobs.start("kept");
        jobs.exitBesideSidecar("kept", 0, 1, "stator: access denied\n");
        cluster.keepPods(true);

        pass(Duration.ofSeconds(20));

        assertThat(spec("killed").getActiveDeadlineSeconds()).isEqualTo(1);
        assertThat(spec("kept").getActiveDeadlineSeconds()).isEqualTo(1);
    }

    @Test
    void jobOnADeadHostIsReportedAndDeletedAndTheNextContinuesItsBackup() {
        cluster.applyAndRest(NIGHTLY);
        jobs.start("lost");
        String name = "lost-" + jobs.uid("lost");
        jobs.runOnDeadHost("lost", 1);

        pass(Duration.ofMinutes(11));
        assertThat(spec("lost").getActiveDeadlineSeconds()).isEqualTo(1);
        jobs.finish("lost", "FailureTarget", "DeadlineExceeded");
        pass(Duration.ofMinutes(3));

        assertThat(jobs.find("lost")).isEmpty();
        assertThat(cluster.message("BackedUp")).endsWith("the host dead of pod lost-1 is not ready");
        assertThat(nextArguments()).containsSequence("--name", name, "--resume");

        pass(Duration.ofHours(12));

        assertThat(nextArguments()).contains(NEW_NAME).doesNotContain("--resume");
    }

    @Test
    void backupThatItsLastShareHasCompletedSucceedsDespiteADeadHost() {
        cluster.applyAndRest(NIGHTLY);
        jobs.start("lost");
        jobs.runOnDeadHost("lost", 0);
        jobs.succeedPod("lost", 1);

        pass(Duration.ofSeconds(20));
        jobs.finish("lost", "SuccessCriteriaMet");
        pass(Duration.ofMinutes(3));

        assertThat(jobs.find("lost")).isEmpty();
        assertThat(cluster.condition("BackedUp")).isEqualTo("True BackupSucceeded");
        assertThat(nextArguments()).contains(NEW_NAME);
    }

    @Test
    void restoreOnADeadHostGetsANewJobForTheSameBackup() {
        cluster.applyAndRest(RESTORED);
        String uid = jobs.uid(RESTORE);
        List<String> arguments = jobs.arguments(RESTORE);
        jobs.begin(RESTORE);
        jobs.runOnDeadHost(RESTORE, 0);

        pass(Duration.ofMinutes(11));

        assertThat(jobs.uid(RESTORE)).isNotEqualTo(uid);
        assertThat(jobs.arguments(RESTORE)).isEqualTo(arguments);
    }

    @Test
    void jobAfterTheTimeLimitContinuesTheBackupAndTheOneAfterItBeginsANewOne() {
        cluster.applyAndRest(NIGHTLY);
        jobs.start("long");
        String name = "long-" + jobs.uid("long");
        jobs.runPod("long", 0);
        pass(Duration.ofDays(3).minusMinutes(5));
        assertThat(nextArguments()).as("before Kubernetes ends the Job").containsSequence("--name", name, "--resume");

        cluster.pass(Duration.ofMinutes(5));
        jobs.finish("long", "Failed", "DeadlineExceeded");
        pass(Duration.ofDays(4));
        jobs.start("rest");
        cluster.rest();
        assertThat(jobs.arguments("rest")).containsSequence("--name", name, "--resume");
        assertThat(nextArguments()).contains(NEW_NAME);

        jobs.finish("rest", "Complete");
        cluster.rest();
        jobs.delete("rest");
        cluster.rest();

        assertThat(backup().lastSuccess())
                .isEqualTo(new BackupStatus.Success(
                        "2026-01-08T00:00:00Z", "2026-01-01T00:00:00Z", name, "s3://backups/cart", null));
        assertThat(backup().unfinished()).isNull();
    }

    @Test
    void policyThatRefusesTheJobItselfShowsInTheStatus() {
        cluster.applyAndRest(NIGHTLY);

        cluster.api()
                .resource(new EventBuilder()
                        .withNewMetadata()
                        .withName("refusal")
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withUid(jobs.cronJob().orElseThrow().getMetadata().getUid())
                        .endInvolvedObject()
                        .withReason("FailedCreate")
                        .withMessage("exceeded quota: count/jobs.batch")
                        .build())
                .create();
        cluster.rest();

        assertThat(cluster.condition("BackedUp")).isEqualTo("False RefusedByKubernetes");
        assertThat(cluster.message("BackedUp")).endsWith("count/jobs.batch");
    }

    @Test
    void patchThatWouldBreakTheCommandIsReportedAndNoNodeStops() {
        String patch = "template: {patch: {spec: {containers: [{name: stator, args: [help]}]}}}, ";

        cluster.applyAndRest(RESTORED.replace("source", patch + "source"));
        assertThat(cluster.condition("Ready")).isEqualTo("False PatchRefused");
        assertThat(cluster.message("Ready")).contains("spec.restoreFrom.template.patch", "args");
        cluster.applyAndRest(NIGHTLY.replace("schedule", patch + "schedule"));

        assertThat(cluster.condition("BackedUp")).isEqualTo("False PatchRefused");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    private void pass(Duration time) {
        cluster.pass(time);
        cluster.rest();
    }

    private JobSpec spec(String job) {
        return jobs.find(job).orElseThrow().getSpec();
    }

    private List<String> nextArguments() {
        JobSpec next = jobs.cronJob().orElseThrow().getSpec().getJobTemplate().getSpec();
        return next.getTemplate().getSpec().getContainers().get(0).getArgs();
    }

    private BackupStatus backup() {
        return requireNonNull(cluster.status().backup());
    }
}
