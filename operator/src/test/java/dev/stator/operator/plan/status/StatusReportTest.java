package dev.stator.operator.plan.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.Carts;
import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.plan.Scene;
import dev.stator.operator.plan.StorePlan;
import dev.stator.operator.plan.model.CertificateEnds;
import dev.stator.operator.plan.model.ConditionValue;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The status of a store in each of its states. */
class StatusReportTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant CERTIFICATE_END = NOW.plus(Duration.ofDays(90));

    @Test
    void settledStoreIsReady() {
        KeyValueStoreStatus status = status(Scene.serving());

        assertSays(
                status,
                "Ready True Serving",
                "Progressing False AtRest",
                "Degraded False NothingWrong",
                "QuorumAvailable True EnoughOwners",
                "RingStable True Stable",
                "FullyReplicated True CopiesEqual",
                "HandoffDrained True NoHints",
                "CapacityWeightsEffective True ByWeight",
                "QuorumOverlap True Overlap",
                "PartitionsSufficient True Enough",
                "TLSServing True CertificateValid",
                "Paused False NotPaused");
        assertThat(status.quorum()).isEqualTo("3/2/2");
        assertThat(status.nodes()).isEqualTo(3);
        assertThat(status.readyNodes()).isEqualTo(3);
        assertThat(status.version()).isEqualTo("1");
        assertThat(status.ring()).isEqualTo(new KeyValueStoreStatus.Ring(1L, 16, 0, 100));
        assertThat(status.operation()).isNull();
        assertThat(status.pools()).containsExactly(new KeyValueStoreStatus.Pool("std", 3, 3));
        assertThat(status.members())
                .extracting(member -> member.name())
                .containsExactly(Scene.node(0), Scene.node(1), Scene.node(2));
        assertThat(status.conditions()).allMatch(condition -> condition.getObservedGeneration() == 7);
    }

    @Test
    void commitsAreListedWhileTheyDiffer() {
        assertThat(status(Scene.serving()).commit()).isEqualTo("0123abcd");
        assertThat(status(Scene.serving().ofFirstVersion(1)).commit()).isEqualTo("0123abcd, unknown");
    }

    @Test
    void largeStoreListsItsImpairedMembersAndThenTheFirstOthers() {
        Scene scene = Scene.withMembers(250).noPod(230).silent(230).quarantine(249);

        KeyValueStoreStatus status = report(Scene.cart(250, 100), scene.seen(), CERTIFICATE_END);

        assertThat(status.members())
                .extracting(member -> member.name())
                .containsExactlyElementsOf(IntStream.concat(IntStream.range(0, 198), IntStream.of(230, 249))
                        .mapToObj(Scene::node)
                        .toList());
    }

    @Test
    void startingStoreIsNotReady() {
        KeyValueStoreStatus status = status(Scene.threeNodes().silent(1));

        assertSays(
                status,
                "Ready False StoresNotReported",
                "Progressing True StoresNotReported",
                "Degraded False NothingWrong",
                "QuorumAvailable False RingNotPublished",
                "RingStable False RingNotPublished");
        assertThat(status.ring()).isNull();
        assertThat(status.operation()).isNotNull();
        assertThat(message(status, "Ready")).contains(Scene.node(1));
    }

    @Test
    void storeThatShrankIsReadyOnceThePodsOfRemovedNodesHaveEnded() {
        Scene runs = Scene.serving().pod(3, Scene.TEMPLATE, true);
        Scene ends = Scene.serving().endingPod(3, NOW.plusSeconds(1));
        Scene hostIsGone = Scene.serving().endingPod(3, NOW);

        assertSays(status(runs), "Ready False Scaling", "Progressing True Scaling", "Degraded False NothingWrong");
        assertSays(status(ends), "Ready False Scaling");
        assertThat(message(status(ends), "Ready")).isEqualTo("all 3 nodes are serving; waiting for cart-std-3 to exit");
        assertSays(status(hostIsGone), "Ready True Serving", "Progressing False AtRest");
    }

    @Test
    void quorumSurvivesOneMissingNodeButNotTwo() {
        Scene one = Scene.serving().pod(2, Scene.TEMPLATE, false);
        assertSays(
                status(one),
                "Ready False NodesNotReady",
                "Progressing True NodesNotReady",
                "Degraded True NodesNotReady",
                "QuorumAvailable True EnoughOwners");
        assertThat(message(status(one), "Ready")).isEqualTo("2 of 3 nodes are ready; not ready: cart-std-2");

        Scene two = one.noPod(1);
        assertSays(status(two), "QuorumAvailable False TooFewOwners");
    }

    @Test
    void readyNodesThatDoNotReachEachOtherServeNothing() {
        Scene one = Scene.serving().cutOff(0, 1, 2);
        Scene all = Scene.serving().cutOff(0, 1, 2).cutOff(1, 0, 2).cutOff(2, 0, 1);

        assertSays(status(one), "Ready False NodesCutOff", "QuorumAvailable True EnoughOwners");
        assertSays(status(all), "Ready False NodesCutOff", "QuorumAvailable False NodesCutOff");
        assertThat(message(status(all), "Ready"))
                .startsWith("16 partitions cannot be read or written, since cart-std-0 cannot reach cart-std-1,"
                        + " cart-std-2");
    }

    @Test
    void storeIsAvailableButNotReadyDuringARollout() {
        Scene begins = Scene.serving().pod(0, "old", true).pod(1, "old", true).pod(2, "old", true);
        Scene stands = Scene.serving().pod(0, "old", true).pod(1, "old", true).pod(2, Scene.TEMPLATE, false);

        assertSays(
                status(begins),
                "Ready False RollingUpdate",
                "Progressing True RollingUpdate",
                "QuorumAvailable True EnoughOwners",
                "Degraded False NothingWrong");
        assertSays(
                status(stands),
                "Ready False NodesNotReady",
                "Progressing True RollingUpdate",
                "QuorumAvailable True EnoughOwners");
    }

    @Test
    void storeWithAPausedRolloutIsNotReady() {
        KeyValueStoreStatus status = report(
                store("paused: true, nodePools: [{name: std, replicas: 3}]"),
                Scene.serving().pod(0, "old", true).seen(),
                CERTIFICATE_END);

        assertSays(status, "Ready False RollingUpdate", "Progressing False Paused");
        assertThat(message(status, "Ready")).startsWith("spec.paused is true");
    }

    @Test
    void hintsAndDueComparisonsDelayFullReplication() {
        OptionalLong none = OptionalLong.empty();
        OptionalLong zero = OptionalLong.of(0);
        OptionalLong some = OptionalLong.of(7);
        Scene lacking = Scene.serving().pod(2, Scene.TEMPLATE, false).silent(2);
        Scene behind = Scene.serving();
        behind.recorded(Scene.next(behind.ring()));

        assertSays(
                status(Scene.serving().silent(0)),
                "FullyReplicated Unknown NotReported",
                "HandoffDrained Unknown NotReported");
        assertSays(
                status(Scene.serving().says(1, none, zero)),
                "FullyReplicated Unknown NotReported",
                "HandoffDrained Unknown NotReported");
        assertSays(
                status(Scene.serving().says(1, zero, none)),
                "FullyReplicated Unknown NotReported",
                "HandoffDrained True NoHints");
        assertSays(
                status(Scene.serving().says(1, some, zero)),
                "FullyReplicated False HintsKept",
                "HandoffDrained False HintsKept");
        assertSays(
                status(Scene.serving().says(1, zero, some)),
                "FullyReplicated False ComparisonsDue",
                "HandoffDrained True NoHints");
        assertSays(status(lacking), "FullyReplicated False NodesNotReady", "HandoffDrained Unknown NotReported");
        assertSays(status(behind), "FullyReplicated False RingNotHeard");
        assertSays(
                status(Scene.threeNodes()),
                "FullyReplicated False RingNotPublished",
                "HandoffDrained Unknown RingNotPublished");
    }

    @Test
    void membersShowTheHintBytesThatTheyReport() {
        KeyValueStoreStatus status = status(
                Scene.serving().says(0, OptionalLong.of(7), OptionalLong.of(0)).silent(1));

        assertThat(status.members())
                .extracting(KeyValueStoreStatus.Member::hintedBytes)
                .containsExactly(7L, null, 0L);
    }

    @Test
    void contradictingRingsNeedAPerson() {
        Scene scene = Scene.serving();
        scene.report(0, Optional.of(Scene.twin(scene.ring())));

        assertSays(
                status(scene),
                "Ready False RingConflict",
                "Progressing False RingConflict",
                "Degraded True RingConflict",
                "FullyReplicated False RingConflict",
                "RingStable False RingConflict",
                "QuorumAvailable True EnoughOwners");
    }

    @Test
    void lostDiskIsReplacedWithoutAPerson() {
        Scene scene = Scene.serving();
        scene.report(0, new DiskId(9, 9), Scene.CLUSTER, Optional.of(scene.ring()));

        assertSays(
                status(scene),
                "Ready False ReplacingDisk",
                "Progressing True ReplacingDisk",
                "Degraded True ReplacingDisk",
                "FullyReplicated False Moving");
        assertThat(status(scene).operation())
                .isNotNull()
                .extracting(KeyValueStoreStatus.Operation::type)
                .isEqualTo("ReplaceDisk");
    }

    @Test
    void nodeInQuarantineIsReportedWithTheCommandsThatHelp() {
        Scene scene = Scene.serving().quarantine(1);

        KeyValueStoreStatus status = status(scene);

        assertSays(
                status, "Ready False NodesNotReady", "Degraded True StoreInDoubt", "QuorumAvailable True EnoughOwners");
        assertThat(ConditionValue.find(status.conditions(), "Ready")
                        .orElseThrow()
                        .getMessage())
                .contains("cart-std-1 (quarantined)");
        assertThat(ConditionValue.find(status.conditions(), "Degraded")
                        .orElseThrow()
                        .getMessage())
                .contains("cart-std-1 is quarantined and serves no requests:" + " others have heard of 9 groups")
                .contains("kubectl delete pvc data-cart-std-1 --wait=false; kubectl delete pod cart-std-1");
        assertThat(message(status(scene.quarantine(2)), "Degraded"))
                .as("W nodes are in doubt")
                .contains("may hold the last copy")
                .contains("kubectl annotate kvs cart stator.dev/accept-rollback=cart-std-1")
                .doesNotContain("delete");
    }

    @Test
    void storeIsNotReadyUntilItHasTheRequestedSize() {
        KeyValueStore larger = store("nodePools: [{name: std, replicas: 5}]");

        assertSays(
                report(larger, Scene.serving().seen(), CERTIFICATE_END),
                "Ready False Scaling",
                "Progressing True Scaling",
                "Degraded False NothingWrong",
                "QuorumAvailable True EnoughOwners");
    }

    @Test
    void riskySettingsAreReported() {
        KeyValueStore store =
                store("replication: {factor: 3, readQuorum: 1, writeQuorum: 2}, nodePools: [{name: std, replicas: 3}]");

        assertSays(
                report(store, Observed.nothing(Scene.CLUSTER), null),
                "QuorumOverlap False NoOverlap",
                "TLSServing False NoCertificate");
        assertSays(
                report(store("nodePools: [{name: std, replicas: 30}]"), Observed.nothing(Scene.CLUSTER), null),
                "PartitionsSufficient False TooFew",
                "SizeSupported True Supported");
        assertSays(
                report(store("nodePools: [{name: std, replicas: 1001}]"), Observed.nothing(Scene.CLUSTER), null),
                "SizeSupported False TooLarge");
    }

    @Test
    void expiredCertificateIsReported() {
        assertSays(
                report(Scene.cart(), Scene.serving().seen(), NOW.minusSeconds(1)),
                "TLSServing False CertificateExpired");
    }

    @Test
    void certificateThatExpiresSoonIsAWarningEachDay() {
        KeyValueStoreStatus before = status(Scene.serving());
        KeyValueStoreStatus soon = report(Scene.cart(), Scene.serving().seen(), NOW.plus(Duration.ofDays(29)));
        KeyValueStoreStatus later = report(Scene.cart(), Scene.serving().seen(), NOW.plus(Duration.ofDays(28)));

        assertSays(soon, "TLSServing True CertificateExpiresSoon");
        assertThat(message(soon, "TLSServing")).contains("29 days", "2026-01-30");
        assertThat(events(before.conditions(), soon.conditions())).containsExactly("Warning CertificateExpiresSoon");
        assertThat(events(soon.conditions(), soon.conditions())).isEmpty();
        assertThat(events(soon.conditions(), later.conditions())).containsExactly("Warning CertificateExpiresSoon");
    }

    @Test
    void certificateThatExpiresFirstIsReported() {
        KeyValueStore store = Scene.cart();
        Observed seen = Scene.serving().seen();
        CertificateEnds ends = new CertificateEnds(
                Optional.of(CERTIFICATE_END),
                Optional.of(NOW.minusSeconds(1)),
                Optional.empty(),
                Optional.empty(),
                Duration.ofDays(30),
                Optional.empty());

        KeyValueStoreStatus status = StatusReport.of(store, seen, plan(store, seen), "url", ends, NOW);

        assertSays(status, "TLSServing False CertificateExpired");
        assertThat(message(status, "TLSServing")).contains("internode");
    }

    @Test
    void pausedStoreIsReportedAsPaused() {
        assertSays(
                report(
                        store("paused: true, nodePools: [{name: std, replicas: 3}]"),
                        Scene.serving().seen(),
                        null),
                "Ready True Serving",
                "Progressing False Paused",
                "Paused True Paused");
    }

    @Test
    void conditionsThatWereNotCheckedAreUnknownForAnExistingStore() {
        KeyValueStore store = Scene.cart();
        StorePlan refused = StorePlan.refused(store, Observed.nothing("uid"), Hold.stuck(Reason.NameTaken, "exists"));
        Observed nothing = Observed.nothing(Scene.CLUSTER);

        KeyValueStoreStatus fresh = StatusReport.of(store, nothing, refused, "url", CertificateEnds.NONE, NOW);
        store.setStatus(status(Scene.serving()));
        KeyValueStoreStatus later = StatusReport.of(store, nothing, refused, "url", CertificateEnds.NONE, NOW);

        assertSays(
                fresh,
                "Ready False NameTaken",
                "QuorumAvailable False RingNotPublished",
                "RingStable False RingNotPublished",
                "TLSServing False NoCertificate");
        assertSays(
                later,
                "Ready False NameTaken",
                "QuorumAvailable Unknown NotLooked",
                "RingStable Unknown NotLooked",
                "FullyReplicated Unknown NotLooked",
                "HandoffDrained Unknown NotLooked",
                "TLSServing Unknown NotLooked");
    }

    @Test
    void timeOfAConditionIsThatOfItsLastChange() {
        KeyValueStore store = Scene.cart();
        store.setStatus(status(Scene.serving()));
        Observed degraded = Scene.serving().pod(2, Scene.TEMPLATE, false).seen();
        Instant later = NOW.plusSeconds(60);

        KeyValueStoreStatus status =
                StatusReport.of(store, degraded, plan(store, degraded), "url", ends(CERTIFICATE_END), later);

        assertThat(condition(status, "Ready").getLastTransitionTime()).isEqualTo("2026-01-01T00:01:00Z");
        assertThat(condition(status, "QuorumAvailable").getLastTransitionTime()).isEqualTo("2026-01-01T00:00:00Z");
    }

    @Test
    void eventsNameTheChangedConditions() {
        List<Condition> coming = status(Scene.threeNodes().silent(1)).conditions();
        List<Condition> serving = status(Scene.serving()).conditions();
        List<Condition> degraded =
                status(Scene.serving().pod(2, Scene.TEMPLATE, false)).conditions();
        List<Condition> down =
                status(Scene.serving().pod(2, Scene.TEMPLATE, false).noPod(1)).conditions();
        List<Condition> updated = status(Scene.serving().pod(0, "old", true)).conditions();

        assertThat(events(List.of(), coming)).containsExactly("Normal StoresNotReported");
        assertThat(events(coming, coming)).isEmpty();
        assertThat(events(coming, serving)).containsExactly("Normal Ready", "Normal EnoughOwners");
        assertThat(events(serving, degraded)).containsExactly("Warning NodesNotReady", "Warning NodesNotReady");
        assertThat(events(degraded, down)).containsExactly("Warning TooFewOwners");
        assertThat(events(down, serving)).containsExactly("Normal Ready", "Normal NothingWrong", "Normal EnoughOwners");
        assertThat(events(serving, updated)).containsExactly("Normal RollingUpdate");
    }

    private static List<String> events(List<Condition> before, List<Condition> after) {
        return StoreEvents.turned(before, after).stream()
                .map(event -> event.type() + " " + event.reason())
                .toList();
    }

    private static void assertSays(KeyValueStoreStatus status, String... conditions) {
        assertThat(status.conditions())
                .extracting(
                        condition -> condition.getType() + " " + condition.getStatus() + " " + condition.getReason())
                .contains(conditions);
    }

    private static Condition condition(KeyValueStoreStatus status, String type) {
        return ConditionValue.find(status.conditions(), type).orElseThrow();
    }

    private static String message(KeyValueStoreStatus status, String type) {
        return condition(status, type).getMessage();
    }

    private static KeyValueStoreStatus status(Scene scene) {
        return report(Scene.cart(), scene.seen(), CERTIFICATE_END);
    }

    private static KeyValueStoreStatus report(KeyValueStore store, Observed seen, @Nullable Instant certificateEnd) {
        store.getMetadata().setGeneration(7L);
        return StatusReport.of(store, seen, plan(store, seen), "url", ends(certificateEnd), NOW);
    }

    private static CertificateEnds ends(@Nullable Instant both) {
        return new CertificateEnds(
                Optional.ofNullable(both),
                Optional.ofNullable(both),
                Optional.empty(),
                Optional.empty(),
                Duration.ofDays(30),
                Optional.empty());
    }

    private static StorePlan plan(KeyValueStore store, Observed seen) {
        return StorePlan.decide(
                store, seen, node -> new Endpoint(node, 8443, 7000), Map.of("std", Scene.TEMPLATE), Instant.EPOCH);
    }

    private static KeyValueStore store(String spec) {
        return Carts.withSpec("partitions: 16, " + spec);
    }
}
