package dev.stator.node.wire;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Feature;
import dev.stator.node.message.Fence;
import dev.stator.node.message.Gossip;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.PageRequest;
import dev.stator.node.message.PartitionRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.RingMessage;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.node.version.StateCodec;
import dev.stator.ring.Key;
import dev.stator.ring.RingStateCodec;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.List;
import java.util.Map;

/**
 * Encodes messages as bodies of frames; the type of the frame names the message. Numbers are varints unless a width is
 * given; ids have eight bytes. Malformed bytes cause a {@link MalformedBytesException}, never another exception and
 * never a large allocation. The codec does not check the bytes of a value against their hash, which the first node
 * computes: replicas and coordinators call {@link dev.stator.node.version.Sibling#isIntact}, and so notice damage at
 * any hop.
 */
@ForReleasesWithout(Addition.PROTOCOL_LEVELS)
public final class MessageCodec {
    /** The version of this encoding; each frame carries it. */
    static final int VERSION = 1;

    /**
     * How many times messages or features were added to those of the first release. A node says it in its welcome,
     * and others send it only what it reads.
     */
    static final int LEVEL = 8;

    // Types on the wire: a number is never reused. Numbers below FIRST belong to the session itself (see Frames).
    static final int FIRST = 16;
    private static final int READ = 16;
    private static final int ASK = 17;
    private static final int WRITE = 18;
    private static final int FORWARD = 19;
    private static final int HINT = 20;
    private static final int CONFIRM = 21;
    private static final int READ_HINT = 22;
    private static final int COMPARE_LEAVES = 24;
    private static final int COMPARE_KEYS = 25;
    private static final int COMPARE_TOMBSTONES = 26;
    private static final int COMPARE_PAST = 27;
    private static final int PAGE_REQUEST = 28;
    private static final int KEYS_REQUEST = 29;
    private static final int COMPARE_PARTS = 30;
    private static final int KEYS_OF_ARC = 31;
    private static final int LINKED_TOMBSTONES = 23;
    private static final int STATE = 32;
    private static final int SAME = 33;
    private static final int KEPT = 34;
    private static final int NEED_WHOLE = 35;
    private static final int REFUSED = 36;
    private static final int OUTCOME = 37;
    private static final int NOT_ME = 38;
    private static final int LEAVES = 40;
    private static final int DIFFERENCES = 41;
    private static final int OBJECTIONS = 42;
    private static final int PAGE = 43;
    private static final int KEYS = 44;
    private static final int FURTHER_REQUEST = 45; // its first byte names the request
    private static final int CHANGED_KEYS_REQUEST = 46;
    private static final int HINTED_KEYS_REQUEST = 47; // all numbers below the replies are taken
    private static final int ANNOUNCE = 48;
    private static final int PULL = 49;
    private static final int PUSH = 50;

    // The first byte of a FURTHER_REQUEST.
    private static final int WRITE_RUN = 0;
    private static final int PAGE_REQUEST_WITH_DIGESTS = 1;

    private static final Map<Class<? extends Message>, Integer> TYPES = Map.ofEntries(
            Map.entry(Request.Read.class, READ),
            Map.entry(Request.Write.class, WRITE),
            Map.entry(Request.Ask.class, ASK),
            Map.entry(Request.Forward.class, FORWARD),
            Map.entry(Request.Hint.class, HINT),
            Map.entry(Request.Confirm.class, CONFIRM),
            Map.entry(Request.ReadHint.class, READ_HINT),
            Map.entry(Reply.Kept.class, KEPT),
            Map.entry(Reply.State.class, STATE),
            Map.entry(Reply.Same.class, SAME),
            Map.entry(Reply.Outcome.class, OUTCOME),
            Map.entry(Reply.NeedWhole.class, NEED_WHOLE),
            Map.entry(Reply.Refused.class, REFUSED),
            Map.entry(Reply.NotMe.class, NOT_ME),
            Map.entry(Reply.Leaves.class, LEAVES),
            Map.entry(Reply.Differences.class, DIFFERENCES),
            Map.entry(Reply.Objections.class, OBJECTIONS),
            Map.entry(Reply.Page.class, PAGE),
            Map.entry(Reply.Keys.class, KEYS),
            Map.entry(RingMessage.Announce.class, ANNOUNCE),
            Map.entry(RingMessage.Pull.class, PULL),
            Map.entry(RingMessage.Push.class, PUSH),
            Map.entry(MerkleRequest.CompareLeaves.class, COMPARE_LEAVES),
            Map.entry(MerkleRequest.CompareParts.class, COMPARE_PARTS),
            Map.entry(MerkleRequest.CompareKeys.class, COMPARE_KEYS),
            Map.entry(MerkleRequest.CompareTombstones.class, COMPARE_TOMBSTONES),
            Map.entry(MerkleRequest.ComparePast.class, COMPARE_PAST),
            Map.entry(PageRequest.class, PAGE_REQUEST),
            Map.entry(KeysRequest.class, KEYS_REQUEST));

