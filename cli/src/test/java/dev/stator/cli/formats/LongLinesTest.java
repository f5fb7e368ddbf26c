package dev.stator.cli.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LongLinesTest {
    private static final String LONG = "x".repeat(2 * LongLines.SHORT_BYTES_MAX) + "\n";
    private static final String SHORT = ("x".repeat(LongLines.SHORT_BYTES_MAX) + "\n").repeat(3);

    private final AtomicInteger waitsForRoom = new AtomicInteger();
    private final LongLines lines = new LongLines(waitsForRoom::incrementAndGet);

    @Test
    void shortLinesAreReadBesideALongOne() throws Exception {
        read(LONG);
        FutureTask<Long> other = new FutureTask<>(() -> read(SHORT));

        new Thread(other).start();

        assertThat(other.get()).isEqualTo(SHORT.length());
        assertThat(waitsForRoom).hasValue(1);
    }

    @Test
    void secondLongLineWaitsUntilTheFirstIsHandedOn() throws Exception {
        read(LONG);
        FutureTask<Long> other = new FutureTask<>(() -> read(LONG));
        Thread thread = new Thread(other);

        thread.start();
        while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }

        assertThat(other).isNotDone();
        lines.endTurn();
        assertThat(other.get()).isEqualTo(LONG.length());
        assertThat(waitsForRoom).hasValue(2);
    }

    @Test
    void interruptEndsTheWait() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> read(LONG)).isInstanceOf(InterruptedIOException.class);

        assertThat(Thread.interrupted()).isTrue();
    }

    private long read(String text) throws IOException {
        InputStream input = lines.inTurns(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        return input.transferTo(OutputStream.nullOutputStream());
    }
}
