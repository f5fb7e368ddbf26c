package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.record.Records;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import java.util.List;

/**
 * What a {@link WriteOperation} has decided, and will answer once W disks hold it.
 *
 * @param state of the key with the write
 * @param ack what the user has then seen
 * @param at milliseconds since 1970
 */
record DecidedWrite(ClientWrite write, KeyState state, CausalContext ack, long at) {
    WriteOutcome.Written written(long now, int owners, int hinted, int required) {
        KeyState shown = state.valueSize() < Records.LARGE_BYTES ? state : state.withoutBytes(); // an object is copied
        boolean renews = write.operation().renews();
        List<Version> values = shown.at(renews ? at : now).values();
        boolean namesKey = write.isPatch() ? values.size() == 1 : renews;
        WriteIdentity identity = namesKey ? EntityTag.identityOf(values) : write.identity();
        long renewedUntil = renews
                ? values.stream()
                        .mapToLong(value -> value.sibling().expires())
                        .min()
                        .orElse(at)
                : 0;
        return new WriteOutcome.Written(ack, identity, values.size(), owners, hinted, required, renewedUntil);
    }
}
