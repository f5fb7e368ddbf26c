package dev.stator.node.sim;

import dev.stator.node.message.Message;
import dev.stator.node.message.Request;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.Dot;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that no write has two names, of which one comes back after an acknowledged write has replaced the other
 * (PROTOCOL rule 12). Writes that were tried twice are only counted: by their user, or by a node after another one was
 * silent (CONSISTENCY, "Retries").
 */
final class Returned implements Checker {
    private record Replacement(Operation operation, DottedSet seen) {}

    private final History history;
    private final SimCluster cluster;
    private final VersionRegistry registry;
    private final Map<Key, List<Replacement>> replacements = new HashMap<>();
    private final Set<WriteIdentity> triedTwice = new HashSet<>();

    Returned(History history, SimCluster cluster, VersionRegistry registry) {
        this.history = history;
        this.cluster = cluster;
        this.registry = registry;
    }

    @Override
    public void onQueue(SimNode from, Message message) {
        if (message instanceof Request.Forward forward && forward.askFirst()) {
            triedTwice.add(forward.write().identity());
        }
    }

    @Override
    public void onEnd(Operation operation) {
        if (operation.outcome() instanceof WriteOutcome.Written && operation.write() != null) {
            operation
                    .write()
                    .request()
                    .context()
                    .ifPresent(context -> replacements
                            .computeIfAbsent(operation.key(), _ -> new ArrayList<>())
                            .add(new Replacement(operation, context.dots())));
        }
    }

    @Override
    public void onFinish(SimCluster ignored) {
        replacements.forEach((key, all) -> {
            KeyState last = KeyState.EMPTY;
            for (SimNode owner : cluster.owners(key)) {
                if (!owner.isRestored() && !owner.isCloned()) {
                    last = last.merge(owner.disk().durable(Table.RECORDS, key).state());
                }
            }
            for (Version version : last.live()) {
                registry.authorOf(version.sibling()).ifPresent(write -> check(version, write, all));
            }
        });
    }

    private void check(Version version, UserWrite write, List<Replacement> all) {
        for (Replacement one : all) {
            if (one.operation().write() != write && !one.seen().contains(version.dot()) && hasSeen(one, write)) {
                if (write.tries().size() > 1
                        || triedTwice.contains(write.request().identity())) {
                    history.count("returned after a second attempt");
                } else {
                    history.violated(
                            "a replaced write does not return",
                            version.dot() + " of " + write + " is live, though " + one.operation()
                                    + " had seen that write as one of " + write.dots());
                }
                return;
            }
        }
    }

    private static boolean hasSeen(Replacement one, UserWrite write) {
        for (Dot dot : write.dots()) {
            if (one.seen().contains(dot)) {
                return true;
            }
        }
        return false;
    }
}
