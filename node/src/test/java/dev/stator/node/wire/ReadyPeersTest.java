package dev.stator.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.ManualTime;
import dev.stator.ring.DiskId;
import org.junit.jupiter.api.Test;

class ReadyPeersTest {
    private static final DiskId PEER = new DiskId(0, 2);

    private final ManualTime time = new ManualTime();
    private final ReadyPeers peers = new ReadyPeers(time, 3_000);

    @Test
    void peerThatServedBeforeThisProcessStartedCounts() {
        time.passMillis(1_000);

        peers.heard(PEER, 4_001);

        assertThat(peers.readyBeforeThisNode()).containsExactly(PEER);
    }

    @Test
    void peerThatHasStartedTogetherWithThisNodeDoesNotCount() {
        time.passMillis(1_000);

        peers.heard(PEER, 3_999);

        assertThat(peers.readyBeforeThisNode()).isEmpty();
    }

    @Test
    void peerThatHasRestartedCountsNoLonger() {
        peers.heard(PEER, 60_000);

        peers.heard(PEER, 0);

        assertThat(peers.readyBeforeThisNode()).isEmpty();
    }

    @Test
    void nodeTellsForHowLongItHasServedAlsoAfterMonths() {
        time.passMillis(500);
        assertThat(peers.servingMillis()).isZero();

        peers.beganToServe();
        time.passMillis(700);
        assertThat(peers.servingMillis()).isEqualTo(700);

        time.passMillis(100L * 86_400_000);
        assertThat(peers.servingMillis()).isEqualTo(Integer.MAX_VALUE);
    }
}
