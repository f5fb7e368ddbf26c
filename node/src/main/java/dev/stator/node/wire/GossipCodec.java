package dev.stator.node.wire;

import dev.stator.node.message.DiskState;
import dev.stator.node.message.Generation;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.MemberRecord;
import dev.stator.node.message.Message;
import dev.stator.node.message.Profile;
import dev.stator.node.message.RingVersion;
import dev.stator.node.message.Sweep;
import dev.stator.node.message.SyncedGroups;
import dev.stator.node.message.TableDigest;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.ring.DiskId;
import java.util.List;
import java.util.Map;

/** Encodes gossip, by the conventions of {@link MessageCodec}. */
final class GossipCodec {
    // Types on the wire: a number is never reused.
    static final int FIRST = 64;
    private static final int PING = 64;
    private static final int PING_REQUEST = 65;
    private static final int ACK = 66;
    private static final int NACK = 67;
    private static final int DIGEST = 68;
    private static final int DIFFERENCES = 69;
    private static final int NEWS = 70;

    private static final int RECORDS_MAX = 1 << 16;

    // A value's code is its index in these lists: append only.
    private static final List<MemberRecord.State> STATES =
            List.of(MemberRecord.State.ALIVE, MemberRecord.State.SUSPECT, MemberRecord.State.DEAD);
    private static final List<DiskState> DISKS =
            List.of(DiskState.OK, DiskState.FILLING, DiskState.SCARCE, DiskState.FULL, DiskState.IN_DOUBT);

    private GossipCodec() {}

    static final Map<Class<? extends Message>, Integer> TYPES = Map.of(
            Gossip.Ping.class, PING,
            Gossip.PingRequest.class, PING_REQUEST,
            Gossip.Ack.class, ACK,
            Gossip.Nack.class, NACK,
            Gossip.Digest.class, DIGEST,
            Gossip.Differences.class, DIFFERENCES,
            Gossip.News.class, NEWS);

    static void write(Gossip gossip, ByteSink sink) {
        sink.int64(gossip.id());
        writeRecord(gossip.sender(), sink);
        if (gossip instanceof Gossip.PingRequest request) {
            Hello.writeDiskId(request.target(), sink);
        } else if (gossip instanceof Gossip.Digest digest) {
            for (int bucket = 0; bucket < TableDigest.BUCKETS; bucket++) {
                sink.int32(digest.digest().sum(bucket));
            }
        } else if (gossip instanceof Gossip.Differences differences) {
            sink.flag(differences.isWhole()).list(differences.buckets(), sink::int8);
        }
        sink.list(gossip.news(), record -> writeRecord(record, sink));
        if (gossip instanceof Gossip.Ack ack) {
            sink.int64(ack.wallMillis());
        }
    }

    /** @throws MalformedBytesException for bytes that {@link #write} does not produce */
    static Gossip read(int type, ByteSource source) {
        long id = source.int64();
        MemberRecord sender = readRecord(source);
        return switch (type) {
            case PING -> new Gossip.Ping(id, sender, readRecords(source));
            case PING_REQUEST -> new Gossip.PingRequest(id, Hello.readDiskId(source), sender, readRecords(source));
            case ACK -> new Gossip.Ack(id, sender, readRecords(source), source.int64());
            case NACK -> new Gossip.Nack(id, sender, readRecords(source));
            case DIGEST -> {
                TableDigest digest = readDigest(source);
                if (!readRecords(source).isEmpty()) {
                    throw new MalformedBytesException("a digest with news");
                }
                yield new Gossip.Digest(id, sender, digest);
            }
            case DIFFERENCES -> {
                boolean isWhole = source.int8() == 1;
                List<Integer> buckets = source.list(TableDigest.BUCKETS, ByteSource::int8);
                yield new Gossip.Differences(id, sender, buckets, isWhole, readRecords(source));
            }
            case NEWS -> new Gossip.News(id, sender, readRecords(source));
            default -> throw new MalformedBytesException("no gossip of type " + type);
        };
    }

    private static TableDigest readDigest(ByteSource source) {
        int[] sums = new int[TableDigest.BUCKETS];
        for (int bucket = 0; bucket < sums.length; bucket++) {
            sums[bucket] = source.int32();
        }
        return TableDigest.ofSums(sums);
    }

    private static void writeRecord(MemberRecord record, ByteSink sink) {
        Hello.writeDiskId(record.diskId(), sink);
        sink.varint(record.generation().counter())
                .int64(record.generation().random())
                .varint(record.refutation());
        sink.int8(STATES.indexOf(record.state()));
        sink.list(record.accusers(), accuser -> Hello.writeDiskId(accuser, sink));
        Hello.writeEndpoint(record.profile().endpoint(), sink);
        sink.int8(DISKS.indexOf(record.profile().disk()));
        sink.varint(record.ring().epoch()).int64(record.ring().hash());
        sink.varint(record.sweep().adopted()).varint(record.sweep().drained());
        SyncedGroups groups = record.groups();
        sink.varint(groups.generation().counter()).int64(groups.generation().random());
        sink.varint(groups.atStart()).varint(groups.synced()).varint(groups.before());
    }

    private static MemberRecord readRecord(ByteSource source) {
        DiskId diskId = Hello.readDiskId(source);
        Generation generation = new Generation(source.varint(), source.int64());
        long refutation = source.varint();
        MemberRecord.State state = source.oneOf(STATES);
        List<DiskId> accusers = source.list(Byte.MAX_VALUE, Hello::readDiskId);
        Profile profile = new Profile(Hello.readEndpoint(source), source.oneOf(DISKS));
        RingVersion ring = new RingVersion(source.varint(), source.int64());
        Sweep sweep = new Sweep(source.varint(), source.varint());
        return new MemberRecord(
                diskId, generation, refutation, state, accusers, profile, ring, sweep, readGroups(source));
    }

    private static SyncedGroups readGroups(ByteSource source) {
        Generation generation = new Generation(source.varint(), source.int64());
        long atStart = source.varint();
        long synced = source.varint();
        if (synced < atStart) {
            throw new MalformedBytesException(
                    "a node has synced " + synced + " groups, fewer than the first " + atStart);
        }
        return new SyncedGroups(generation, atStart, synced, source.varint());
    }

    private static List<MemberRecord> readRecords(ByteSource source) {
        return source.list(RECORDS_MAX, GossipCodec::readRecord);
    }
}