    /** A reason's code is its index: append only. */
    private static final List<Reply.Reason> REASONS = List.of(
            Reply.Reason.STALE_EPOCH,
            Reply.Reason.BEHIND,
            Reply.Reason.NOT_OWNER,
            Reply.Reason.READ_ERROR,
            Reply.Reason.DISK_FULL,
            Reply.Reason.CLOCK,
            Reply.Reason.DAMAGED,
            Reply.Reason.BUSY,
            Reply.Reason.LATE,
            Reply.Reason.NOT_READY,
            Reply.Reason.UNKNOWN_REQUEST);

    private static final int ASK_FIRST = 1;
    private static final int LAST = 2;
    private static final int AS_FALLBACK = 4;
    private static final int HAS_WAITED = 8;

    private MessageCodec() {}

    static int typeOf(Message message) {
        if (message instanceof MerkleRequest.CompareTombstones tombstones && tombstones.linkSet() != 0) {
            return LINKED_TOMBSTONES;
        } else if (hasArc(message)) {
            return KEYS_OF_ARC;
        } else if (message instanceof KeysRequest keys && keys.isForHints()) {
            return HINTED_KEYS_REQUEST;
        } else if (hasValuesSince(message)) {
            return CHANGED_KEYS_REQUEST;
        } else if (isFurtherRequest(message)) {
            return FURTHER_REQUEST;
        }
        Integer type = TYPES.getOrDefault(message.getClass(), GossipCodec.TYPES.get(message.getClass()));
        if (type == null) {
            throw new IllegalStateException("no such message: " + message);
        }
        return type;
    }

    /** The {@link #LEVEL} from which on a node reads this message. */
    static int levelOf(Message message) {
        if (message instanceof Request.Forward forward
                && forward.write().operation().feature().isPresent()) {
            return levelOf(forward.write().operation().feature().get());
        }
        if (isFurtherRequest(message) || hasValuesSince(message)) {
            return 5;
        }
        if (message instanceof Request.ReadHint || message instanceof KeysRequest keys && keys.isForHints()) {
            return 4;
        }
        if (message instanceof MerkleRequest.CompareParts || hasArc(message)) {
            return 3;
        }
        if (message instanceof Request.Confirm || message instanceof Request.Forward forward && hasWaited(forward)) {
            return 2;
        }
        return message instanceof KeysRequest ? 1 : 0;
    }

    /** The {@link #LEVEL} from which on a node has this feature. */
    static int levelOf(Feature feature) {
        return switch (feature) {
            case PATCHES -> 6;
            case RENEWALS -> 7;
            case EARLY_PURGES -> 8;
        };
    }

    private static boolean isFurtherRequest(Message message) {
        return message instanceof Request.WriteRun
                || message instanceof PageRequest page && !page.held().isEmpty();
    }

    private static boolean hasValuesSince(Message message) {
        return message instanceof KeysRequest keys && keys.valuesSince() > 0;
    }

    private static boolean hasArc(Message message) {
        return message instanceof MerkleRequest.CompareKeys keys && keys.arc().isPresent();
    }

