package dev.stator.operator.reconcile;

import static dev.stator.operator.fake.FakeCluster.CART;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.fake.FakeCluster;
import dev.stator.operator.fake.FakeOperator;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Trouble becomes a warning event once it has lasted, and a restart does not. */
class ConditionEventsTest {
    private static final String NODE = "cart-std-1";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private final FakeOperator operator = cluster.operatorThatSeesTimePass();

    @BeforeEach
    void serve() {
        cluster.applyAndRest(CART);
    }

    @Test
    void newStoreAndItsRollingRestartCauseNoWarning() {
        cluster.annotate(KeyValueStore.RESTART, "now");

        cluster.rest(operator);

        assertThat(cluster.lives()).allMatch(uid -> uid.endsWith("-2"));
        assertThat(warnings()).isEmpty();
    }

    @Test
    void connectionThatIsBackWithinSecondsCausesNoEvent() {
        List<String> before = cluster.events();
        cluster.nodes().isCutOff(NODE);
        checkAfter(Duration.ZERO);
        checkAfter(Duration.ofSeconds(20));
        assertThat(cluster.condition("Degraded")).isEqualTo("True NodesCutOff");

        cluster.nodes().answersAgain();
        checkAfter(Duration.ofSeconds(20));

        assertThat(cluster.events()).isEqualTo(before);
    }

    @Test
    void lastingCutCausesAWarningAndItsEndAnEvent() {
        cluster.nodes().isCutOff(NODE);
        checkAfter(Duration.ZERO);
        checkAfter(Duration.ofSeconds(30));
        assertThat(warnings()).containsExactly("Warning NodesCutOff");

        cluster.nodes().answersAgain();
        checkAfter(Duration.ofSeconds(20));

        assertThat(cluster.events()).contains("Normal NothingWrong");
    }

    @Test
    void newPodHasFiveMinutesToBecomeReady() {
        cluster.nodes().breaks(NODE);
        cluster.isNew(NODE);
        checkAfter(Duration.ZERO);
        checkAfter(Duration.ofMinutes(4));
        assertThat(warnings()).isEmpty();

        checkAfter(Duration.ofMinutes(1));
        checkAfter(Duration.ofSeconds(30));

        assertThat(warnings()).containsExactly("Warning NodesNotReady");
    }

    private void checkAfter(Duration time) {
        cluster.pass(time);
        cluster.settle();
        operator.reconcile(cluster.store());
    }

    private List<String> warnings() {
        return cluster.events().stream()
                .filter(event -> event.startsWith("Warning"))
                .toList();
    }
}
