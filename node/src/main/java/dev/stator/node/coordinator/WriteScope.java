package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.record.Records;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import java.util.stream.Stream;

/**
 * What all phases of a {@link WriteOperation} work with. A newer ring gives the operation a new scope.
 *
 * @param isNestedPatch {@link ClientWrite#isNestedPatch}, which parses the patch each time
 */
record WriteScope(
        OperationContext context,
        ClientWrite write,
        boolean isNestedPatch,
        Attempt attempt,
        RequesterCheck presence,
        WriteMemory memory,
        Route route) {
    /** The other owners usually hear within this time that a full disk has space again. */
    private static final long NEWS_OF_SPACE_MILLIS = 500;

    /** Within this time, anti-entropy usually brings what the other owners wrote while the disk was full. */
    private static final long CATCHING_UP_MILLIS = 30_000;

    Key key() {
        return write.key();
    }

    /** Do reads ask this node? If not, it coordinates as a fallback. */
    boolean isOwner() {
        return route.readers().contains(context.self());
    }

    /** The records of an owner, or the hints of a fallback. */
    Records records() {
        return isOwner() ? context.records : context.hints.records();
    }

    int remainingMillis() {
        return context.remainingMillis(attempt.deadline());
    }

    WriteScope underPresentRing() {
        return new WriteScope(context, write, isNestedPatch, attempt, presence, memory, context.route(key()));
    }

    /** The owners that may have applied the nested patch before this one (PROTOCOL rule 41). */
    Stream<DiskId> previousInTurn() {
        boolean isAnyPassedOver =
                attempt.isLast() || context.isBehind(route, key()) || context.wasFullWithin(CATCHING_UP_MILLIS);
        return route.otherOwnersInReach().limit(isAnyPassedOver ? Long.MAX_VALUE : 1);
    }

    /** Is this a nested patch that an earlier owner applies (PROTOCOL rule 41)? */
    boolean isOutOfTurn() {
        if (attempt.isLast() || attempt.askFirst() || !isNestedPatch || !isOwner()) {
            return false;
        }
        Route now = context.route(key());
        return context.wasFullWithin(NEWS_OF_SPACE_MILLIS)
                || now.readers().stream()
                        .takeWhile(owner -> !owner.equals(context.self()))
                        .anyMatch(earlier -> now.takesTurn(earlier) || context.returning.contains(earlier));
    }
}
