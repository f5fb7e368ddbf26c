package dev.stator.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.plan.model.NodePod;
import dev.stator.operator.plan.ring.PoolSizes;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartGroupTest {
    private static final int MANY = 1_000;
    private static final int PARTITIONS = 16_384;

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            all nodes share a partition,    abc,       012,                 9, 2
            two partitions without overlap, abcdef,    012 345,             9, 5 2
            neighbours on a ring,           abcdef,    012 123 234 345 450 501, 9, 5 2
            one zone at a time,             abcabcabc, 012 345 678 048 372, 9, 8 5 2
            the zone of the first first,    ababab,    01 23,               9, 5 3 1 4
            no more than the limit,         abcabcabc, 012 345 678 048 372, 2, 8 5
            a node without partitions,      abcd,      012,                 9, 3 2
            """)
    void podsThatShareNoPartitionAreReplacedTogether(
            String name, String zones, String owners, int podsMax, String expected) {
        List<Placement> placements = Arrays.stream(owners.split(" "))
                .map(of -> stable(of.chars().map(Character::getNumericValue).toArray()))
                .toList();
        RingState ring = ring(zones.length(), node -> zones.substring(node, node + 1), placements);

        assertThat(ordinals(RestartGroup.of(ring, pods(zones.length()), podsMax)))
                .containsExactlyElementsOf(
                        Arrays.stream(expected.split(" ")).map(Integer::valueOf).toList());
    }

    @Test
    void nodeThatGetsAPartitionCountsAsItsOwner() {
        Placement moving = new Placement(
                2,
                Placement.Phase.JOINT,
                List.of(Scene.diskOf(0), Scene.diskOf(1)),
                Optional.of(new Placement.Move(Scene.diskOf(0), Scene.diskOf(3))));

        RingState ring = ring(4, node -> "host-" + node, List.of(moving, stable(2, 1)));

        assertThat(ordinals(RestartGroup.of(ring, pods(4), MANY))).containsExactly(3, 2);
    }

    @Test
    void smallStoresReplaceOnePodAtATimeAndOthersATenth() {
        assertThat(List.of(3, 12, 19, 20, MANY))
                .map(nodes -> RestartGroup.podsMax(ring(nodes, node -> "a", List.of(stable(0)))))
                .containsExactly(1, 1, 1, 2, 100);
    }

    @Test
    void thousandNodesInThreeZonesNeedTwelveSteps() {
        assertThat(steps(ring(MANY, node -> "zone-" + node % 3, placements(true))))
                .isEqualTo(12);
    }

    @Test
    @Tag("ci")
    void thousandNodesWithoutZonesNeedThirtyOneSteps() {
        assertThat(steps(ring(MANY, node -> "host-" + node, placements(false)))).isEqualTo(31);
    }

    /** Replaces all pods, and returns the number of groups. */
    private static int steps(RingState ring) {
        List<NodePod> left = new ArrayList<>(pods(MANY));
        int steps = 0;
        while (!left.isEmpty()) {
            List<NodePod> group = RestartGroup.of(ring, left, RestartGroup.podsMax(ring));
            Set<Integer> away = new HashSet<>(ordinals(group));
            assertThat(group).startsWith(left.get(0)).hasSizeLessThanOrEqualTo(MANY / 10);
            assertThat(ring.placements())
                    .allMatch(placement -> placement.owners().stream()
                                    .filter(owner -> away.contains((int) owner.low() - 1))
                                    .count()
                            <= 1);
            left.removeAll(group);
            steps++;
        }
        return steps;
    }

    private static List<Placement> placements(boolean inThreeZones) {
        Random random = new Random(1);
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> stable(
                        inThreeZones
                                ? IntStream.range(0, 3)
                                        .map(zone -> 3 * random.nextInt(MANY / 3) + zone)
                                        .toArray()
                                : random.ints(0, MANY).distinct().limit(3).toArray()))
                .toList();
    }

    private static Placement stable(int... nodes) {
        return Placement.stable(1, Arrays.stream(nodes).mapToObj(Scene::diskOf).toList());
    }

    private static RingState ring(int nodes, IntFunction<String> zones, List<Placement> placements) {
        List<Member> members = IntStream.range(0, nodes)
                .mapToObj(node -> Member.joining(
                        Scene.diskOf(node),
                        Scene.node(node),
                        zones.apply(node) + "/host-" + node,
                        100,
                        new Endpoint(Scene.node(node), 8443, 7000)))
                .toList();
        List<Placement> all = new ArrayList<>(placements);
        while (Integer.bitCount(all.size()) != 1) {
            all.add(placements.get(0)); // the number of partitions is a power of two
        }
        int factor = placements.get(0).owners().size();
        return new RingState(Scene.CLUSTER, RingEpoch.NONE.next(), factor, members, all, Set.of());
    }

    /** Returns the pods of all nodes, the highest ordinal first. */
    private static List<NodePod> pods(int nodes) {
        return IntStream.range(0, nodes)
                .map(index -> nodes - 1 - index)
                .mapToObj(node -> new NodePod(
                        Scene.node(node),
                        "std",
                        "uid-" + node,
                        "old",
                        true,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()))
                .toList();
    }

    private static List<Integer> ordinals(List<NodePod> pods) {
        return pods.stream().map(pod -> PoolSizes.ordinalOf(pod.name())).toList();
    }
}