    /** A short wait at the sender is left out, so that older releases read the usual forwarded write. */
    private static boolean hasWaited(Request.Forward forward) {
        return forward.waitedMillis() > ClientWrite.UNSEEN_MILLIS_MAX;
    }

    /** Whether the node drops an old message of this type (PROTOCOL rule 15). Rings and gossip are valid at any age. */
    static boolean isData(int type) {
        return type >= FIRST && type < ANNOUNCE;
    }

    static void write(Message message, ByteSink sink) {
        if (isFurtherRequest(message)) {
            sink.int8(message instanceof Request.WriteRun ? WRITE_RUN : PAGE_REQUEST_WITH_DIGESTS);
        }
        switch (message) {
            case Request request -> writeRequest(request, sink);
            case Reply reply -> writeReply(reply, sink);
            case RingMessage.Announce announce -> sink.varint(announce.epoch()).int64(announce.hash());
            case RingMessage.Pull pull -> sink.varint(pull.epoch());
            case RingMessage.Push push -> sink.raw(RingStateCodec.encode(push.ring()));
            case PartitionRequest question -> writeQuestion(question, sink);
            case Gossip gossip -> GossipCodec.write(gossip, sink);
        }
    }

    private static void writeRequest(Request request, ByteSink sink) {
        sink.int64(request.id().bits()).varint(Math.max(0, request.timeoutMillis()));
        switch (request) {
            case Request.ToReplica toReplica -> writeToReplica(toReplica, sink);
            case Request.Forward forward -> writeForward(forward, sink);
            case Request.Confirm confirm ->
                sink.varint(confirm.epoch())
                        .sized(confirm.key().bytes())
                        .int64(confirm.forward().bits());
        }
    }

    private static void writeToReplica(Request.ToReplica request, ByteSink sink) {
        sink.varint(request.fence().epoch()).varint(request.fence().placementVersion());
        switch (request) {
            case Request.Ask ask -> sink.sized(ask.key().bytes());
            case Request.Read read -> sink.sized(read.key().bytes()).int64(read.digest());
            case Request.ReadHint read -> sink.sized(read.key().bytes()).flag(read.withValues());
            case Request.Write write ->
                StateCodec.write(write.state(), sink.sized(write.key().bytes()).flag(write.isSynced()));
            case Request.Hint hint ->
                StateCodec.write(hint.state(), sink.sized(hint.key().bytes()));
            case Request.WriteRun run -> PageCodec.writeRecords(run.records(), sink);
        }
    }

    private static void writeForward(Request.Forward forward, ByteSink sink) {
        sink.varint(forward.epoch()).varint(Math.max(0, forward.startByMillis()));
        sink.int8((forward.askFirst() ? ASK_FIRST : 0)
                | (forward.last() ? LAST : 0)
                | (forward.asFallback() ? AS_FALLBACK : 0)
                | (hasWaited(forward) ? HAS_WAITED : 0));
        ClientWriteCodec.writeWrite(forward.write(), sink);
        if (hasWaited(forward)) {
            sink.varint(forward.waitedMillis());
        }
    }

    private static void writeQuestion(PartitionRequest question, ByteSink sink) {
        sink.int64(question.id().bits());
        sink.varint(question.fence().epoch()).varint(question.fence().placementVersion());
        sink.varint(question.partition());
        switch (question) {
            case MerkleRequest tree -> MerkleCodec.writeRequest(tree, sink);
            case PageRequest page -> PageCodec.writeRequest(page, sink);
            case KeysRequest keys -> PageCodec.writeRequest(keys, sink);
        }
    }

