package dev.stator.node.wire;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Operation;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.ByteSink;
import dev.stator.node.version.ByteSource;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.MalformedBytesException;
import dev.stator.node.version.StoredType;
import dev.stator.node.version.VersionType;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.List;
import java.util.Optional;

/** Encodes the writes of clients for forwarded messages, and their outcomes for the answers. */
@ForReleasesWithout({Addition.PATCHES, Addition.RENEWALS, Addition.SHORT_CONTEXTS})
final class ClientWriteCodec {
    private static final int TAG_MAX_BYTES = 4 * Condition.TAG_CHARACTERS_MAX;
    private static final int CONTENT_TYPE_MAX_BYTES = 1024;

    // A value's code is its index in these lists: append only.
    private static final List<Condition.Test> TESTS =
            List.of(Condition.Test.NONE, Condition.Test.MATCH, Condition.Test.NONE_MATCH);
    private static final List<WriteOutcome.Why> WHYS = List.of(
            WriteOutcome.Why.TOO_FEW_STORES,
            WriteOutcome.Why.CONDITION_UNCHECKED,
            WriteOutcome.Why.OVERLOADED,
            WriteOutcome.Why.LATE,
            WriteOutcome.Why.DISK_FULL,
            WriteOutcome.Why.NO_COORDINATOR,
            WriteOutcome.Why.NOT_READY,
            WriteOutcome.Why.OLDER_RELEASE);

    // An older release cannot read a later code, and so never takes one operation for another.
    private static final int PUT = 0;
    private static final int DELETE = 1;
    private static final int PATCH = 2;
    private static final int RENEWING_PATCH = 3;
    private static final int TOUCH = 4;

    private static final int WRITTEN = 0;
    private static final int NOTHING_TO_DELETE = 1;
    private static final int CONDITION_FAILED = 2;
    private static final int TOO_MANY_SIBLINGS = 3;
    private static final int REJECTED = 4;
    private static final int INDETERMINATE = 5;
    private static final int PLAIN_VALUE = 6;
    private static final int NO_PATCHES = 7;
    private static final int OBJECT_TOO_LARGE = 8;
    private static final int RENEWED = 9;
    private static final int NOTHING_TO_RENEW = 10;

    private ClientWriteCodec() {}

    static void writeWrite(ClientWrite write, ByteSink sink) {
        sink.sized(write.key().bytes()).int8(codeOf(write.operation()));
        sink.text(StoredType.of(write.type()));
        sink.int64(write.contentHash()).int64(write.identity().bits());
        sink.flag(write.context().isPresent());
        write.context().ifPresent(context -> ContextToken.writeContext(context, sink));
        Condition condition = write.condition();
        sink.int8(TESTS.indexOf(condition.test()));
        if (!condition.isNone()) {
            sink.list(condition.entityTags(), sink::text);
        }
        sink.varint(Math.max(0, write.takenIn())).sized(write.bytes());
    }

    static ClientWrite readWrite(ByteSource source) {
        Key key = MessageCodec.readKey(source);
        int code = source.int8();
        VersionType type = StoredType.parse(source.text(CONTENT_TYPE_MAX_BYTES));
        Operation operation = operationOf(code, type);
        long contentHash = source.int64();
        WriteIdentity write = new WriteIdentity(source.int64());
        Optional<CausalContext> context =
                source.flag() ? Optional.of(ContextToken.readContext(source)) : Optional.empty();
        Condition condition = readCondition(source);
        long takenIn = source.varint();
        byte[] bytes = source.sized(Integer.MAX_VALUE);
        return new ClientWrite(
                key, operation, type.ttlMillis(), bytes, contentHash, write, context, condition, takenIn);
    }

    private static int codeOf(Operation operation) {
        return switch (operation) {
            case Operation.Put _ -> PUT;
            case Operation.Delete _ -> DELETE;
            case Operation.MergePatch _, Operation.WholeObject _ -> operation.renews() ? RENEWING_PATCH : PATCH;
            case Operation.Touch _ -> TOUCH;
        };
    }

    private static Operation operationOf(int code, VersionType type) {
        Operation operation = switch (code) {
            case PUT -> new Operation.Put(type.label());
            case DELETE -> new Operation.Delete();
            case PATCH ->
                type.role() == FieldRole.WHOLE_OBJECT ? new Operation.WholeObject() : new Operation.MergePatch(false);
            case RENEWING_PATCH -> new Operation.MergePatch(true);
            case TOUCH -> new Operation.Touch();
            default -> throw new MalformedBytesException("no write of code " + code);
        };
        if (!operation.type().equals(type.withTtl(0))) {
            throw new MalformedBytesException("no write of code " + code + " has this content type");
        }
        return operation;
    }

