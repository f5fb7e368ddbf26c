package dev.stator.node.listing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Change.LeafId;
import dev.stator.node.version.LeafSum;
import dev.stator.ring.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One owner answers for others only where all of their leaves are equal. */
class LeafAgreementTest {
    private static final LeafSum SUM = new LeafSum(1, 2);
    private static final Optional<Key> OPEN = Optional.empty();

    @Test
    void equalLeavesCoverThePartition() {
        LeafAgreement agreement = new LeafAgreement(List.of(Map.of(5, SUM), Map.of(5, SUM, 6, LeafSum.ZERO)), 1);

        assertThat(agreement.covers(OPEN, OPEN)).isTrue();
    }

    @Test
    void leafThatOneOwnerLacksIsNotCoveredInAnyPart() {
        LeafAgreement agreement = new LeafAgreement(List.of(Map.of(), Map.of(), Map.of(5, SUM)), 1);

        assertThat(agreement.covers(OPEN, keyIn(4))).isTrue();
        assertThat(agreement.covers(keyIn(6), OPEN)).isTrue();
        assertThat(agreement.covers(OPEN, keyIn(5))).isFalse();
        assertThat(agreement.covers(keyIn(5), OPEN)).isFalse();
        assertThat(agreement.covers(keyIn(4), keyIn(6))).isFalse();
    }

    @Test
    void unknownLeavesAreNeverEqual() {
        Map<Integer, LeafSum> sums = Map.of(LeafId.PER_PARTITION - 1, LeafSum.UNKNOWN);

        assertThat(new LeafAgreement(List.of(sums, sums), 1).covers(OPEN, OPEN)).isFalse();
    }

    private static Optional<Key> keyIn(int leaf) {
        return Optional.of(IntStream.range(0, 100_000)
                .mapToObj(i -> Key.of("k" + i))
                .filter(key -> LeafId.of(key, 1).leaf() == leaf)
                .findFirst()
                .orElseThrow());
    }
}