    private static void writeReply(Reply reply, ByteSink sink) {
        sink.int64(reply.id().bits());
        switch (reply) {
            case Reply.Same _, Reply.Kept _, Reply.NeedWhole _ -> {}
            case Reply.State state -> StateCodec.write(state.state(), sink);
            case Reply.Refused refused ->
                sink.int8(REASONS.indexOf(refused.reason())).varint(refused.epoch());
            case Reply.NotMe notMe -> sink.int8(REASONS.indexOf(notMe.reason())).varint(notMe.epoch());
            case Reply.Outcome outcome -> ClientWriteCodec.writeOutcome(outcome.outcome(), sink);
            case Reply.Leaves leaves -> MerkleCodec.writeLeaves(leaves.sums(), sink);
            case Reply.Differences differences ->
                MerkleCodec.writeKeys(differences.keys(), MerkleCodec.writeKey(differences.upTo(), sink));
            case Reply.Objections objections ->
                MerkleCodec.writeKeys(objections.keys(), sink.varint(objections.sweep()));
            case Reply.Page page -> PageCodec.writeRecords(page.records(), sink.flag(page.isLast()));
            case Reply.Keys keys -> PageCodec.writeRecords(keys.records(), MerkleCodec.writeKey(keys.upTo(), sink));
        }
    }

    /** @throws MalformedBytesException for a type or bytes that {@link #write} does not produce */
    static Message read(int type, ByteSource source) {
        try {
            Message message = type < STATE
                            || type == CHANGED_KEYS_REQUEST
                            || type == HINTED_KEYS_REQUEST
                            || type == FURTHER_REQUEST
                    ? readRequest(type, source)
                    : type < ANNOUNCE
                            ? readReply(type, source)
                            : type < GossipCodec.FIRST ? readRing(type, source) : GossipCodec.read(type, source);
            source.finish();
            return message;
        } catch (IllegalArgumentException e) { // a record's constructor refused a value
            throw new MalformedBytesException("no message of type " + type + ": " + e.getMessage(), e);
        }
    }

    private static Message readRequest(int type, ByteSource source) {
        if (type == FURTHER_REQUEST) {
            return readFurtherRequest(source.int8(), readId(source), source);
        }
        RequestId id = readId(source);
        if (type == HINTED_KEYS_REQUEST) {
            return PageCodec.readKeysRequest(id, readFence(source), MerkleCodec.readPartition(source), source)
                    .forHints();
        } else if (type == CHANGED_KEYS_REQUEST) {
            return PageCodec.readKeysRequest(id, readFence(source), MerkleCodec.readPartition(source), source)
                    .withValuesSince(source.varint());
        }
        if (type >= LINKED_TOMBSTONES && type <= KEYS_OF_ARC) {
            Fence fence = readFence(source);
            int partition = MerkleCodec.readPartition(source);
            return switch (type) {
                case COMPARE_LEAVES ->
                    new MerkleRequest.CompareLeaves(id, fence, partition, MerkleCodec.readSum(source));
                case COMPARE_PARTS ->
                    new MerkleRequest.CompareParts(id, fence, partition, MerkleCodec.readArc(source), source.flag());
                case COMPARE_KEYS, KEYS_OF_ARC ->
                    MerkleCodec.readCompareKeys(id, fence, partition, type == KEYS_OF_ARC, source);
                case COMPARE_TOMBSTONES, LINKED_TOMBSTONES ->
                    MerkleCodec.readCompareTombstones(id, fence, partition, type == LINKED_TOMBSTONES, source);
                case COMPARE_PAST -> MerkleCodec.readComparePast(id, fence, partition, source);
                case PAGE_REQUEST -> new PageRequest(id, fence, partition, MerkleCodec.readOptionalKey(source));
                default -> PageCodec.readKeysRequest(id, fence, partition, source);
            };
        }
        int timeoutMillis = source.count(Integer.MAX_VALUE);
        if (type == FORWARD) {
            return readForward(id, timeoutMillis, source);
        } else if (type == CONFIRM) {
            return new Request.Confirm(id, readEpoch(source), readKey(source), timeoutMillis, readId(source));
        }
        Fence fence = readFence(source);
        Key key = readKey(source);
        return switch (type) {
            case READ -> new Request.Read(id, fence, key, timeoutMillis, source.int64());
            case ASK -> new Request.Ask(id, fence, key, timeoutMillis);
            case READ_HINT -> new Request.ReadHint(id, fence, key, timeoutMillis, source.flag());
            case WRITE -> {
                boolean isSynced = source.int8() != 0;
                yield new Request.Write(id, fence, key, timeoutMillis, StateCodec.read(source), isSynced);
            }
            case HINT -> new Request.Hint(id, fence, key, timeoutMillis, StateCodec.read(source));
            default -> throw new MalformedBytesException("no request of type " + type);
        };
    }

