package dev.stator.node.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.antientropy.ExchangeSchedule.Pair;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExchangeScheduleTest {
    private static final DiskId A = new DiskId(0, 1);
    private static final DiskId B = new DiskId(0, 2);
    private static final DiskId C = new DiskId(0, 3);
    private static final DiskId D = new DiskId(0, 4);

    /** A owns the partitions 0, 1 and 3, together with others. */
    private static final ClusterView VIEW = ClusterView.of(
            A,
            ring(
                    1,
                    List.of(1, 1, 1, 1),
                    List.of(List.of(A, B, C), List.of(B, A, D), List.of(B, C, D), List.of(A, C, D))));

    private final ExchangeSchedule rounds = new ExchangeSchedule(0, 1);

    @Test
    void duePairsComeBeforeRegularTurns() {
        rounds.viewChanged(VIEW);

        assertThat(rounds.due()).isEqualTo(6);
        assertThat(finishedNext(6))
                .containsExactlyInAnyOrder(
                        new Pair(0, B), new Pair(0, C), new Pair(1, B), new Pair(1, D), new Pair(3, C), new Pair(3, D));
        assertThat(rounds.isAnyDue()).isFalse();
        assertThat(finishedNext(6))
                .containsExactly(
                        new Pair(0, B), new Pair(1, B), new Pair(3, C), new Pair(0, C), new Pair(1, D), new Pair(3, D));
    }

    @Test
    void shardComparesItsOwnPartitionsOnly() {
        ExchangeSchedule second = new ExchangeSchedule(1, 2);
        second.viewChanged(VIEW);

        Set<Integer> partitions = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            Pair pair = second.next().orElseThrow();
            second.finished(pair, second.changes());
            partitions.add(pair.partition());
        }

        assertThat(partitions).containsExactlyInAnyOrder(1, 3);
        assertThat(second.owned()).isEqualTo(2);
    }

    @Test
    void ownerIsDueWhenItIsBackInReach() {
        rounds.viewChanged(VIEW.with(B, Standing.GONE));
        List<Pair> without = finishedNext(20);
        assertThat(without).noneMatch(pair -> pair.peer().equals(B));
        assertThat(rounds.due()).as("due pairs without B").isEqualTo(2);

        rounds.viewChanged(VIEW);

        assertThat(rounds.isAnyDue()).isTrue();
        assertThat(finishedNext(2)).containsExactlyInAnyOrder(new Pair(0, B), new Pair(1, B));
    }

    @Test
    void partitionWithANewPlacementIsDue() {
        rounds.viewChanged(VIEW);
        finishedNext(6);

        rounds.viewChanged(ClusterView.of(
                A,
                ring(
                        2,
                        List.of(1, 2, 1, 1),
                        List.of(List.of(A, B, C), List.of(B, A, C), List.of(B, C, D), List.of(A, C, D)))));

        assertThat(rounds.due()).isEqualTo(2);
        assertThat(finishedNext(2)).containsExactlyInAnyOrder(new Pair(1, B), new Pair(1, C));
    }

    @Test
    void failedPairIsTriedAgainAfterOthersAndStaysDueUntilItIsDone() {
        rounds.viewChanged(VIEW);
        finishedNext(5);
        Pair last = rounds.next().orElseThrow();

        rounds.failed(last);
        assertThat(rounds.isAnyDue()).as("a failed pair can wait").isFalse();
        Pair other = rounds.next().orElseThrow();
        rounds.finished(other, rounds.changes());

        assertThat(rounds.next()).contains(last);
        rounds.finished(last, rounds.changes());
        assertThat(rounds.due()).isZero();
    }

    @Test
    void exchangeFromBeforeAnAbsenceDoesNotCount() {
        rounds.viewChanged(VIEW);
        Pair pair = rounds.next().orElseThrow();
        long begun = rounds.changes();
        rounds.viewChanged(VIEW.with(pair.peer(), Standing.GONE));
        rounds.viewChanged(VIEW);
        int due = rounds.due();

        rounds.finished(pair, begun);

        assertThat(rounds.due()).isEqualTo(due);
    }

    @Test
    void pairThatIsUnderWayIsNotBegunAgain() {
        rounds.viewChanged(VIEW);
        Set<Pair> begun = new HashSet<>();
        for (int i = 0; i < 6; i++) {
            assertThat(begun.add(rounds.next().orElseThrow())).isTrue();
        }

        assertThat(rounds.isAnyDue()).isFalse();
        assertThat(rounds.next()).isEmpty();
        assertThat(rounds.due()).isEqualTo(6);
    }

    @Test
    void noPairIsChosenWithoutReachablePeers() {
        assertThat(rounds.next()).isEmpty();

        rounds.viewChanged(VIEW.with(B, Standing.GONE).with(C, Standing.GONE).with(D, Standing.GONE));

        assertThat(rounds.next()).isEmpty();
    }

    @Test
    void allIsCalmOnceEachPairWasEqualSinceTheLastWrite() {
        rounds.viewChanged(VIEW);
        assertThat(rounds.isCalm()).isFalse();
        finishedNext(40);
        assertThat(rounds.isCalm()).isTrue();

        rounds.written();
        assertThat(rounds.isCalm()).isFalse();
        finishedNext(40);
        assertThat(rounds.isCalm()).isTrue();

        rounds.unfinished(rounds.next().orElseThrow());
        assertThat(rounds.isCalm()).isFalse();
        finishedNext(40);

        rounds.viewChanged(VIEW.with(B, Standing.GONE));
        rounds.viewChanged(VIEW);
        assertThat(rounds.isCalm()).as("B is back").isFalse();
    }

    @Test
    void pairsThatAreDueDoNotStandInForTheTurnsAfterAWrite() {
        rounds.viewChanged(VIEW);
        rounds.written();

        finishedNext(rounds.due() + 2 * rounds.owned());

        assertThat(rounds.isCalm()).isFalse();
    }

    @Test
    void duePairsAreComparedWithoutTheUsualPause() {
        rounds.viewChanged(VIEW);
        assertThat(rounds.pauseMillis()).isEqualTo(5);

        finishedNext(rounds.due());
        assertThat(rounds.pauseMillis()).isEqualTo(5_000);

        rounds.written();
        assertThat(rounds.pauseMillis()).isEqualTo(2_000);
    }

    private List<Pair> finishedNext(int count) {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Optional<Pair> next = rounds.next();
            pairs.add(next.orElseThrow());
            rounds.finished(next.get(), rounds.changes());
        }
        return pairs;
    }

    private static RingState ring(long epoch, List<Integer> versions, List<List<DiskId>> owners) {
        List<Member> members = Stream.of(A, B, C, D)
                .map(id ->
                        new Member(id, "n" + id.low(), "z", 100, Member.State.ACTIVE, new Endpoint("localhost", 1, 2)))
                .toList();
        List<Placement> placements = new ArrayList<>();
        for (int p = 0; p < owners.size(); p++) {
            placements.add(Placement.stable(versions.get(p), owners.get(p)));
        }
        return new RingState("c", new RingEpoch(epoch), 3, members, placements, Set.of());
    }
}
