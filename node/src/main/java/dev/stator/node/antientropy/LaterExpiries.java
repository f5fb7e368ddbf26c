package dev.stator.node.antientropy;

import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.version.Dot;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.Placement;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Asks the other owners in reach which versions of a key they hold beyond a moment (PROTOCOL rule 43). */
final class LaterExpiries {
    private final Set<Dot> dots = new HashSet<>();
    private int awaited;
    private boolean isRefused;
    private boolean isSilent;

    private LaterExpiries() {}

    /** {@code then} runs once: inside the call if the key has no other owner in reach. */
    static void ask(AntiEntropyContext context, ClusterView view, Key key, long moment, Consumer<LaterExpiries> then) {
        Placement placement = view.placementOf(key);
        List<DiskId> others = placement.readers().stream()
                .filter(owner -> !owner.equals(context.self()) && view.isReachable(owner))
                .toList();
        LaterExpiries found = new LaterExpiries();
        found.awaited = others.size();
        for (DiskId owner : others) {
            context.ask(
                    owner,
                    id -> new Request.Ask(id, view.fence(placement), key, AntiEntropyContext.WAIT_MILLIS),
                    reply -> {
                        found.add(reply, moment);
                        if (--found.awaited == 0) {
                            then.accept(found);
                        }
                    });
        }
        if (others.isEmpty()) {
            then.accept(found);
        }
    }

    private void add(Optional<Reply> reply, long moment) {
        if (reply.isPresent() && reply.get() instanceof Reply.State answer) {
            answer.state().live().stream()
                    .filter(version -> version.sibling().expires() > moment)
                    .forEach(version -> dots.add(version.dot()));
        } else {
            isRefused = true;
            isSilent |= reply.isEmpty();
        }
    }

    /** Empty unless each of these owners has answered. */
    Optional<Set<Dot>> dots() {
        return isRefused ? Optional.empty() : Optional.of(dots);
    }

    boolean isSilent() {
        return isSilent;
    }
}
