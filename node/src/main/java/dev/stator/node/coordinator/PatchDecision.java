package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Actor;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.FieldChange;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Renewal;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.Version;
import java.util.List;

/**
 * What a merge patch does that is no retry and whose condition holds (PROTOCOL rule 37). It is refused if the key has a
 * plain value, or if the object would grow beyond a limit. Merges may take an object there, so a patch that does not
 * make it grow is always accepted. A node whose clock is off drops no expired field, and so counts them. Pure.
 */
final class PatchDecision {
    /** Names the versions of a state that is only measured. */
    private static final Actor TRIAL = new Actor(0, Integer.MAX_VALUE - 1);

    private PatchDecision() {}

    /** @param all the own state, merged with the answers */
    static WriteDecision of(
            ClientWrite write,
            KeyState own,
            KeyState all,
            ReadBeforeWriteDecision asked,
            DecisionTime time,
            int bytesMax) {
        long now = time.now();
        KeyState shown = all.withoutReplacedAttempts();
        KeyState renewed = write.operation().renews() ? Renewal.of(shown, now, write.expires(now)) : shown;
        DottedSet seen = asked.ownBefore().map(asked::mergedWith).orElse(all).known();
        long droppedBy = hasTooManyExpired(all, time.expiredBy(), bytesMax)
                ? time.expiredBy()
                : asked.hasAllInReach() ? time.settledBy() : 0;
        return of(
                write,
                new FieldChange.Knowledge(renewed, seen, asked.ofAllOwners(own), time.expiredBy(), droppedBy),
                now,
                bytesMax);
    }

    /**
     * More than an object may have. These do not wait for renewals, or short TTLs would grow the record without bound.
     */
    private static boolean hasTooManyExpired(KeyState state, long expiredBy, int bytesMax) {
        int fields = 0;
        long bytes = 0;
        for (Version version : state.live()) {
            if (version.sibling().role() == FieldRole.FIELD && version.sibling().expires() <= expiredBy) {
                fields++;
                bytes += version.sibling().size();
            }
        }
        return fields > FieldChange.FIELDS_MAX || bytes > bytesMax;
    }

    private static WriteDecision of(ClientWrite write, FieldChange.Knowledge knowledge, long now, int bytesMax) {
        KeyState state = knowledge.state();
        for (Version version : state.live()) {
            Sibling sibling = version.sibling();
            if (sibling.role() == FieldRole.NONE && sibling.isValue() && sibling.expires() > now) {
                return new WriteDecision.Refused(new WriteOutcome.PlainValue());
            }
        }
        FieldChange change = FieldChange.merging(write.sibling(now), knowledge);
        boolean isSurelyWithin = state.live().size() + change.added().size() <= FieldChange.FIELDS_MAX
                && state.valueSize() + write.bytes().length <= bytesMax;
        if (!isSurelyWithin) {
            FieldChange.Size before = FieldChange.Size.of(state.at(knowledge.expiredBy()));
            FieldChange.Size after =
                    FieldChange.Size.of(change.applied(TRIAL).state().at(knowledge.expiredBy()));
            if (after.fields() > Math.max(before.fields(), FieldChange.FIELDS_MAX)
                    || after.bytes() > Math.max(before.bytes(), bytesMax)) {
                return new WriteDecision.Refused(
                        new WriteOutcome.ObjectTooLarge(after.fields(), after.bytes(), bytesMax));
            }
        }
        return new WriteDecision.NewFields(change, List.of());
    }
}
