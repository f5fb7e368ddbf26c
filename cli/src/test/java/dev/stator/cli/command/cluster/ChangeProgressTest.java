package dev.stator.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChangeProgressTest {
    @Test
    void remainingTimeHasOneUnit() {
        assertThat(ChangeProgress.duration(0.2)).isEqualTo("1 s");
        assertThat(ChangeProgress.duration(89)).isEqualTo("89 s");
        assertThat(ChangeProgress.duration(600)).isEqualTo("10 min");
        assertThat(ChangeProgress.duration(7_200)).isEqualTo("2 h");
    }
}
