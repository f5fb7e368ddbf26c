package dev.stator.node.version;

import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A record on disk: the state of a key, and the actor under which this node may name its next version. The actor and
 * the {@link Mark} never leave the node, and the actor holds only for the incarnation that wrote it (PROTOCOL rule 2).
 */
public record StoredRecord(KeyState state, @Nullable Actor localActor, Mark mark) {
    public static final StoredRecord ABSENT = new StoredRecord(KeyState.EMPTY, null);

    private static final int FORMAT = 1;

    private static final int WITH_ACTOR = 1;
    private static final int HINT = 2;
    private static final int OLD_TOMBSTONES = 4;
    private static final int MANY_ACTORS = 8;

    public StoredRecord(KeyState state, @Nullable Actor localActor) {
        this(state, localActor, Mark.None.MARK);
    }

    /** The record with a state that may come from a peer. The actor stays this node's own (PROTOCOL rule 2). */
    public StoredRecord withState(KeyState next) {
        return new StoredRecord(next, localActor, mark.ofChanged());
    }

    /**
     * Does the record hold this state for as long as it is needed? A hint that may be dropped does not: it must be
     * written again before it counts as a copy.
     */
    public boolean keeps(KeyState wanted) {
        return state.equals(wanted) && !(mark instanceof Mark.Hint hint && !hint.isCounted());
    }

    /** The record with each value in an array of its own, for long storage in memory. */
    public StoredRecord apart() {
        KeyState apart = state.apart();
        return apart == state ? this : new StoredRecord(apart, localActor, mark);
    }

    /** The metadata of the record: all but the bytes of its values. */
    public StoredRecord withoutBytes() {
        return new StoredRecord(state.withoutBytes(), localActor, mark);
    }

    public StoredRecord withMark(Mark next) {
        return new StoredRecord(state, localActor, next);
    }

    /** Format, state, actor, mark, and a CRC32C of all of them. */
    public byte[] encoded() {
        return encoded(new ByteSink(expectedBytes()));
    }

    /** The same, behind what the sink has. The caller uses the sink for many records. */
    public byte[] encoded(ByteSink sink) {
        int from = sink.length();
        sink.int8(FORMAT);
        StateCodec.write(state, sink);
        sink.int8((localActor == null ? 0 : WITH_ACTOR) | kindOf(mark));
        if (localActor != null) {
            StateCodec.writeActor(localActor, sink);
        }
        if (mark instanceof Mark.Hint hint) {
            sink.varint(hint.born()).varint(hint.weakSince());
        } else if (mark instanceof Mark.OldTombstones old) {
            sink.varint(old.placementVersion()).varint(old.sweep());
        } else if (mark instanceof Mark.ManyActors past) {
            sink.varint(past.since());
            sink.varint(past.agreement().placementVersion())
                    .varint(past.agreement().sweep());
        }
        CRC32C crc = new CRC32C();
        crc.update(sink.array(), from, sink.length() - from);
        sink.int32((int) crc.getValue());
        return sink.toByteArray();
    }

    /** An estimate a little above the real size: an array that has to grow costs two more. */
    private int expectedBytes() {
        int expected =
                64 + 40 * state.known().entries().size() + 48 * state.recent().size();
        for (Version version : state.live()) {
            expected += 112
                    + version.sibling().type().label().length()
                    + version.sibling().size();
        }
        return expected;
    }

    /**
     * Decodes a record. The array must not change afterwards: large values stay in it.
     *
     * @throws MalformedBytesException if {@link #encoded} did not write these bytes: a read error, never "absent"
     */
    public static StoredRecord decoded(byte[] bytes) {
        return decoded(bytes, 0);
    }

    /** Decodes a record that begins at {@code from}, and ends with the array. */
    public static StoredRecord decoded(byte[] bytes, int from) {
        int checked = bytes.length - from - Integer.BYTES;
        if (checked < 1) {
            throw new MalformedBytesException("a record of " + (bytes.length - from) + " bytes");
        }
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, checked);
        if ((int) crc.getValue() != new ByteSource(bytes, from + checked, Integer.BYTES).int32()) {
            throw new MalformedBytesException("a record's checksum is wrong");
        }
        ByteSource source = ByteSource.lent(bytes, from, checked);
        int format = source.int8();
        if (format != FORMAT) {
            throw new MalformedBytesException("a record of format " + format);
        }
        KeyState state = StateCodec.read(source);
        int flags = source.int8();
        Actor actor = (flags & WITH_ACTOR) == 0 ? null : StateCodec.readActor(source);
        Mark mark = readMark(flags & ~WITH_ACTOR, source);
        source.finish();
        return new StoredRecord(state, actor, mark);
    }

    private static int kindOf(Mark mark) {
        return mark instanceof Mark.Hint
                ? HINT
                : mark instanceof Mark.OldTombstones
                        ? OLD_TOMBSTONES
                        : mark instanceof Mark.ManyActors ? MANY_ACTORS : 0;
    }

    private static Mark readMark(int kind, ByteSource source) {
        return switch (kind) {
            case 0 -> Mark.None.MARK;
            case HINT -> new Mark.Hint(source.varint(), source.varint());
            case OLD_TOMBSTONES -> readAgreement(source);
            case MANY_ACTORS -> new Mark.ManyActors(source.varint(), readAgreement(source));
            default -> throw new MalformedBytesException("a record with a mark of kind " + kind);
        };
    }

    private static Mark.OldTombstones readAgreement(ByteSource source) {
        return new Mark.OldTombstones(source.count(Integer.MAX_VALUE), source.varint());
    }
}
