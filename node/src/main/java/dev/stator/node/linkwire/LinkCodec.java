package dev.stator.node.linkwire;

import dev.stator.node.message.LinkDetails;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.node.wire.MerkleCodec;
import dev.stator.node.wire.MessageCodec;
import dev.stator.node.wire.PageCodec;
import dev.stator.node.wire.WireSettings;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Encodes what linked stores ask and answer, by the conventions of {@link MessageCodec}. The body of a frame begins
 * with the number that pairs a reply with its request; a request goes on with the profile of its sender.
 */
final class LinkCodec {
    // Types on the wire: a number is never reused.
    private static final int HELLO = 16;
    private static final int STATES = 17;
    private static final int LEAVES = 18;
    private static final int TOMBSTONES = 19;
    private static final int CHUNK = 20;
    private static final int PARTS = 21;
    private static final int BACKLOG = 22;
    private static final int WELCOME = 32;
    private static final int OUTCOMES = 33;
    private static final int SUMS = 34;
    private static final int OBJECTIONS = 35;
    private static final int REFUSED = 36;
    private static final int FAILED = 37;
    private static final int RECEIVED = 38;

    private static final int REASON_BYTES_MAX = 1024;
    private static final int LINKS_MAX = 1024;
    private static final int STATE_BYTES_MAX = WireSettings.DEFAULTS.frameBytesMax();
    private static final int KEYS_MAX = MerkleRequest.CompareTombstones.KEYS_MAX;

    /** An outcome's code is its index: append only. */
    private static final List<LinkReply.Outcome> CODES =
            List.of(LinkReply.Outcome.KEPT, LinkReply.Outcome.BYTES_MISSING, LinkReply.Outcome.LATER);

    private LinkCodec() {}

    /** @param frame begins a frame of a type */
    static void write(LinkRequest request, IntFunction<ByteSink> frame) {
        switch (request) {
            case LinkRequest.Hello _ -> {
                var _ = frame.apply(HELLO);
            }
            case LinkRequest.States states ->
                PageCodec.writeRecords(states.records(), frame.apply(states.isBacklog() ? BACKLOG : STATES));
            case LinkRequest.Chunk chunk -> {
                ByteSink sink = frame.apply(CHUNK).sized(chunk.key().bytes()).int64(chunk.digest());
                sink.varint(chunk.size()).varint(chunk.offset()).sized(chunk.bytes());
            }
            case LinkRequest.Leaves leaves -> frame.apply(LEAVES).varint(leaves.partition());
            case LinkRequest.Parts parts ->
                MerkleCodec.writeArc(parts.arc(), frame.apply(PARTS).varint(parts.partition()));
            case LinkRequest.Tombstones question -> {
                ByteSink sink =
                        frame.apply(TOMBSTONES).varint(question.partition()).int64(question.linkSet());
                MerkleCodec.writeKeySums(question.keys(), sink.int8(MerkleCodec.STEPS.indexOf(question.step())));
            }
        }
    }

    static void write(LinkReply reply, IntFunction<ByteSink> frame) {
        switch (reply) {
            case LinkReply.Welcome welcome ->
                writeDetails(welcome.details(), writeProfile(welcome.profile(), frame.apply(WELCOME)));
            case LinkReply.Received received -> frame.apply(RECEIVED).varint(received.bytes());
            case LinkReply.Outcomes all -> {
                ByteSink sink = frame.apply(OUTCOMES).varint(all.outcomes().size());
                all.outcomes().forEach(outcome -> sink.int8(CODES.indexOf(outcome)));
            }
            case LinkReply.Sums sums -> MerkleCodec.writeLeaves(sums.leaves(), frame.apply(SUMS));
            case LinkReply.Objections objections -> MerkleCodec.writeKeys(objections.keys(), frame.apply(OBJECTIONS));
            case LinkReply.Refused refused -> frame.apply(REFUSED).text(refused.reason());
            case LinkReply.Failed failed -> frame.apply(FAILED).text(failed.reason());
        }
    }

    static LinkRequest readRequest(int type, ByteSource source) {
        return switch (type) {
            case HELLO -> new LinkRequest.Hello();
            case STATES, BACKLOG -> new LinkRequest.States(PageCodec.readRecords(source), type == BACKLOG);
            case CHUNK ->
                new LinkRequest.Chunk(
                        MessageCodec.readKey(source),
                        source.int64(),
                        source.count(STATE_BYTES_MAX),
                        source.count(STATE_BYTES_MAX),
                        source.sized(STATE_BYTES_MAX));
            case LEAVES -> new LinkRequest.Leaves(MerkleCodec.readPartition(source));
            case PARTS -> new LinkRequest.Parts(MerkleCodec.readPartition(source), MerkleCodec.readArc(source));
            case TOMBSTONES ->
                new LinkRequest.Tombstones(
                        MerkleCodec.readPartition(source),
                        source.int64(),
                        source.oneOf(MerkleCodec.STEPS),
                        MerkleCodec.readKeySums(KEYS_MAX, source));
            default -> throw new MalformedBytesException("no request of a link has type " + type);
        };
    }

    static LinkReply readReply(int type, ByteSource source) {
        return switch (type) {
            case WELCOME -> new LinkReply.Welcome(readProfile(source), readDetails(source));
            case RECEIVED -> new LinkReply.Received(source.count(STATE_BYTES_MAX));
            case OUTCOMES ->
                new LinkReply.Outcomes(source.list(LinkRequest.States.KEYS_MAX, item -> item.oneOf(CODES)));
            case SUMS -> new LinkReply.Sums(MerkleCodec.readLeaves(source));
            case OBJECTIONS -> new LinkReply.Objections(MerkleCodec.readObjected(source));
            case REFUSED -> new LinkReply.Refused(source.text(REASON_BYTES_MAX));
            case FAILED -> new LinkReply.Failed(source.text(REASON_BYTES_MAX));
            default -> throw new MalformedBytesException("no reply of a link has type " + type);
        };
    }

    private static void writeDetails(LinkDetails details, ByteSink sink) {
        if (details.isKnown()) {
            sink.varint(details.level()).varint(details.maxValueBytes()).varint(details.maxSiblings());
            sink.list(
                    details.links(),
                    link -> sink.text(link.name()).text(link.clusterId()).flag(link.isUp()));
            if (!details.lagging().isEmpty()) {
                sink.list(details.lagging(), sink::text);
            }
        }
    }

    /** Each level ignores what higher levels append to a welcome. */
    private static LinkDetails readDetails(ByteSource source) {
        if (source.remaining() == 0) {
            return LinkDetails.UNKNOWN;
        }
        return new LinkDetails(
                source.count(Integer.MAX_VALUE),
                source.count(Integer.MAX_VALUE),
                source.count(Integer.MAX_VALUE),
                source.list(
                        LINKS_MAX,
                        item -> new LinkDetails.Named(
                                item.text(REASON_BYTES_MAX), item.text(REASON_BYTES_MAX), item.flag())),
                source.remaining() == 0 ? List.of() : source.list(LINKS_MAX, item -> item.text(REASON_BYTES_MAX)));
    }

    static ByteSink writeProfile(LinkProfile profile, ByteSink sink) {
        sink.varint(profile.partitions()).flag(profile.keepsLastOnly());
        return sink.varint(profile.sweep())
                .flag(profile.isSweepSure())
                .flag(profile.hasClients())
                .int64(profile.wallMillis());
    }

    static LinkProfile readProfile(ByteSource source) {
        return new LinkProfile(
                MerkleCodec.readPartition(source),
                source.flag(),
                source.varint(),
                source.flag(),
                source.flag(),
                source.int64());
    }
}
