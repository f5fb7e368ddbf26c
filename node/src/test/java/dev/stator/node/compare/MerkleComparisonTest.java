package dev.stator.node.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.Story;
import dev.stator.node.message.Arc;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Storage;
import dev.stator.node.version.LeafSum;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A link's comparison of 50,000 keys, of which the other side lacks one. */
class MerkleComparisonTest {
    private static final Arc RING = Arc.of(0, 1);

    private final Story story = Story.of(1, 1, 1, "a");
    private final long[] positions = new Random(33).longs(50_000).toArray();
    private final List<Arc> divided = new ArrayList<>();
    private final List<Arc> reconciled = new ArrayList<>();

    @Test
    void oneMissingKeyCostsOneQuestionAndOneSmallArc() {
        compare(true);

        assertThat(divided).hasSize(1);
        assertThat(reconciled).singleElement().matches(arc -> has(arc, positions[0]));
        assertThat(Arrays.stream(positions)
                        .filter(position -> has(reconciled.get(0), position))
                        .count())
                .isLessThan(12);
    }

    @Test
    void leafIsReconciledWholeIfTheOtherSideCannotTellItsParts() {
        compare(false);

        assertThat(divided).containsExactly(RING.part(RING.partOf(positions[0]), Arc.PARTS));
        assertThat(reconciled).isEqualTo(divided);
    }

    private void compare(boolean knowsParts) {
        Ports ports = story.node("a").ports();
        MerkleComparison comparison = new MerkleComparison(ports, new ComparedReplicas() {
            @Override
            public boolean isOneWay() {
                return true;
            }

            @Override
            public int arcsAtOnce() {
                return 1;
            }

            @Override
            public void leaves(Consumer<Optional<Sums>> then) {
                then.accept(Optional.of(new Sums(RING, Arc.PARTS, sums(RING, 0), sums(RING, 1))));
            }

            @Override
            public void parts(Arc arc, Consumer<Optional<Sums>> then) {
                divided.add(arc);
                Map<Integer, LeafSum> there = knowsParts ? sums(arc, 1) : Storage.Leaves.Found.UNKNOWN.sums();
                Map<Integer, LeafSum> here = sums(arc, 0);
                ports.timers().after(0, () -> then.accept(Optional.of(new Sums(arc, Arc.PARTS, here, there))));
            }

            @Override
            public void reconcile(Arc arc, boolean isEmptyThere, Consumer<Boolean> then) {
                reconciled.add(arc);
                ports.timers().after(0, () -> then.accept(true));
            }
        });
        List<MerkleComparison.Outcome> outcomes = new ArrayList<>();
        comparison.check(outcomes::add);
        comparison.check(outcomes::add);
        story.pass(100);
        assertThat(outcomes).containsExactly(MerkleComparison.Outcome.SUSPECT, MerkleComparison.Outcome.DONE);
    }

    private Map<Integer, LeafSum> sums(Arc arc, int missingKeys) {
        Map<Integer, LeafSum> sums = new HashMap<>();
        Arrays.stream(positions)
                .skip(missingKeys)
                .filter(position -> has(arc, position))
                .forEach(position -> sums.merge(arc.partOf(position), new LeafSum(0, position), LeafSum::plus));
        return sums;
    }

    private static boolean has(Arc arc, long position) {
        return arc.contains(new Arc(position & -2, Arc.BITS_MAX));
    }
}
