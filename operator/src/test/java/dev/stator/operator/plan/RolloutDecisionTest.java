package dev.stator.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.plan.model.Budget;
import dev.stator.ring.DiskId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RolloutDecisionTest {
    @Test
    void podsOfTheNewestTemplateStay() {
        assertThat(Scene.serving().decideRollout()).isInstanceOf(RolloutDecision.Done.class);
    }

    @Test
    void podsAreReplacedOneAtATimeFromTheHighestOrdinal() {
        Scene scene = Scene.serving().pod(0, "old", true).pod(2, "old", true);

        RolloutDecision.Replace replace = (RolloutDecision.Replace) scene.decideRollout();

        assertThat(replace.pods().get(0).name()).isEqualTo(Scene.node(2));
        assertThat(replace.left()).isEqualTo(2);
    }

    @Test
    void servingPodIsNotReplacedWhileAnotherIsNotReady() {
        assertThat(waitsBecause(Scene.serving().pod(0, "old", true).pod(1, Scene.TEMPLATE, false)))
                .isEqualTo("PodNotReady");
    }

    @Test
    void podThatIsNotReadyIsReplacedFirstSoThatABadTemplateCanBeCorrected() {
        Scene scene = Scene.serving().pod(2, "old", true).pod(0, "old", false);

        assertThat(((RolloutDecision.Replace) scene.decideRollout())
                        .pods()
                        .get(0)
                        .name())
                .isEqualTo(Scene.node(0));
    }

    @Test
    void rolloutWaitsUntilOwnersReachTheNewPodButReplacesOneThatIsNotReady() {
        Scene scene = Scene.serving().pod(1, "old", true).cutOff(0, 2);

        assertThat(scene.decideRollout().heldBy().orElseThrow().message())
                .contains(Scene.node(0) + " is cut off", Scene.node(2) + " is cut off");
        assertThat(scene.pod(1, "old", false).decideRollout()).isInstanceOf(RolloutDecision.Replace.class);
    }

    @Test
    void rolloutWaitsForAMissingPod() {
        assertThat(waitsBecause(Scene.serving().pod(0, "old", true).noPod(1))).isEqualTo("PodMissing");
    }

    @Test
    void rolloutWaitsForANodeThatDoesNotAnswer() {
        assertThat(waitsBecause(Scene.serving().pod(0, "old", true).silent(1))).isEqualTo("NodesSilent");
    }

    @Test
    void silentPodIsReplacedSoThatItsTemplateCanBeCorrected() {
        Scene scene = Scene.serving().pod(2, "old", true).pod(1, "bad", true).silent(1);

        assertThat(((RolloutDecision.Replace) scene.decideRollout()).pods())
                .extracting(pod -> pod.name())
                .containsExactly(Scene.node(1));
        assertThat(waitsBecause(scene.silent(2)))
                .as("with a second silent owner")
                .isEqualTo("NodesSilent");
    }

    @Test
    void rolloutWaitsForANodeWithAnotherRingOrDisk() {
        Scene scene = Scene.serving().pod(0, "old", true);

        scene.report(1, Optional.of(Scene.twin(scene.ring())));
        assertThat(waitsBecause(scene)).isEqualTo("RingNotHeard");
        scene.report(1, new DiskId(9, 9), Scene.CLUSTER, Optional.of(scene.ring()));
        assertThat(waitsBecause(scene)).isEqualTo("PodNotReady");
    }

    @Test
    void poolWithoutAStatefulSetAndPodsDoesNotStopTheRollout() {
        Scene scene = Scene.serving().pod(2, "old", true);

        RolloutDecision decision = new Rollout(
                        scene.seen(), scene.absences(), Map.of("std", Scene.TEMPLATE, "big", Scene.TEMPLATE))
                .decide();

        assertThat(((RolloutDecision.Replace) decision).pods().get(0).name()).isEqualTo(Scene.node(2));
    }

    @Test
    void noPodIsReplacedOrEvictedWhileAVolumeIsBeingDeleted() {
        Scene scene = Scene.serving().pod(1, "old", true).volumeLeaves(2);

        assertThat(waitsBecause(scene)).isEqualTo("VolumeLeaving");
        assertThat(waitsBecause(scene.pod(2, "old", false)))
                .as("for a pod that is not ready")
                .isEqualTo("VolumeLeaving");
        assertThat(scene.plan().budget(scene.seen())).isEqualTo(Budget.CLOSED);
    }

    @Test
    void servingPodIsReplacedOnlyOnceKubernetesHeedsAnOpenBudget() {
        Scene scene = Scene.serving().pod(0, "old", true);
        Budget open = scene.plan().budget(scene.seen());

        assertThat(waitsBecause(scene.budget(new Budget.Live(Budget.CLOSED, true, Set.of()))))
                .isEqualTo("BudgetClosed");
        assertThat(waitsBecause(scene.budget(new Budget.Live(open, false, Set.of()))))
                .isEqualTo("BudgetClosed");
        assertThat(waitsBecause(scene.budget(new Budget.Live(open, true, Set.of(Scene.node(1))))))
                .as("while the eviction of another pod is under way")
                .isEqualTo("PodNotReady");
    }

    @Test
    void unreadyPodThatMayHoldALastCopyIsReplacedOnlyWhileItsHostIsNotDrained() {
        Scene scene = Scene.serving().pod(0, "old", false).pod(1, Scene.TEMPLATE, false);

        assertThat(scene.decideRollout()).isInstanceOf(RolloutDecision.Replace.class);
        assertThat(waitsBecause(scene.cordoned(0))).isEqualTo("PodNotReady");
        assertThat(scene.pod(1, Scene.TEMPLATE, true).decideRollout()).isInstanceOf(RolloutDecision.Replace.class);
    }

    /** Nodes of the first version cannot replace the disk, so the upgrade must not wait for that. */
    @Test
    void lostDiskDoesNotStopTheUpgradeOfNodesOfTheFirstVersion() {
        Scene scene = Scene.serving()
                .pod(0, "old", true)
                .ofFirstVersion(0)
                .pod(1, Scene.TEMPLATE, false)
                .report(1, new DiskId(9, 9), Scene.CLUSTER, Optional.empty());

        assertThat(((RolloutDecision.Replace) scene.decideRollout())
                        .pods()
                        .get(0)
                        .name())
                .isEqualTo(Scene.node(0));
        assertThat(waitsBecause(scene.report(0, Optional.of(scene.ring()))))
                .as("nodes of later versions replace the disk first")
                .isEqualTo("PodNotReady");
    }

    private static String waitsBecause(Scene scene) {
        return ((RolloutDecision.Wait) scene.decideRollout()).hold().reason().name();
    }
}
