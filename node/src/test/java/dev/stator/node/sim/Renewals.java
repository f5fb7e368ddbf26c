package dev.stator.node.sim;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.FieldRole;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the sessions of {@link Visitor}s (PROTOCOL §8). What creates a session is its plain value, or its first field:
 *
 * <ol>
 *   <li>After a renewal that W owners have acknowledged, each read shows that version with the new expiry, until a user
 *       deletes it or the expiry has passed by some node's clock.
 *   <li>After a delete that W owners have acknowledged, no read shows a version that the delete had seen.
 *   <li>No read shows siblings.
 * </ol>
 */
final class Renewals implements Checker {
    /** A node whose clock is off by more may renew what others have destroyed as expired. */
    private static final long SKEW_MILLIS_MAX = 500;

    private record Renewed(Operation operation, long expires) {}

    private final History history;
    private final SimCluster cluster;
    private final Map<Key, List<Renewed>> renewed = new HashMap<>();
    private final Map<Key, List<Operation>> deletes = new HashMap<>();
    private final Set<Key> destroyed = new HashSet<>();

    Renewals(History history, SimCluster cluster) {
        this.history = history;
        this.cluster = cluster;
    }

    @Override
    public void onBegin(Operation operation) {
        UserWrite write = operation.write();
        if (write != null && write.request().isDelete()) {
            deletes.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
        }
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        if (expiryIn(after.state()) < expiryIn(before.state())) {
            destroyed.add(key);
        }
    }

    @Override
    public void onEnd(Operation operation) {
        if (operation.outcome() instanceof WriteOutcome.Written written && written.renewedUntil() != 0) {
            note(operation, written);
        } else if (operation.read() instanceof ReadOutcome.Answer answer) {
            checkRenewals(operation, answer.state());
            checkDeletes(operation, answer.state());
            if (answer.state().values().size() > 1) {
                history.violated("a renewal leaves no sibling", operation.toString());
            }
        }
    }

    /** The answer names the expiry of a whole object, so the owners' disks tell whether its first field was renewed. */
    private void note(Operation operation, WriteOutcome.Written written) {
        Key key = operation.key();
        boolean mayBeGone = cluster.swarm().skewMillis > SKEW_MILLIS_MAX && destroyed.contains(key);
        if (!cluster.isInQuorum(operation) || mayBeGone) {
            return;
        }
        List<KeyState> held = cluster.owners(key).stream()
                .map(owner -> owner.disk().acknowledged(Table.RECORDS, key).state())
                .sorted(Comparator.comparingLong(Renewals::expiryIn).reversed())
                .toList();
        long expires = held.stream().anyMatch(KeyState::hasFields)
                ? Math.min(written.renewedUntil(), expiryIn(held.get(written.required() - 1)))
                : written.renewedUntil();
        renewed.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Renewed(operation, expires));
    }

    private void checkRenewals(Operation read, KeyState shown) {
        long latestClock = cluster.nodes().stream()
                .mapToLong(node -> node.clock().wall().millis())
                .max()
                .orElseThrow();
        for (Renewed one : renewed.getOrDefault(read.key(), List.of())) {
            if (one.operation().ended() < read.begun()
                    && latestClock < one.expires()
                    && !deletes.containsKey(read.key())) {
                history.count("checked a renewal");
                if (expiryIn(shown) < one.expires()) {
                    history.violated("an acknowledged renewal lasts", read + " after " + one.operation());
                }
            }
        }
    }

    private void checkDeletes(Operation read, KeyState shown) {
        for (Operation delete : deletes.getOrDefault(read.key(), List.of())) {
            UserWrite write = delete.write();
            if (write != null && cluster.isInQuorum(delete) && delete.ended() < read.begun()) {
                history.count("checked a delete beside renewals");
                DottedSet seen = write.request().context().orElseThrow().dots();
                if (shown.live().stream().anyMatch(one -> one.sibling().isValue() && seen.contains(one.dot()))) {
                    history.violated("no renewal undoes a delete", read + " after " + delete);
                }
            }
        }
    }

    /** Returns when the version that has created the session expires; 0 if the state has none. */
    private static long expiryIn(KeyState state) {
        return state.live().stream()
                .map(Version::sibling)
                .filter(one -> one.isValue()
                        && (one.role() == FieldRole.NONE || one.fieldName().equals(Visitor.CREATED)))
                .mapToLong(Sibling::expires)
                .max()
                .orElse(0);
    }
}
