package dev.stator.node.version;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Operation;
import dev.stator.ring.Key;
import java.util.Optional;

/** Makes versions and writes from types as {@link StoredType} spells them, which is short and fixed for good. */
public final class Spelled {
    public static final String MERGE_PATCH = "stator/patch;mode=merge";
    public static final String WHOLE_OBJECT = "stator/patch;mode=replace";

    private Spelled() {}

    public static String withTtl(String type, long millis) {
        return type + ";stator-ttl=" + millis;
    }

    public static WriteIdentity identity(String writeId, Sibling.Kind kind, long contentHash, String type) {
        return WriteIdentity.of(writeId, kind, contentHash, StoredType.parse(type));
    }

    public static Sibling value(WriteIdentity identity, long time, String type, long contentHash, byte[] bytes) {
        return Sibling.value(identity, time, StoredType.parse(type), contentHash, bytes);
    }

    /** Returns a put or a patch. */
    public static ClientWrite write(
            Key key, String type, byte[] bytes, String writeId, Optional<CausalContext> context, Condition condition) {
        VersionType parsed = StoredType.parse(type);
        Operation operation = switch (parsed.role()) {
            case MERGE_PATCH -> new Operation.MergePatch(false);
            case WHOLE_OBJECT -> new Operation.WholeObject();
            default -> new Operation.Put(parsed.label());
        };
        return ClientWrite.of(key, operation, parsed.ttlMillis(), bytes, writeId, context, condition);
    }

    public static String typeOf(ClientWrite write) {
        return StoredType.of(write.type());
    }
}
