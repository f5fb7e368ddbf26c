package dev.stator.operator.plan.ring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.plan.Scene;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RollbackDecisionTest {
    @Test
    void nodeInQuarantineWaitsForTheAnnotation() {
        assertThat(RollbackDecision.decide(
                        Scene.cart(), Scene.serving().quarantine(1).seen()))
                .isEqualTo(new RollbackDecision.None());
    }

    /** Nodes 0 and 1 of three are quarantined. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "yes                                               | 0 1",
                "2026-11-29                                        | 0 1",
                "''                                                | 0 1",
                "cart-std-0                                        | 0",
                "cart-std-1, cart-std-0                            | 0 1",
                "00000000000000070000000000000002                  | 1",
                "cart-std-0 00000000000000070000000000000002       | 0 1",
            })
    void annotationMeansTheNamedStoresOrElseAll(String word, String accepted) {
        Scene scene = Scene.serving().quarantine(0).quarantine(1);

        RollbackDecision.Accept accept = (RollbackDecision.Accept) decide(word, scene);

        assertThat(accept.disks().keySet())
                .containsExactlyElementsOf(List.of(accepted.split(" ")).stream()
                        .map(ordinal -> "cart-std-" + ordinal)
                        .toList());
        assertThat(accept.disks())
                .allSatisfy((name, store) ->
                        assertThat(store).isEqualTo(Scene.diskOf(Integer.parseInt(name.substring(name.length() - 1)))));
        assertThat(accept.passedOver()).isEmpty();
    }

    /** A misspelt name must not mean all stores. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cart-std-7",
                "crat-std-0",
                "cart-ssd-0",
                "cart-std-0,cart-std-7",
                "000000000000000700000000000000ff"
            })
    void unknownNameIsRefused(String word) {
        assertThat(((RollbackDecision.Refuse) decide(word, Scene.serving().quarantine(0))).why())
                .startsWith("no node has the name or disk ID ")
                .contains("the nodes are cart-std-0, cart-std-1, cart-std-2");
    }

    @Test
    void annotationForNodesThatServeIsRefused() {
        assertThat(((RollbackDecision.Refuse)
                                decide("cart-std-0", Scene.serving().quarantine(1)))
                        .why())
                .isEqualTo("nothing to accept: cart-std-0 is not quarantined");
        assertThat(((RollbackDecision.Refuse) decide("yes", Scene.serving())).why())
                .contains("cart-std-0 is not quarantined", "cart-std-2 is not quarantined");
    }

    /** FAILURES 72. */
    @Test
    void annotationWaitsForNodesThatHaveNotReported() {
        assertThat(waitsFor("cart-std-0", Scene.serving().silent(0))).contains("cart-std-0 has not reported");
        assertThat(waitsFor("cart-std-0", Scene.serving().pod(0, Scene.TEMPLATE, false)))
                .as("a node that is not ready")
                .contains("cart-std-0 has not reported");
        assertThat(waitsFor("cart-std-0", Scene.serving().silent(0).noPod(0))).contains("cart-std-0 has not reported");
        assertThat(waitsFor("yes", Scene.serving().silent(2))).contains("cart-std-2 has not reported");
        assertThat(waitsFor("cart-std-0", Scene.serving().silent(0).quarantine(1)))
                .as("the doubt of another node does not count")
                .contains("cart-std-0 has not reported");
    }

    /** The annotation is about the quarantine that the person saw, and not about a later one. */
    @Test
    void silentNodeIsPassedOverAndNamedWhenOthersAccept() {
        RollbackDecision.Accept all = (RollbackDecision.Accept)
                decide("yes", Scene.serving().quarantine(0).silent(1));
        RollbackDecision.Accept named = (RollbackDecision.Accept)
                decide("cart-std-0,cart-std-2", Scene.serving().quarantine(0).silent(1));

        assertThat(all.disks()).containsOnlyKeys("cart-std-0");
        assertThat(all.passedOver()).containsExactly("cart-std-1 has not reported whether it is quarantined");
        assertThat(named.passedOver()).containsExactly("cart-std-2 is not quarantined");
    }

    private static String waitsFor(String word, Scene scene) {
        return ((RollbackDecision.Wait) decide(word, scene)).hold().message();
    }

    private static RollbackDecision decide(String word, Scene scene) {
        KeyValueStore cart = Scene.cart();
        cart.getMetadata().setAnnotations(new TreeMap<>(Map.of(RollbackDecision.ANNOTATION, word)));
        return RollbackDecision.decide(cart, scene.seen());
    }
}
