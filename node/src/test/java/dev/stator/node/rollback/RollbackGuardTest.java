package dev.stator.node.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.kernel.Story;
import dev.stator.node.membership.GossipContext;
import dev.stator.node.membership.Membership;
import dev.stator.node.membership.MembershipSettings;
import dev.stator.node.message.Generation;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.RingVersion;
import dev.stator.node.message.SyncedGroups;
import dev.stator.node.port.Ports;
import dev.stator.node.view.Standing;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a node does about quarantine, and what it keeps on its disk for it (PROTOCOL rule 20). */
class RollbackGuardTest {
    private static final DiskId SELF = new DiskId(0, 1);
    private static final DiskId OTHER = new DiskId(0, 2);

    private final Story story = Story.of(1, 1, 1, "a", "b");
    private final List<String> calls = new ArrayList<>();

    private RollbackGuard quarantines(Optional<String> lost) {
        RollbackGuard.Events events = new RollbackGuard.Events() {
            @Override
            public void quarantine(String reason) {
                calls.add("in doubt");
            }

            @Override
            public void mustBeginQuarantined(String reason) {
                calls.add("begins anew");
            }
        };
        DiskHistory disk = new DiskHistory(100, () -> 100L, lost, false);
        return new RollbackGuard(story.node("a").ports(), disk, events, () -> calls.add("cleared"));
    }

    private Membership gossip() {
        Ports ports = story.node("a").ports();
        return new Membership(
                new GossipContext(SELF, MembershipSettings.DEFAULTS, ports.clock(), ports.timers(), ports.randomness()),
                new Generation(1, 1),
                new Endpoint("localhost", 1, 2),
                (to, message) -> {},
                (counter, durable) -> durable.run(),
                new Membership.Listener() {
                    @Override
                    public void standingsChanged(Map<DiskId, Standing> changed) {}

                    @Override
                    public void hasRing(DiskId member, RingVersion ring) {}

                    @Override
                    public void changed(MemberRecord before, MemberRecord now) {}

                    @Override
                    public void clock(boolean isOff, long medianAheadMillis) {}

                    @Override
                    public void superseded(Generation own, Generation later) {}
                });
    }

    private RollbackGuard started(Optional<String> lost) {
        RollbackGuard rollbackGuard = quarantines(lost);
        rollbackGuard.start(gossip(), () -> calls.add("started"));
        story.run();
        return rollbackGuard;
    }

    @Test
    void nodeMayServeIfNoPeerRemembersMore() {
        RollbackGuard rollbackGuard = started(Optional.empty());
        assertThat(rollbackGuard.isCleared()).isFalse();

        rollbackGuard.clear();

        assertThat(calls).containsExactly("started", "cleared");
        assertThat(rollbackGuard.isCleared()).isTrue();
        assertThat(rollbackGuard.isQuarantined()).isFalse();
    }

    @Test
    void quarantineSurvivesARestart() {
        RollbackGuard first = started(Optional.empty());
        first.found(150, 100);
        story.run();
        calls.clear();

        RollbackGuard second = started(Optional.empty());

        assertThat(calls).containsExactly("in doubt", "started");
        assertThat(second.isQuarantined()).isTrue();
        assertThat(second.isCleared()).isFalse();
        assertThat(second.reason().orElseThrow()).contains("150").contains("100");
    }

    @Test
    void knownLossMeansQuarantineAtOnce() {
        RollbackGuard rollbackGuard = started(Optional.of("a log was cut"));

        assertThat(calls).containsExactly("in doubt", "started");
        assertThat(rollbackGuard.reason()).contains("a log was cut");
    }

    @Test
    void nodeThatHasServedRestartsOnceItsQuarantineIsDurable() {
        RollbackGuard rollbackGuard = started(Optional.empty());
        rollbackGuard.clear();
        calls.clear();
        story.node("a").fsyncsWait = true;

        rollbackGuard.found(150, 100);
        story.run();
        assertThat(calls).containsExactly("in doubt");
        assertThat(rollbackGuard.isQuarantined()).isTrue();
        story.node("a").releaseDisk();

        assertThat(calls).containsExactly("in doubt", "begins anew");
    }

    @Test
    void groupsOfOtherMembersAreReadBack() {
        Map<DiskId, SyncedGroups> heard = new TreeMap<>();
        heard.put(OTHER, new SyncedGroups(new Generation(7, -3), 10, 1L << 50, 9));
        heard.put(SELF, SyncedGroups.begun(new Generation(1, 2), 5));

        assertThat(RollbackGuard.decoded(RollbackGuard.encoded(heard))).isEqualTo(heard);
        assertThat(RollbackGuard.decoded(RollbackGuard.encoded(Map.of()))).isEmpty();
    }

    @Test
    void tooLongReasonIsCut() {
        started(Optional.of("x".repeat(5_000)));
        story.run();

        byte[] note = story.node("a").disk.note(RollbackGuard.QUARANTINE_NOTE).orElseThrow();
        assertThat(new String(note, StandardCharsets.UTF_8)).isEqualTo("x".repeat(1_000));
    }
}
