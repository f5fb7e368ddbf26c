package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeHosts.Volumes;
import dev.stator.operator.fake.FakeOperator;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Volumes whose hosts are gone, and zones that lose their hosts (FAILURES 166 and 168). */
class LostHostsTest {
    private static final String HEALING = CART + "  replaceLostDisksAfter: 1h30m\n";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @Test
    void withoutTheSettingTheStatusGivesTheCommands() {
        List<String> claims = start(Volumes.LOCAL, CART);

        cluster.hosts().delete("a1");
        restFor(Duration.ofDays(1));

        assertThat(claims()).isEqualTo(claims);
        assertThat(cluster.message("Degraded"))
                .contains("its volume is on host a1, whose Node is deleted", "kubectl delete pvc data-cart-std-0");
    }

    @Test
    void diskThatItsHostCannotMountIsNamedWithTheCommands() {
        List<String> claims = start(Volumes.LOCAL, HEALING);
        cluster.nodes().breaks("cart-std-0");
        cluster.settle();
        Pod pod = cluster.api().pods().withName("cart-std-0").get();
        pod.getStatus()
                .getContainerStatuses()
                .get(0)
                .setState(new ContainerStateBuilder()
                        .withNewWaiting(null, "ContainerCreating")
                        .build());
        cluster.api().resource(pod).updateStatus();
        String disk = cluster.api()
                .persistentVolumeClaims()
                .withName("data-cart-std-0")
                .get()
                .getSpec()
                .getVolumeName();
        cluster.api()
                .resource(new EventBuilder()
                        .withNewMetadata()
                        .withName("mount")
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withUid(pod.getMetadata().getUid())
                        .endInvolvedObject()
                        .withType("Warning")
                        .withReason("FailedMount")
                        .withMessage("MountVolume.NewMounter initialization failed for volume \"" + disk
                                + "\" : path does not exist")
                        .build())
                .create();

        restFor(Duration.ofDays(1));

        assertThat(claims()).isEqualTo(claims);
        assertThat(cluster.message("Degraded"))
                .contains("FailedMount", "path does not exist", "kubectl delete pvc data-cart-std-0");
    }

