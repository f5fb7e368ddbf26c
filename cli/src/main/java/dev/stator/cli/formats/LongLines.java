package dev.stator.cli.formats;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets several threads read exports at once, but only one of them a long line. A line is a key with all its siblings,
 * and may take a third of the heap. A thread that meets a long line waits for its turn and for room, and keeps the turn
 * until it has handed the key on. Any thread.
 */
public final class LongLines {
    /** A value of 1 MiB has a shorter line. */
    static final int SHORT_BYTES_MAX = 3 << 19;

    /** Waits until the heap has room for a long line. */
    public interface Room {
        void await() throws InterruptedException;
    }

    private final ReentrantLock turn = new ReentrantLock(true);
    private final Room room;

    public LongLines(Room room) {
        this.room = room;
    }

    /** Returns the same bytes, for one thread, whose reads wait within a long line. */
    public InputStream inTurns(InputStream lines) {
        return new Input(lines);
    }

    /** Ends the turn of this thread, if it has one. */
    public void endTurn() {
        if (turn.isHeldByCurrentThread()) {
            turn.unlock();
        }
    }

    private void takeTurn() throws InterruptedIOException {
        try {
            turn.lockInterruptibly();
            room.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the command was interrupted");
        }
    }

    private final class Input extends FilterInputStream {
        private long lineBytes;

        Input(InputStream lines) {
            super(lines);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            if (lineBytes > SHORT_BYTES_MAX && !turn.isHeldByCurrentThread()) {
                takeTurn();
            }
            int count = in.read(to, offset, length);
            int open = 0;
            while (open < count && to[offset + count - 1 - open] != '\n') {
                open++;
            }
            lineBytes = open < count ? open : lineBytes + open;
            return count;
        }
    }
}
