package dev.stator.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.RingState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GivenUpDisksTest {
    private static final DiskId OLD = new DiskId(1, 1);
    private static final DiskId FRESH = new DiskId(1, 2);

    private final GivenUpDisks disks = new GivenUpDisks();

    @Test
    void formerDiskIsGivenUpOnceItsNodeRunsOnAnother() {
        assertThat(disks.in(ring(OLD), Map.of("n", FRESH))).isEmpty();

        disks.add("n");

        assertThat(disks.in(ring(OLD), Map.of())).isEmpty();
        assertThat(disks.in(ring(OLD), Map.of("n", FRESH))).containsExactly(OLD);
    }

    @Test
    void diskThatIsLostLaterIsNotGivenUp() {
        disks.add("n");

        disks.in(ring(FRESH), Map.of("n", FRESH));

        assertThat(disks.in(ring(FRESH), Map.of("n", new DiskId(1, 3)))).isEmpty();
    }

    private static RingState ring(DiskId disk) {
        Member member = new Member(disk, "n", "n", 100, Member.State.ACTIVE, new Endpoint("127.0.0.1", 1, 2));
        return new RingState(
                "c", new RingEpoch(1), 1, List.of(member), List.of(Placement.stable(1, List.of(disk))), Set.of());
    }
}
