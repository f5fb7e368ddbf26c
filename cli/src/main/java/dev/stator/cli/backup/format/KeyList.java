package dev.stator.cli.backup.format;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import dev.stator.cli.backup.destination.ChannelInput;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Looks keys up in the key list of a backup. The list has every key that the store had, in the order of the ring, also
 * those that an ancestor has copied. A deleted key is not in it, so a backup needs no tombstones. An entry is
 *
 * <pre>
 * length of the key:2, key, sum:8, generation:1
 * </pre>
 *
 * One piece of the list is in memory at a time. One thread.
 */
@ForReleasesWithout(Addition.LIST_SUMS)
public final class KeyList {
    /** A piece ends with the page that reaches this length before compression. */
    public static final int PIECE_BYTES = 8 << 20;

    /** The sum of a key that a node of an older release has listed. The next backup copies such a key again. */
    public static final long UNKNOWN_SUM = 0;

    private static final int BESIDE_KEY_BYTES = Short.BYTES + Long.BYTES + 1;

    /**
     * @param sum of the key's versions, as the store has listed it
     * @param generation the place in the chain of the backup that has copied these versions; 0 for the full one
     */
    public record Entry(long sum, int generation) {
        public boolean isCurrent(long listedSum) {
            return sum == listedSum && sum != UNKNOWN_SUM;
        }

        public byte[] encoded(Key key) {
            return ByteBuffer.allocate(BESIDE_KEY_BYTES + key.bytes().length)
                    .putShort((short) key.bytes().length)
                    .put(key.bytes())
                    .putLong(sum)
                    .put((byte) generation)
                    .array();
        }
    }

    /** @param lastPosition of its last key on the ring, unsigned */
    public record Piece(Part part, long lastPosition) {
        public static List<Part> parts(List<Piece> pieces) {
            return pieces.stream().map(Piece::part).toList();
        }
    }

    /** Hears of a piece that cannot be read. If it returns, the keys of that piece count as absent. */
    public interface Failures {
        void failed(Part piece, IOException cause) throws IOException;
    }

    private final BackupFolder folder;
    private final List<Piece> pieces;
    private final Failures failures;
    private int piece = -1;
    private ByteBuffer entries = ByteBuffer.allocate(0);
    private int markedPiece = -1;
    private int markedOffset;

    public KeyList(BackupFolder folder, List<Piece> pieces, Failures failures) {
        this.folder = folder;
        this.pieces = pieces;
        this.failures = failures;
    }

    /** Compares keys in the order of the ring. */
    public static int compare(Key one, Key other) {
        int byPosition = Long.compareUnsigned(one.position(), other.position());
        return byPosition != 0 ? byPosition : one.compareTo(other);
    }

    /** @param key follows all keys that were looked up before */
    public Optional<Entry> find(Key key) throws IOException {
        while (advanceTo(key)) {
            int from = entries.position() + Short.BYTES;
            int to = from + entries.getShort(entries.position());
            byte[] bytes = entries.array();
            boolean isFound = Arrays.equals(bytes, from, to, key.bytes(), 0, key.bytes().length);
            if (!isFound && compare(Key.of(Arrays.copyOfRange(bytes, from, to)), key) > 0) {
                break;
            }
            Entry entry = new Entry(entries.position(to).getLong(), entries.get());
            if (isFound) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** Shows the keys of a new list to the visitor, until it returns false. */
    public void forEach(Predicate<Key> visitor) throws IOException {
        for (Piece each : pieces) {
            load(each.part());
            while (entries.hasRemaining()) {
                byte[] key = new byte[entries.getShort()];
                entries.get(key).position(entries.position() + BESIDE_KEY_BYTES - Short.BYTES);
                if (!visitor.test(Key.of(key))) {
                    return;
                }
            }
        }
    }

    public void mark() {
        markedPiece = piece;
        markedOffset = entries.position();
    }

    /** Lets the keys behind the {@link #mark} be looked up again. */
    public void reset() {
        if (markedPiece == piece) {
            entries.position(markedOffset);
        } else {
            piece = Math.max(0, markedPiece) - 1;
            entries = ByteBuffer.allocate(0);
        }
    }

    /** Passes over the pieces that end before the key, without reading them. Returns false at the end of the list. */
    private boolean advanceTo(Key key) throws IOException {
        while (!entries.hasRemaining() || endsBefore(key)) {
            if (piece + 1 == pieces.size()) {
                return false;
            }
            piece++;
            entries = ByteBuffer.allocate(0);
            if (!endsBefore(key)) {
                load(pieces.get(piece).part());
            }
        }
        return true;
    }

    private boolean endsBefore(Key key) {
        return Long.compareUnsigned(pieces.get(piece).lastPosition(), key.position()) < 0;
    }

    private void load(Part part) throws IOException {
        try (FileChannel channel = folder.open(part)) {
            part.requireIn(channel);
            try (InputStream unpacked = new ZstdInputStreamNoFinalizer(new ChannelInput(channel))) {
                entries = ByteBuffer.wrap(unpacked.readAllBytes());
            }
        } catch (IOException e) {
            failures.failed(part, e);
        }
    }
}