    private static Condition readCondition(ByteSource source) {
        Condition.Test test = source.oneOf(TESTS);
        if (test == Condition.Test.NONE) {
            return Condition.NONE;
        }
        return new Condition(test, source.list(Condition.TAGS_MAX, item -> item.text(TAG_MAX_BYTES)));
    }

    static void writeOutcome(WriteOutcome outcome, ByteSink sink) {
        switch (outcome) {
            case WriteOutcome.Written written -> {
                sink.int8(written.renewedUntil() == 0 ? WRITTEN : RENEWED);
                ContextToken.writeContext(written.context(), sink);
                sink.int64(written.identity().bits()).varint(written.siblings());
                sink.varint(written.owners()).varint(written.hinted()).varint(written.required());
                if (written.renewedUntil() != 0) {
                    sink.int64(written.renewedUntil());
                }
            }
            case WriteOutcome.NothingToRenew _ -> sink.int8(NOTHING_TO_RENEW);
            case WriteOutcome.NothingToDelete nothing ->
                sink.int8(NOTHING_TO_DELETE).varint(nothing.asked());
            case WriteOutcome.ConditionFailed _ -> sink.int8(CONDITION_FAILED);
            case WriteOutcome.TooManySiblings tooMany ->
                sink.int8(TOO_MANY_SIBLINGS).varint(tooMany.siblings()).varint(tooMany.bytes());
            case WriteOutcome.ContextOutdated _ ->
                // an older release also tells its client to get the key
                sink.int8(TOO_MANY_SIBLINGS).varint(0).varint(0);
            case WriteOutcome.Rejected rejected -> {
                sink.int8(REJECTED).int8(WHYS.indexOf(rejected.why()));
                sink.varint(rejected.available()).varint(rejected.required());
            }
            case WriteOutcome.Indeterminate indeterminate ->
                sink.int8(INDETERMINATE).varint(indeterminate.acks()).varint(indeterminate.required());
            case WriteOutcome.PlainValue _ -> sink.int8(PLAIN_VALUE);
            case WriteOutcome.NoPatches _ -> sink.int8(NO_PATCHES);
            case WriteOutcome.ObjectTooLarge large ->
                sink.int8(OBJECT_TOO_LARGE)
                        .varint(large.fields())
                        .varint(large.bytes())
                        .varint(large.bytesMax());
        }
    }

    static WriteOutcome readOutcome(ByteSource source) {
        int code = source.int8();
        return switch (code) {
            case WRITTEN, RENEWED ->
                new WriteOutcome.Written(
                        ContextToken.readContext(source),
                        new WriteIdentity(source.int64()),
                        readNumber(source),
                        readNumber(source),
                        readNumber(source),
                        readNumber(source),
                        code == RENEWED ? source.int64() : 0);
            case NOTHING_TO_RENEW -> new WriteOutcome.NothingToRenew();
            case NOTHING_TO_DELETE -> new WriteOutcome.NothingToDelete(readNumber(source));
            case CONDITION_FAILED -> new WriteOutcome.ConditionFailed();
            case TOO_MANY_SIBLINGS -> tooMany(readNumber(source), source.varint());
            case REJECTED -> new WriteOutcome.Rejected(source.oneOf(WHYS), readNumber(source), readNumber(source));
            case INDETERMINATE -> new WriteOutcome.Indeterminate(readNumber(source), readNumber(source));
            case PLAIN_VALUE -> new WriteOutcome.PlainValue();
            case NO_PATCHES -> new WriteOutcome.NoPatches();
            case OBJECT_TOO_LARGE ->
                new WriteOutcome.ObjectTooLarge(readNumber(source), readNumber(source), readNumber(source));
            default -> throw new MalformedBytesException("no outcome of code " + code);
        };
    }

    private static WriteOutcome tooMany(int siblings, long bytes) {
        return siblings == 0 && bytes == 0
                ? new WriteOutcome.ContextOutdated()
                : new WriteOutcome.TooManySiblings(siblings, bytes);
    }

    private static int readNumber(ByteSource source) {
        return source.count(Integer.MAX_VALUE);
    }
}
