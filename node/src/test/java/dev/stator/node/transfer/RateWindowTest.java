package dev.stator.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Clock;
import dev.stator.ring.change.TransferRate;
import org.junit.jupiter.api.Test;

class RateWindowTest {
    private final RateWindow window = new RateWindow();

    @Test
    void rateIsThatOfTheLastMinute() {
        window.add(at(0), 0, 0, true);
        assertThat(window.rate()).isEqualTo(TransferRate.NONE);

        window.add(at(30), 9_000, 90, true);
        window.add(at(90), 15_000, 120, true);

        assertThat(window.rate()).isEqualTo(new TransferRate(100, 0.5));
    }

    @Test
    void rateOutlastsAPauseBetweenTwoRingsButNotTheChange() {
        window.add(at(0), 0, 0, true);
        window.add(at(5), 1_000, 10, true);

        window.add(at(10), 1_000, 10, false);
        assertThat(window.rate()).isEqualTo(new TransferRate(100, 1));
        window.add(at(16), 1_000, 10, false);

        assertThat(window.rate()).isEqualTo(TransferRate.NONE);
    }

    private static Clock.Ticks at(long seconds) {
        return new Clock.Ticks(seconds * 1_000_000_000);
    }
}
