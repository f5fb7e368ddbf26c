package dev.stator.node.version;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Key states as bytes, in frames and in records.
 *
 * <pre>
 * state    = dots, count, version*, count, knownWrite*
 * dots     = count, (actor upTo count gap*)*
 * version  = dot flags write:8 time contentHash:8 storedType size [bytes]
 * dot      = actor counter          actor = incarnation:8 seq
 * </pre>
 *
 * Numbers are varints unless a width is given. A count or length is limited only by the bytes that follow it. Merges
 * are never refused, so a lower limit would make a node take a record that it has written for a damaged one.
 *
 * <p>An object has many versions, and goes unchanged to several frames, a record and the cache. So its state keeps the
 * bytes from which it was read, or to which it was first written.
 */
@ForReleasesWithout(Addition.RENEWALS)
public final class StateCodec {
    private static final int KEPT_BYTES_MAX = 16 * 1024;
    private static final int VALUE = 1;
    private static final int BYTES = 2;
    private static final int RENEWED = 4; // a release without renewals ignores it, and keeps the longer TTL

    private StateCodec() {}

    public static void write(KeyState state, ByteSink sink) {
        byte[] kept = state.encoded();
        if (kept != null) {
            sink.raw(kept);
            return;
        }
        int from = sink.length();
        writeDots(state.known(), sink);
        sink.varint(state.live().size());
        for (Version version : state.live()) {
            writeVersion(version, sink);
        }
        KnownWrites.of(state.recent()).write(sink);
        keep(state, sink.array(), from, sink.length());
    }

    private static void keep(KeyState state, byte[] bytes, int from, int to) {
        if (state.hasFields() && to - from <= KEPT_BYTES_MAX) {
            state.keepEncoded(Arrays.copyOfRange(bytes, from, to));
        }
    }

    public static KeyState read(ByteSource source) {
        try {
            int from = source.position();
            DottedSet known = readDots(source);
            int count = source.count(source.remaining());
            List<Version> live = new ArrayList<>(Math.min(count, 64));
            for (int i = 0; i < count; i++) {
                live.add(readVersion(source));
            }
            KeyState state = new KeyState(known, live, KnownWrites.read(source, KeyState.RECENT_MAX));
            keep(state, source.array(), from, source.position());
            return state;
        } catch (IllegalArgumentException e) {
            throw new MalformedBytesException("not a key state: " + e.getMessage(), e);
        }
    }

    public static void writeDots(DottedSet dots, ByteSink sink) {
        sink.varint(dots.entries().size());
        for (DottedSet.Entry entry : dots.entries()) {
            writeActor(entry.actor(), sink);
            sink.varint(entry.upTo()).varint(entry.cloud().length);
            long last = entry.upTo();
            for (long counter : entry.cloud()) {
                sink.varint(counter - last);
                last = counter;
            }
        }
    }

    public static DottedSet readDots(ByteSource source) {
        int count = source.count(source.remaining());
        List<DottedSet.Entry> entries = new ArrayList<>(Math.min(count, 64));
        for (int i = 0; i < count; i++) {
            Actor actor = readActor(source);
            long upTo = source.varint();
            long[] cloud = new long[source.count(source.remaining())];
            long last = upTo;
            for (int c = 0; c < cloud.length; c++) {
                last += source.varint();
                cloud[c] = last;
            }
            entries.add(new DottedSet.Entry(actor, upTo, cloud));
        }
        return DottedSet.of(entries);
    }

    private static void writeVersion(Version version, ByteSink sink) {
        Sibling sibling = version.sibling();
        writeDot(version.dot(), sink);
        sink.int8((sibling.isValue() ? VALUE : 0)
                | (sibling.hasBytes() ? BYTES : 0)
                | (sibling.isRenewed() ? RENEWED : 0));
        sink.int64(sibling.identity().bits()).varint(sibling.time()).int64(sibling.contentHash());
        sink.text(StoredType.of(sibling.type())).varint(sibling.size());
        if (sibling.hasBytes()) {
            sibling.writeBytes(sink);
        }
    }

    private static Version readVersion(ByteSource source) {
        Dot dot = readDot(source);
        int flags = source.int8();
        WriteIdentity write = new WriteIdentity(source.int64());
        long time = source.varint();
        long contentHash = source.int64();
        VersionType stored = StoredType.parse(source.text(source.remaining()));
        VersionType type = (flags & RENEWED) == 0 ? stored : stored.renewed();
        int size = source.count(Integer.MAX_VALUE);
        Sibling.Kind kind = (flags & VALUE) != 0 ? Sibling.Kind.VALUE : Sibling.Kind.TOMBSTONE;
        byte[] bytes = null;
        int from = 0;
        if ((flags & BYTES) != 0) {
            boolean isLent = source.isLent(size);
            from = isLent ? source.skip(size) : 0;
            bytes = isLent ? source.array() : source.raw(size);
        }
        return new Version(dot, new Sibling(kind, write, time, type, contentHash, size, bytes, from));
    }

    static void writeDot(Dot dot, ByteSink sink) {
        writeActor(dot.actor(), sink);
        sink.varint(dot.counter());
    }

    private static Dot readDot(ByteSource source) {
        return new Dot(readActor(source), source.varint());
    }

    static void writeActor(Actor actor, ByteSink sink) {
        sink.int64(actor.incarnation()).varint(actor.seq());
    }

    static Actor readActor(ByteSource source) {
        return new Actor(source.int64(), source.varint());
    }
}
