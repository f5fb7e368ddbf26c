package dev.stator.node.sim;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Table;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks keys that one user writes one request after another, without contexts or with the context of the write before:
 * each read shows one version, the last (PROTOCOL §1, FAILURES 85). Where R+W<=N the read may show an older version,
 * but still a single one. A retry of a remembered plain put changes nothing, even after later writes (PROTOCOL rule
 * 12).
 *
 * <p>This is promised while enough owners answer in time: in gentle swarms, and when all faults have ended. A key is no
 * longer checked after a write that was not acknowledged by owners, came from another user, or had not seen the write
 * before.
 */
final class OneVersion implements Checker {
    /**
     * A key with at most this many writes remembers all of them, for any clocks: {@code recent} has room for 8
     * versions.
     */
    private static final int REMEMBERED = 6;

    private static final class KeyWrites {
        final Set<UserWrite> writes = new HashSet<>();
        int user = -1;
        int pending;
        boolean isPurged;
        boolean isUnchecked;

        @Nullable
        Operation last;

        @Nullable
        Operation beforeLast;

        @Nullable
        UserWrite lastWrite() {
            return last == null ? null : last.write();
        }
    }

    private final History history;
    private final SimCluster cluster;
    private final Map<Key, KeyWrites> keys = new HashMap<>();

    OneVersion(History history, SimCluster cluster) {
        this.history = history;
        this.cluster = cluster;
    }

    @Override
    public void onBegin(Operation operation) {
        UserWrite write = operation.write();
        if (write == null) {
            return;
        }
        KeyWrites keyWrites = keys.computeIfAbsent(operation.key(), _ -> new KeyWrites());
        keyWrites.pending++;
        keyWrites.isUnchecked |= keyWrites.user >= 0 && keyWrites.user != operation.user();
        keyWrites.user = operation.user();
        if (!keyWrites.writes.add(write)) {
            boolean isLastAgain = write == keyWrites.lastWrite() && write.isPlain();
            keyWrites.isUnchecked |=
                    !isLastAgain && (keyWrites.isPurged || !isRemembered(write, keyWrites.writes.size()));
        } else {
            keyWrites.isUnchecked |= !hasSeen(write, keyWrites.lastWrite());
            keyWrites.beforeLast = keyWrites.last;
            keyWrites.last = operation;
        }
    }

    private static boolean isRemembered(UserWrite write, int writes) {
        return write.isAcknowledged() && write.isPlain() && !write.request().isDelete() && writes <= REMEMBERED;
    }

    /**
     * Returns whether two owners each made a version for one forwarded write, so that both may be live (CONSISTENCY
     * G4).
     */
    private static boolean isForwardedTwice(UserWrite write) {
        return write.tries().size() == 1 && write.dots().size() > 1;
    }

    private static boolean hasSeen(UserWrite write, @Nullable UserWrite last) {
        DottedSet seen = write.isPlain()
                ? DottedSet.EMPTY
                : write.request().context().get().dots();
        return write.isPlain() || last == null || VersionRegistry.knows(seen, last);
    }

    @Override
    public void onEnd(Operation operation) {
        KeyWrites keyWrites = keys.computeIfAbsent(operation.key(), _ -> new KeyWrites());
        keyWrites.isUnchecked = keyWrites.isUnchecked
                || history.mayBeLost(operation.key(), 0)
                || keyWrites.writes.stream().anyMatch(OneVersion::isForwardedTwice);
        keyWrites.pending -= operation.write() == null ? 0 : 1;
        if (operation.write() == null) {
            if (operation.read() instanceof ReadOutcome.Answer answer
                    && cluster.swarm().promisesOneVersion()
                    && !keyWrites.isUnchecked) {
                check(operation, answer.state().values(), keyWrites.last);
            }
        } else if (operation.isRejected() && operation == keyWrites.last) {
            keyWrites.last = keyWrites.beforeLast;
        } else {
            keyWrites.isUnchecked |=
                    !cluster.isInQuorum(operation) && !(operation.outcome() instanceof WriteOutcome.NothingToDelete);
        }
    }

    /** A purge forgets writes, so retries of them make new versions. */
    @Override
    public void onDrop(SimNode node, Table table, Key key, StoredRecord before) {
        KeyWrites keyWrites = keys.get(key);
        if (table == Table.RECORDS && keyWrites != null) {
            keyWrites.isPurged = true;
            keyWrites.isUnchecked |= keyWrites.pending > 0;
        }
    }

    private void check(Operation operation, List<Version> values, @Nullable Operation last) {
        if (last == null || !last.hasEnded() || last.ended() > operation.begun()) {
            return;
        }
        history.count("checked for one version");
        if (!isExpected(values, last.write())) {
            history.violated("a user who writes in sequence sees one version", operation + " after " + last);
        }
    }

    private boolean isExpected(List<Version> values, @Nullable UserWrite last) {
        if (!cluster.swarm().readsSeeWrites()) {
            return values.size() <= 1;
        }
        return last == null || last.request().isDelete()
                ? values.isEmpty()
                : values.size() == 1
                        && values.get(0)
                                .sibling()
                                .identity()
                                .equals(last.request().identity());
    }
}
