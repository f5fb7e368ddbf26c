package dev.stator.operator.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeOperator;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Disks of a store are replaced by older copies, and a person accepts the loss. */
class RollbackTest {
    private static final String WORD = "stator.dev/accept-rollback";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    @BeforeEach
    void serve() {
        cluster.applyAndRest(FakeCluster.CART);
    }

    @Test
    void nodeInQuarantineIsReportedAndNotChanged() {
        cluster.nodes().wentBack("cart-std-1");
        cluster.rest();

        assertThat(cluster.condition("Degraded")).isEqualTo("True StoreInDoubt");
        assertThat(cluster.events()).contains("Warning StoreInDoubt");
        assertThat(cluster.nodes().accepted()).isEmpty();
    }

    @Test
    void annotationReachesEachNodeInQuarantineOnceAndIsRemoved() {
        cluster.nodes().wentBack("cart-std-1");
        cluster.nodes().wentBack("cart-std-2");
        cluster.rest();

        cluster.annotate(WORD, "yes");
        cluster.annotate("else", "kept");
        cluster.rest();

        assertThat(cluster.nodes().accepted()).containsExactly("cart-std-1", "cart-std-2");
        assertThat(cluster.store().getMetadata().getAnnotations()).containsOnlyKeys("else");
        assertThat(cluster.condition("Degraded")).isEqualTo("False NothingWrong");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
        assertThat(cluster.events()).contains("Normal RollbackAccepted").doesNotContain("Warning RollbackNotAccepted");
    }

    /** An annotation is about the quarantine that the person saw, and not about a later one. */
    @Test
    void laterQuarantineNeedsAnotherAnnotation() {
        cluster.nodes().wentBack("cart-std-1");
        cluster.annotate(WORD, "yes");
        cluster.rest();

        cluster.nodes().wentBack("cart-std-1");
        cluster.rest();

        assertThat(cluster.nodes().accepted()).containsExactly("cart-std-1");
        assertThat(cluster.condition("Degraded")).isEqualTo("True StoreInDoubt");
    }

    @Test
    void annotationForAnUnknownOrServingNodeIsRemovedWithAWarning() {
        cluster.nodes().wentBack("cart-std-1");
        for (String word : List.of("cart-std-7", "cart-std-0")) {
            cluster.annotate(WORD, word);
            cluster.rest();

            assertThat(cluster.store().getMetadata().getAnnotations()).doesNotContainKey(WORD);
            assertThat(cluster.events()).contains("Warning RollbackNotAccepted");
        }
        assertThat(cluster.nodes().accepted()).isEmpty();
    }

    @Test
    void annotationWaitsForANodeThatDoesNotAnswer() {
        cluster.nodes().wentBack("cart-std-1");
        cluster.rest();
        cluster.nodes().isSilent("cart-std-1");

        cluster.annotate(WORD, "cart-std-1");
        cluster.rest();

        assertThat(cluster.condition("Progressing")).isEqualTo("True RollbackNotDecided");
        cluster.nodes().answersAgain();
        cluster.rest();
        assertThat(cluster.nodes().accepted()).containsExactly("cart-std-1");
        assertThat(cluster.condition("Ready")).isEqualTo("True Serving");
    }

    /** The node fails after its report, and before the operator tells it to accept. */
    @Test
    void annotationThatDoesNotReachItsNodeStaysWithAWarning() {
        cluster.nodes().wentBack("cart-std-1");
        cluster.rest();
        cluster.annotate(WORD, "cart-std-1");
        cluster.nodes().onceTold(() -> cluster.nodes().isSilent("cart-std-1"));

        cluster.operator().reconcile(cluster.store());

        assertThat(cluster.store().getMetadata().getAnnotations()).containsKey(WORD);
        assertThat(cluster.events()).contains("Warning RollbackNotTold");
        cluster.nodes().answersAgain();
        cluster.rest();
        assertThat(cluster.nodes().accepted()).containsExactly("cart-std-1");
        assertThat(cluster.store().getMetadata().getAnnotations()).doesNotContainKey(WORD);
    }

    @Test
    void annotationOnAPausedStoreWaits() {
        cluster.nodes().wentBack("cart-std-1");
        cluster.apply(FakeCluster.CART.replace("spec:", "spec:\n  paused: true"));
        cluster.annotate(WORD, "yes");
        FakeOperator operator = cluster.operator();
        cluster.rest(operator);

        assertThat(cluster.nodes().accepted()).isEmpty();
        assertThat(cluster.store().getMetadata().getAnnotations()).containsKey(WORD);

        cluster.apply(FakeCluster.CART);
        cluster.rest(operator);
        assertThat(cluster.nodes().accepted()).containsExactly("cart-std-1");
    }
}
