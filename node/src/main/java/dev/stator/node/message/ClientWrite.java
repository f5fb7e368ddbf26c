package dev.stator.node.message;

import dev.stator.node.version.CausalContext;
import dev.stator.node.version.FieldChange;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.VersionType;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.Optional;

/**
 * A client's write of one key.
 *
 * @param ttlMillis counts from {@link #timeOr}; 0 if what the write makes does not expire
 * @param bytes the value of a put, or the body of a patch; empty otherwise
 * @param identity made from the client's writeId or a random one
 * @param context what the client has seen; empty for a plain write, which replaces all that was acknowledged (PROTOCOL
 *     §1)
 * @param takenIn when a node took the write in, in milliseconds since 1970 by that node's clock; 0 if unknown
 */
public record ClientWrite(
        Key key,
        Operation operation,
        long ttlMillis,
        byte[] bytes,
        long contentHash,
        WriteIdentity identity,
        Optional<CausalContext> context,
        Condition condition,
        long takenIn) {

    /** How long a write may go on without a sign that its client still waits (PROTOCOL rule 8). */
    public static final long UNSEEN_MILLIS_MAX = 100;

    public static ClientWrite of(
            Key key,
            Operation operation,
            long ttlMillis,
            byte[] bytes,
            String writeId,
            Optional<CausalContext> context,
            Condition condition) {
        long hash = WriteIdentity.hash(bytes);
        VersionType type = operation.type().withTtl(ttlMillis);
        WriteIdentity identity = WriteIdentity.of(writeId, kindOf(operation), hash, type);
        return new ClientWrite(key, operation, ttlMillis, bytes, hash, identity, context, condition, 0);
    }

    public static ClientWrite delete(Key key, String writeId, Optional<CausalContext> context, Condition condition) {
        return of(key, new Operation.Delete(), 0, new byte[0], writeId, context, condition);
    }

    private static Sibling.Kind kindOf(Operation operation) {
        return operation instanceof Operation.Delete ? Sibling.Kind.TOMBSTONE : Sibling.Kind.VALUE;
    }

    public ClientWrite on(Condition other) {
        return new ClientWrite(key, operation, ttlMillis, bytes, contentHash, identity, context, other, takenIn);
    }

    public ClientWrite takenInAt(long millis) {
        return new ClientWrite(key, operation, ttlMillis, bytes, contentHash, identity, context, condition, millis);
    }

    /**
     * The same write, with an expiry at a given time. Versions keep a TTL, which differs from one attempt to the next,
     * so the identity is made from the time instead. If the time has passed, the value expires at once.
     */
    public ClientWrite expiringAt(long expires, long now) {
        WriteIdentity withEnd = WriteIdentity.of(identity + "@" + expires, kindOf(operation), contentHash, type());
        long ttl = Math.max(1, expires - now);
        return new ClientWrite(key, operation, ttl, bytes, contentHash, withEnd, context, condition, now);
    }

    /** The same delete, which leaves a tombstone also where the key never was, and replaces nothing. */
    public ClientWrite leavingTombstone() {
        Optional<CausalContext> nothing = Optional.of(CausalContext.OF_NO_VERSION);
        return new ClientWrite(key, operation, 0, bytes, contentHash, identity, nothing, Condition.NONE, takenIn);
    }

    /** Do the bytes still match the hash that the first node computed? */
    public boolean isIntact() {
        return WriteIdentity.hash(bytes) == contentHash;
    }

    public boolean isDelete() {
        return operation instanceof Operation.Delete;
    }

    /** Does the write make fields? */
    public boolean isPatch() {
        return operation instanceof Operation.MergePatch || operation instanceof Operation.WholeObject;
    }

    /** Is this a merge patch that changes members within a field? */
    public boolean isNestedPatch() {
        return operation instanceof Operation.MergePatch && FieldChange.isNested(bytes);
    }

    /** Is this a delete without a version in its context? The context of a "not found" names none. */
    public boolean isDeleteUnseen() {
        return isDelete() && context.orElse(CausalContext.EMPTY).equals(CausalContext.EMPTY);
    }

    /** The time of the version, from which its TTL counts: when the write was taken in, if that is known. */
    public long timeOr(long decided) {
        return takenIn != 0 ? takenIn : decided;
    }

    /** When the TTL ends, in milliseconds since 1970. */
    public long expires(long decided) {
        return timeOr(decided) + ttlMillis;
    }

    public VersionType type() {
        return operation.type().withTtl(ttlMillis);
    }

    public Sibling sibling(long time) {
        return new Sibling(kindOf(operation), identity, timeOr(time), type(), contentHash, bytes.length, bytes);
    }
}
