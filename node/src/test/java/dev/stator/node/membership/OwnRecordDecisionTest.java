package dev.stator.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Profile;
import dev.stator.node.message.RingVersion;
import dev.stator.ring.DiskId;
import dev.stator.ring.Endpoint;
import org.junit.jupiter.api.Test;

class OwnRecordDecisionTest {
    private static final DiskId SELF = new DiskId(1, 1);
    private static final DiskId OTHER = new DiskId(1, 2);
    private static final MemberRecord OWN = generation(5, 50);

    private static MemberRecord generation(long counter, long random) {
        Profile profile = new Profile(new Endpoint("a", 1, 2), DiskState.OK);
        return MemberRecord.born(SELF, new Generation(counter, random), profile, RingVersion.NONE);
    }

    @Test
    void accusedMemberContradicts() {
        MemberRecord suspect = OWN.suspected(OTHER);

        assertThat(OwnRecordDecision.on(OWN, suspect, false)).isEqualTo(OwnRecordDecision.REFUTE);
        assertThat(OwnRecordDecision.on(OWN, suspect.confirmedDead(), true)).isEqualTo(OwnRecordDecision.REFUTE);
        assertThat(OwnRecordDecision.on(OWN.refuted(suspect), suspect, false)).isEqualTo(OwnRecordDecision.NO_CHANGE);
        assertThat(OwnRecordDecision.on(OWN, OWN, false)).isEqualTo(OwnRecordDecision.NO_CHANGE);
    }

    @Test
    void startingMemberTakesTheGenerationAfterTheOneItHearsOf() {
        assertThat(OwnRecordDecision.on(OWN, generation(4, 99), true)).isEqualTo(OwnRecordDecision.NO_CHANGE);
        assertThat(OwnRecordDecision.on(OWN, generation(5, 1), true)).isEqualTo(OwnRecordDecision.TAKE_NEXT);
        assertThat(OwnRecordDecision.on(OWN, generation(9, 1).suspected(OTHER).confirmedDead(), true))
                .isEqualTo(OwnRecordDecision.TAKE_NEXT);
    }

    @Test
    void runningMemberEndsForALaterGenerationAndIgnoresEarlierOnes() {
        assertThat(OwnRecordDecision.on(OWN, generation(6, 1), false)).isEqualTo(OwnRecordDecision.STOP);
        assertThat(OwnRecordDecision.on(OWN, generation(5, 51), false))
                .as("the life with the smaller random number ends")
                .isEqualTo(OwnRecordDecision.STOP);
        assertThat(OwnRecordDecision.on(OWN, generation(5, 49), false)).isEqualTo(OwnRecordDecision.NO_CHANGE);
        assertThat(OwnRecordDecision.on(OWN, generation(4, 99), false)).isEqualTo(OwnRecordDecision.NO_CHANGE);
    }
}