    @Test
    void volumeOfADeletedHostIsReplacedAfterTheTime() {
        List<String> claims = start(Volumes.LOCAL, HEALING);
        cluster.hosts().delete("a1");
        cluster.hosts().add("a2");

        restFor(Duration.ofMinutes(89));
        assertThat(claims()).isEqualTo(claims);
        assertThat(cluster.message("Degraded")).contains("replaces the volume of cart-std-0 at 2026-01-01T01:30:00Z");

        restFor(Duration.ofMinutes(1));
        assertThat(cluster.hosts().podsOn("a2")).containsExactly("cart-std-0");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).contains("Warning ReplacingLostDisk", "Normal DiskReplaced");
    }

    @Test
    void bothVolumesOfAHostThatIsOutOfServiceAreReplaced() {
        start(Volumes.LOCAL, HEALING.replace("replicas: 3", "replicas: 6"));
        cluster.hosts().add("a2");

        cluster.hosts().taint("a1", "node.kubernetes.io/out-of-service");
        restFor(Duration.ofHours(2));

        assertThat(cluster.hosts().podsOn("a2")).hasSize(2);
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void timeBeginsAgainAfterTheHostHasReturned() {
        List<String> claims = start(Volumes.LOCAL, HEALING);

        for (int round = 0; round < 2; round++) {
            cluster.hosts().delete("a1");
            restFor(Duration.ofHours(1));
            cluster.hosts().add("a1");
            cluster.rest();
        }

        assertThat(claims()).isEqualTo(claims);
    }

    @Test
    void volumeOfAHostThatIsOnlyCordonedOrDownStays() {
        List<String> claims = start(Volumes.LOCAL, HEALING);
        cluster.hosts().cordon("a1", true);
        cluster.evict("cart-std-0");
        restFor(Duration.ofDays(1));
        assertThat(cluster.message("Degraded")).contains("'kubectl uncordon a1' lets it start");

        cluster.hosts().power("a1", false);
        restFor(Duration.ofDays(1));

        assertThat(claims()).isEqualTo(claims);
    }

    @Test
    void volumeThatCouldBeAttachedElsewhereStays() {
        List<String> claims = start(Volumes.ZONAL, HEALING);

        cluster.hosts().delete("a1");
        restFor(Duration.ofDays(1));

        assertThat(claims()).isEqualTo(claims);
        assertThat(cluster.message("Degraded")).contains("no host matches", "topology.kubernetes.io/zone In [a]");
    }

    @Test
    void volumeStaysWhileAnotherOwnerIsDown() {
        List<String> claims = start(Volumes.LOCAL, HEALING);
        cluster.hosts().power("b1", false);
        cluster.hosts().delete("a1");

        restFor(Duration.ofDays(1));
        assertThat(claims()).isEqualTo(claims);
        assertThat(cluster.message("Degraded")).contains("cart-std-0 may hold the last copy of acknowledged writes");

        cluster.hosts().power("b1", true);
        cluster.rest();
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    @Test
    void volumeStaysIfAnotherOwnerFailsDuringThePass() {
        List<String> claims = start(Volumes.LOCAL, HEALING);
        cluster.hosts().delete("a1");
        restFor(Duration.ofMinutes(89));
        cluster.pass(Duration.ofMinutes(1));
        FakeOperator operator = cluster.operator();
        cluster.nodes().onceAnswered(() -> {
            cluster.nodes().breaks("cart-std-1");
            operator.seesFail("cart-std-1");
        });

        operator.reconcile(cluster.store());

        assertThat(claims()).isEqualTo(claims);
        assertThat(cluster.events()).doesNotContain("Warning ReplacingLostDisk");
    }

    @Test
    void commandsAreGivenForAHostThatIsDownUnlessTheyCouldDeleteALastCopy() {
        start(Volumes.LOCAL, CART);
        cluster.hosts().power("a1", false);
        cluster.rest();
        assertThat(cluster.message("Ready")).contains("'kubectl delete pvc data-cart-std-0 --wait=false'");

        cluster.applyAndRest(CART + "  stopped: true\n");
        cluster.hosts().taint("b1", "node.kubernetes.io/out-of-service");
        cluster.applyAndRest(CART);

        assertThat(cluster.message("Ready")).contains("cart-std-1 may hold the last copy");
        assertThat(cluster.status().conditions())
                .noneMatch(condition -> condition.getMessage().contains("delete pvc"));
    }

    @Test
    void volumeStaysIfOneDiskAcknowledgesAWrite() {
        List<String> claims = start(Volumes.LOCAL, HEALING + "  replication: {factor: 3, writeQuorum: 1}\n");

        cluster.hosts().delete("a1");
        restFor(Duration.ofDays(1));

        assertThat(claims()).isEqualTo(claims);
    }

    @Test
    void conditionNamesTheDiskToReplaceOnceItsZoneHasAHostAgain() {
        start(Volumes.LOCAL, HEALING);
        assertThat(cluster.condition("SpreadOverZones")).isEqualTo("True ReplicasApart");
        cluster.hosts().delete("a1");
        cluster.hosts().add("b2");
        restFor(Duration.ofHours(2));
        assertThat(cluster.condition("SpreadOverZones")).isEqualTo("True TooFewZones");

        cluster.hosts().add("a2");
        cluster.rest();
        assertThat(cluster.condition("SpreadOverZones")).isEqualTo("False ZoneUnused");
        assertThat(cluster.message("SpreadOverZones")).contains("16 partitions", "zone a has", "disk of cart-std-1");
        assertThat(cluster.events()).contains("Warning ZoneUnused");

        cluster.replaceDisk("cart-std-1");
        cluster.rest();
        assertThat(cluster.condition("SpreadOverZones")).isEqualTo("True ReplicasApart");
    }

    @Test
    void zoneWhoseHostsTakeNoPodsIsNotUnused() {
        cluster.hosts().use(Volumes.LOCAL, "a1", "a2", "a3");
        cluster.applyAndRest(CART);

        cluster.hosts().add("b1");
        cluster.hosts().cordon("b1", true);
        cluster.hosts().add("c1");
        cluster.hosts().taint("c1", "dedicated");
        cluster.rest();
        assertThat(cluster.condition("SpreadOverZones")).isEqualTo("True TooFewZones");

        cluster.applyAndRest(CART.replace("replicas: 3", "replicas: 3, template: {tolerations: [{operator: Exists}]}"));
        assertThat(cluster.message("SpreadOverZones")).contains("zone c has a host");

        cluster.applyAndRest(CART.replace(
                "replicas: 3",
                "replicas: 3, template: {tolerations: [{operator: Exists}],"
                        + " nodeSelector: {topology.kubernetes.io/zone: a}}"));
        assertThat(cluster.condition("SpreadOverZones")).isEqualTo("True TooFewZones");
    }

    private List<String> start(Volumes volumes, String manifest) {
        cluster.hosts().use(volumes, "a1", "b1", "c1");
        cluster.applyAndRest(manifest);
        return claims();
    }

    private void restFor(Duration time) {
        cluster.rest();
        cluster.pass(time);
        cluster.rest();
    }

    private List<String> claims() {
        return cluster.all(PersistentVolumeClaim.class).stream()
                .map(claim -> claim.getMetadata().getUid())
                .toList();
    }
}
