package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Operation;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.record.Records;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.DiskId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a {@link WriteOperation} has decided, and will answer once W disks hold it.
 *
 * @param state of the key with the write
 * @param ack what the client has then seen
 * @param at milliseconds since 1970
 * @param silentOwners have not answered, so that the write was decided without them (PROTOCOL rule 44)
 * @param hintHolders the fallbacks that keep a hint of the key
 */
record DecidedWrite(
        ClientWrite write,
        KeyState state,
        CausalContext ack,
        long at,
        Set<DiskId> silentOwners,
        List<DiskId> hintHolders) {
    WriteOutcome.Written written(long now, int owners, int hinted, int required) {
        KeyState shown = state.valueSize() < Records.LARGE_BYTES ? state : state.withoutBytes(); // an object is copied
        boolean renews = write.operation().renews();
        List<Version> values = shown.at(renews ? at : now).values();
        boolean namesKey = write.isPatch() ? values.size() == 1 && isKnownToClient(now) : renews;
        WriteIdentity identity = namesKey ? EntityTag.identityOf(values) : write.identity();
        long renewedUntil = renews
                ? values.stream()
                        .mapToLong(value -> value.sibling().expires())
                        .min()
                        .orElse(at)
                : 0;
        return new WriteOutcome.Written(ack, identity, values.size(), owners, hinted, required, renewedUntil);
    }

    /**
     * Is the object as this patch has left it? If not, its client gets the identity of the patch, which no condition
     * matches (PROTOCOL rule 38). A whole object must also have no field of another write.
     */
    private boolean isKnownToClient(long now) {
        if (write.operation() instanceof Operation.WholeObject) {
            return versions(state).anyMatch(one -> one.role() == FieldRole.WHOLE_OBJECT && isOwn(one))
                    && versions(state.at(now))
                            .filter(one -> one.isValue() && one.role() == FieldRole.FIELD)
                            .allMatch(this::isOwn);
        }
        return versions(state).filter(one -> !one.role().isNamed()).allMatch(this::isOwn);
    }

    private static Stream<Sibling> versions(KeyState state) {
        return state.live().stream().map(Version::sibling);
    }

    private boolean isOwn(Sibling version) {
        return version.identity().equals(write.identity());
    }
}
