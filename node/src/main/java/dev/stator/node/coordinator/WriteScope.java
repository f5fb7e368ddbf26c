package dev.stator.node.coordinator;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.record.Records;
import dev.stator.ring.Key;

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

    /** Is this a nested patch that an earlier owner applies (PROTOCOL rule 41)? */
    boolean isOutOfTurn() {
        if (attempt.isLast() || attempt.askFirst() || !isNestedPatch || !isOwner()) {
            return false;
        }
        Route now = context.route(key());
        return now.readers().stream()
                .takeWhile(owner -> !owner.equals(context.self()))
                .anyMatch(earlier -> now.takesTurn(earlier) || context.returning.contains(earlier));
    }
}