    private static Message readFurtherRequest(int kind, RequestId id, ByteSource source) {
        if (kind == WRITE_RUN) {
            int timeoutMillis = source.count(Integer.MAX_VALUE);
            return new Request.WriteRun(id, readFence(source), timeoutMillis, PageCodec.readRecords(source));
        } else if (kind == PAGE_REQUEST_WITH_DIGESTS) {
            return PageCodec.readPageRequest(id, readFence(source), MerkleCodec.readPartition(source), source);
        }
        throw new MalformedBytesException("no further request of kind " + kind);
    }

    private static Fence readFence(ByteSource source) {
        return new Fence(readEpoch(source), source.count(Integer.MAX_VALUE));
    }

    private static Request.Forward readForward(RequestId id, int timeoutMillis, ByteSource source) {
        long epoch = readEpoch(source);
        int startByMillis = source.count(Integer.MAX_VALUE);
        int flags = source.int8();
        if (flags > (ASK_FIRST | LAST | AS_FALLBACK | HAS_WAITED)) {
            throw new MalformedBytesException("unknown flags of a forwarded write: " + flags);
        }
        return new Request.Forward(
                id,
                epoch,
                timeoutMillis,
                startByMillis,
                (flags & ASK_FIRST) != 0,
                (flags & LAST) != 0,
                (flags & AS_FALLBACK) != 0,
                ClientWriteCodec.readWrite(source),
                (flags & HAS_WAITED) == 0 ? 0 : source.count(Message.AGE_MILLIS_MAX));
    }

    private static Message readReply(int type, ByteSource source) {
        RequestId id = readId(source);
        return switch (type) {
            case STATE -> new Reply.State(id, StateCodec.read(source));
            case SAME -> new Reply.Same(id);
            case KEPT -> new Reply.Kept(id);
            case NEED_WHOLE -> new Reply.NeedWhole(id);
            case REFUSED -> new Reply.Refused(id, source.oneOf(REASONS), readEpoch(source));
            case NOT_ME -> new Reply.NotMe(id, source.oneOf(REASONS), readEpoch(source));
            case LEAVES -> new Reply.Leaves(id, MerkleCodec.readLeaves(source));
            case DIFFERENCES -> MerkleCodec.readDifferences(id, source);
            case OBJECTIONS -> new Reply.Objections(id, source.varint(), MerkleCodec.readObjected(source));
            case PAGE -> PageCodec.readPage(id, source);
            case KEYS -> PageCodec.readKeys(id, source);
            case OUTCOME -> new Reply.Outcome(id, ClientWriteCodec.readOutcome(source));
            default -> throw new MalformedBytesException("no reply of type " + type);
        };
    }

    private static Message readRing(int type, ByteSource source) {
        return switch (type) {
            case ANNOUNCE -> new RingMessage.Announce(readEpoch(source), source.int64());
            case PULL -> new RingMessage.Pull(readEpoch(source));
            case PUSH -> new RingMessage.Push(RingStateCodec.decode(source.raw(source.remaining())));
            default -> throw new MalformedBytesException("no message of type " + type);
        };
    }

    private static RequestId readId(ByteSource source) {
        long bits = source.int64();
        if (bits < 0) {
            throw new MalformedBytesException("a negative request id");
        }
        return new RequestId(bits);
    }

    private static long readEpoch(ByteSource source) {
        long epoch = source.varint();
        if (epoch < 0) {
            throw new MalformedBytesException("a negative epoch");
        }
        return epoch;
    }

    public static Key readKey(ByteSource source) {
        return Key.of(source.sized(Key.MAX_BYTES));
    }
}
