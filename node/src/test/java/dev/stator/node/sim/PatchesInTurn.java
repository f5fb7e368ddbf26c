package dev.stator.node.sim;

import dev.stator.node.sim.PatchAttempts.Attempt;
import dev.stator.node.version.DottedSet;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that no nested change is undone while no node is dead or cut off (PROTOCOL rule 41): the coordinator of a
 * nested patch knows the one that was decided before it. Nodes may pause briefly, restart gracefully, join and leave.
 */
final class PatchesInTurn {
    private final History history;
    private final Map<Key, Attempt> last = new HashMap<>();

    PatchesInTurn(History history) {
        this.history = history;
    }

    void decided(Attempt attempt, DottedSet known) {
        if (!attempt.write().request().isNestedPatch()) {
            return;
        }
        Attempt before = last.put(attempt.key(), attempt);
        if (before != null && before.maker() != attempt.maker()) {
            history.count("another owner took over nested patches");
        }
        if (before != null && !known.contains(before.dot())) {
            history.violated("nested patches are applied in turn", attempt + " does not know " + before);
        }
    }
}
