package dev.stator.node.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TransferPermitsTest {
    private final TransferPermits permits = new TransferPermits(2);
    private int begun;

    @Test
    void higherLimitStartsWaitingCopiesAtOnce() {
        ask(5);

        permits.limit(4);

        assertThat(begun).isEqualTo(4);
    }

    @Test
    void lowerLimitStartsNoCopyUntilEnoughHaveEnded() {
        ask(5);

        permits.limit(1);
        permits.giveBack();
        assertThat(begun).isEqualTo(2);
        permits.giveBack();

        assertThat(begun).isEqualTo(3);
    }

    private void ask(int copies) {
        for (int i = 0; i < copies; i++) {
            permits.ask(() -> begun++);
        }
    }
}
