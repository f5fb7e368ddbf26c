package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;

import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.version.Dot;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks forwarded writes (PROTOCOL rule 8):
 *
 * <ol>
 *   <li>A node carries out a forwarded write once, even if the message arrives twice.
 *   <li>A node begins no forwarded write after its start-by moment, since the sender then tries another owner.
 *   <li>A second attempt asks the other owners first.
 * </ol>
 */
final class Forwards implements Checker {
    /** Loops may be this late, and clocks this wrong. */
    private static final long SLACK_NANOS = 60 * MILLIS;

    private record Answer(SimNode from, RequestId id) {}

    private record Task(SimNode node, UserWrite write, int generation) {}

    private record Place(SimNode node, Key key) {}

    /** The reasons why a node may make a version of a write: forwards to this node, or a request of its user. */
    private static final class Permission {
        private boolean isDirect;
        private boolean mayWriteWithoutAsking;
        private long startBy;
        private long firstAt = -1;
        private long pausedNanos;
    }

    private final History history;
    private final SimCluster cluster;
    private final Set<Answer> answered = new HashSet<>();
    private final Map<WriteIdentity, UserWrite> writes = new HashMap<>();
    private final Map<Task, Permission> permissions = new HashMap<>();
    private final Set<Task> done = new HashSet<>();
    private final Map<Place, Long> askedAt = new HashMap<>();
    private final Map<Key, Set<Dot>> seen = new HashMap<>();

    Forwards(History history, SimCluster cluster) {
        this.history = history;
        this.cluster = cluster;
    }

    @Override
    public void onBegin(Operation operation) {
        UserWrite write = operation.write();
        if (write != null) {
            writes.put(write.request().identity(), write);
            permission(operation.node(), write).isDirect = true;
        }
    }

    private UserWrite writeOf(WriteIdentity identity) {
        UserWrite write = writes.get(identity);
        if (write == null) {
            throw new IllegalStateException("no user has begun the write " + identity);
        }
        return write;
    }

    private Permission permission(SimNode node, UserWrite write) {
        return permissions.computeIfAbsent(new Task(node, write, node.generation()), _ -> new Permission());
    }

    @Override
    public void onArrive(SimNode from, SimNode to, Message message) {
        if (message instanceof Request.Forward forward) {
            Permission permission = permission(to, writeOf(forward.write().identity()));
            long now = cluster.now();
            permission.startBy = Math.max(permission.startBy, now + forward.startByMillis() * MILLIS);
            permission.mayWriteWithoutAsking |= !forward.askFirst() || forward.asFallback();
            permission.firstAt = permission.firstAt < 0 ? now : permission.firstAt;
            permission.pausedNanos = to.pausedNanos();
        }
    }

    @Override
    public void onQueue(SimNode from, Message message) {
        if (message instanceof Request.Ask ask) {
            askedAt.put(new Place(from, ask.key()), cluster.now());
        }
    }

    @Override
    public void onSend(SimNode from, Message message) {
        if (message instanceof Reply.Outcome || message instanceof Reply.NotMe) {
            Reply reply = (Reply) message;
            if (!answered.add(new Answer(from, reply.id()))) {
                history.violated("a forwarded write is answered once", from + " answers again: " + reply);
            }
        }
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        for (Version version : after.state().live()) {
            // a version that an earlier generation lost with power may return to a record that still names its actor
            boolean isSeenFirst =
                    seen.computeIfAbsent(key, _ -> new HashSet<>()).add(version.dot());
            if (isSeenFirst && version.dot().actor().equals(after.localActor())) {
                checkMade(node, key, writeOf(version.sibling().identity()));
            }
        }
    }

    private void checkMade(SimNode node, Key key, UserWrite write) {
        Task task = new Task(node, write, node.generation());
        Permission permission = permissions.get(task);
        boolean isAgain = !done.add(task); // it began in time, and begins again with a newer ring
        if (permission == null || permission.isDirect || isAgain || permission.pausedNanos != node.pausedNanos()) {
            return;
        }
        history.count("checked a forwarded write");
        long now = cluster.now();
        boolean mayHaveBegun = write.isPlain() && write.request().isDelete();
        if (now > permission.startBy + SLACK_NANOS && !mayHaveBegun) {
            history.violated(
                    "no forwarded write begins after its start-by moment",
                    node + " makes " + write + " at " + now / 1e9 + ", not by " + permission.startBy / 1e9);
        }
        boolean hasAsked = askedAt.getOrDefault(new Place(node, key), -1L) >= permission.firstAt;
        if (!permission.mayWriteWithoutAsking && cluster.swarm().settings.askQuorum() > 1 && !hasAsked) {
            history.violated("a second attempt asks other owners first", node + " makes " + write);
        }
    }
}
