package dev.stator.node.version;

import java.util.List;

/**
 * The strong ETag of a key: the id of its version, or a hash of the ids if the key shows several
 * (docs/reference/API.md).
 */
public record EntityTag(String text) {

    /** @param values what the key shows: {@link KeyState#values} */
    public static EntityTag of(List<Version> values) {
        return new EntityTag(identityOf(values).toString());
    }

    /** The identity that the ETag spells. */
    public static WriteIdentity identityOf(List<Version> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException("a key that shows nothing has no ETag");
        }
        if (values.size() == 1) {
            return values.get(0).sibling().identity();
        }
        ByteSink ids = new ByteSink(8 * values.size());
        values.stream().map(version -> version.sibling().identity()).sorted().forEach(write -> ids.int64(write.bits()));
        return new WriteIdentity(WriteIdentity.hash(ids.toByteArray()));
    }

    public String quoted() {
        return '"' + text + '"';
    }
}
