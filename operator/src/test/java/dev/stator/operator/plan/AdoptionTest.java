package dev.stator.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.plan.model.Volume;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdoptionTest {
    private static final String UID = "new";
    private static final String SETTINGS = "factor=3";

    @Test
    void storeWithoutVolumesCreatesItsOwnData() {
        assertThat(decide()).isEqualTo(new Adoption.Of(UID, false));
    }

    @Test
    void keptVolumesWithEqualSettingsAreTakenOver() {
        assertThat(decide(volume(0, "old", SETTINGS, false), volume(1, "old", SETTINGS, false)))
                .isEqualTo(new Adoption.Of("old", true));
    }

    @Test
    void volumesWithOtherSettingsOrOfTwoStoresAreAllRefused() {
        assertThat(reason(decide(volume(0, "old", SETTINGS, false), volume(1, "old", "factor=5", false))))
                .isEqualTo("RetainedVolumesMismatch");
        assertThat(reason(decide(volume(0, "old", SETTINGS, false), volume(1, "older", SETTINGS, false))))
                .isEqualTo("RetainedVolumesMismatch");
    }

    /** A claim that a person makes from a snapshot has the annotation seldom. The node checks its directory itself. */
    @Test
    void volumeThatSaysNothingOfItsSettingsIsTakenOver() {
        Volume restored = new Volume(
                "data-cart-std-0",
                "uid-0",
                "cart-std-0",
                Optional.of("old"),
                Optional.empty(),
                false,
                true,
                1,
                1,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThat(decide(restored, volume(1, "old", SETTINGS, false))).isEqualTo(new Adoption.Of("old", true));
    }

    @Test
    void volumeOfAnotherOwnerIsNotTouched() {
        Volume foreign = new Volume(
                "data-cart-std-0",
                "uid-0",
                "cart-std-0",
                Optional.empty(),
                Optional.empty(),
                false,
                true,
                1,
                1,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThat(reason(decide(foreign))).isEqualTo("NameTaken");
    }

    @Test
    void storeWaitsForVolumesThatAreDeletedWithAnOlderStore() {
        Adoption.Refused refused = (Adoption.Refused) decide(volume(0, "old", SETTINGS, true));

        assertThat(refused.hold().reason().name()).isEqualTo("PredecessorLeaving");
        assertThat(refused.hold().isWarning()).isFalse();
    }

    private static Adoption decide(Volume... volumes) {
        return Adoption.decide(UID, Optional.empty(), SETTINGS, List.of(volumes));
    }

    private static String reason(Adoption adoption) {
        return ((Adoption.Refused) adoption).hold().reason().name();
    }

    private static Volume volume(int ordinal, String clusterId, String settings, boolean isLeaving) {
        return new Volume(
                "data-cart-std-" + ordinal,
                "uid-" + ordinal,
                "cart-std-" + ordinal,
                Optional.of(clusterId),
                Optional.of(settings),
                isLeaving,
                true,
                1,
                1,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
