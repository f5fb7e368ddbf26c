package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.record.Records;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.DiskId;
import java.util.List;
import java.util.Set;

/**
 * What a {@link WriteOperation} has decided, and will answer once W disks hold it.
 *
 * @param state of the key with the write
 * @param ack what the user has then seen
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
        boolean namesKey = write.isPatch() ? values.size() == 1 && isLastWrite() : renews;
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
     * Has no other write followed this patch, or been concurrent with it? Otherwise its client has not seen the object,
     * and gets the identity of the patch, which no condition matches (PROTOCOL rule 38).
     */
    private boolean isLastWrite() {
        return state.live().stream()
                .map(Version::sibling)
                .allMatch(sibling ->
                        sibling.role().isNamed() || sibling.identity().equals(write.identity()));
    }
}
