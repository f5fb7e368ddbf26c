package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MICROS;
import static dev.stator.node.sim.Scheduler.MILLIS;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.EntityTag;
import dev.stator.node.version.Spelled;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A user who sends one request after another, to any node, with the context tokens of earlier answers. After an unclear
 * outcome the user often repeats the write under its write id, and sometimes after a success, too. Where faults are not
 * gentle, the user gives up some slow writes, and goes on as after an unclear outcome.
 */
final class User {
    private static final int TRIES_MAX = 4;
    private static final int WRITES_PER_QUIET_KEY = 5;
    private static final int PADDING_MAX = 60;
    private static final double DELETING_SHARE = 0.8;
    private static final double EXPIRING = 0.5;
    private static final double IMPATIENT = 0.3;
    private static final int TTL_MILLIS_MAX = 20_000;

    /** The token of the last answer for a key, and the entity tag if the answer had one version. */
    private record Seen(String token, Optional<String> tag) {}

    private final SimCluster cluster;
    private final Requests requests;
    private final int number;
    private final Chance chance;
    private final Chance patience;
    private final List<Key> keys;
    private final List<RequestKind> requestKinds = new ArrayList<>();
    private final ContextToken tokens;
    private final Map<Key, Seen> seen = new HashMap<>();
    private final List<UserWrite> writes = new ArrayList<>();
    private final long until;

    /**
     * @param weights the weight of each kind of request
     * @param until when the last request begins, in nanoseconds
     */
    User(
            SimCluster cluster,
            Requests requests,
            int number,
            List<Key> keys,
            Map<RequestKind, Integer> weights,
            Chance chance,
            long until) {
        this.cluster = cluster;
        this.requests = requests;
        this.number = number;
        this.keys = keys;
        this.chance = chance;
        this.patience = chance.fork("patience");
        this.until = until;
        this.tokens = new ContextToken(cluster.swarm().settings.clusterId());
        weights.forEach((kind, times) -> {
            for (int i = 0; i < times; i++) {
                requestKinds.add(kind);
            }
        });
    }

    /** Sends the next request after a pause, and one in five almost at once, so that requests overlap. */
    void scheduleNext() {
        long think = chance.happens(0.2) ? chance.below(2000) * MICROS : chance.exponential(cluster.swarm().thinkNanos);
        think += cluster.swarm().load.untilBusy(cluster.now() + think);
        cluster.after(think, this::sendNext);
    }

    private void sendNext() {
        if (cluster.now() >= until) {
            return;
        }
        List<SimNode> up = cluster.upNodes();
        if (up.isEmpty()) {
            scheduleNext();
            return;
        }
        Key key = cluster.swarm().purpose == Purpose.QUIET_KEYS
                ? keys.get(writes.size() / WRITES_PER_QUIET_KEY % keys.size())
                : chance.oneOf(keys);
        RequestKind kind =
                deletesNow() ? cluster.swarm().purpose.lastRequest(keys.indexOf(key)) : chance.oneOf(requestKinds);
        if (kind == RequestKind.GET) {
            requests.get(number, key, chance.oneOf(up), timeout(), this::gotAnswer);
        } else if (kind == RequestKind.REPEAT || kind == RequestKind.REPEAT_OLD) {
            if (writes.isEmpty()) {
                scheduleNext();
            } else {
                int back = kind == RequestKind.REPEAT ? 1 : 1 + chance.below(Math.min(writes.size(), 15));
                send(writes.get(writes.size() - back));
            }
        } else {
            UserWrite write = requests.write(id -> writeOf(kind, key, id));
            writes.add(write);
            send(write);
        }
    }

    private boolean deletesNow() {
        return cluster.swarm().load.isDeleting(cluster.now())
                && requestKinds.contains(RequestKind.DELETE)
                && chance.happens(DELETING_SHARE);
    }

    private int timeout() {
        return chance.between(200, cluster.swarm().timeoutMillisMax);
    }

    private ClientWrite writeOf(RequestKind kind, Key key, int id) {
        Seen last = seen.get(key);
        Optional<CausalContext> context =
                last == null ? Optional.empty() : Optional.of(tokens.decode(key, last.token()));
        Condition condition = Condition.NONE;
        if (kind == RequestKind.PUT_IF) {
            condition = last != null && last.tag().isPresent() && chance.happens(0.6)
                    ? new Condition(Condition.Test.MATCH, List.of(last.tag().get()))
                    : new Condition(Condition.Test.NONE_MATCH, List.of());
            context = chance.happens(0.5) ? Optional.empty() : context;
        } else if (kind == RequestKind.PUT_WITH_EMPTY_CONTEXT) {
            context = Optional.of(CausalContext.EMPTY);
        } else if (kind != RequestKind.PUT_WITH_CONTEXT && kind != RequestKind.DELETE_WITH_CONTEXT) {
            context = Optional.empty();
        }
        if (kind == RequestKind.DELETE || kind == RequestKind.DELETE_WITH_CONTEXT) {
            return ClientWrite.delete(key, "id" + id, context, condition);
        }
        int idNumber = kind == RequestKind.PUT_WITH_USED_ID && !writes.isEmpty()
                ? writes.getLast().number()
                : id;
        byte[] content = UserWrite.content(id, chance.below(PADDING_MAX));
        return Spelled.write(key, storedType(), content, "id" + idNumber, context, condition);
    }

    private String storedType() {
        boolean isExpiring = cluster.swarm().purpose == Purpose.EXPIRY && chance.happens(EXPIRING);
        return isExpiring ? Spelled.withTtl("text/plain", chance.between(1_000, TTL_MILLIS_MAX)) : "text/plain";
    }

    private void send(UserWrite write) {
        List<SimNode> up = cluster.upNodes();
        if (up.isEmpty()) {
            scheduleNext();
            return;
        }
        Operation operation = requests.send(number, write, chance.oneOf(up), timeout(), ended -> {
            if (ended.ended() < ended.givenUp()) {
                gotOutcome(ended);
            }
        });
        if (!cluster.swarm().isGentle && patience.happens(IMPATIENT)) {
            cluster.after(patience.between(100, 1_500) * MILLIS, () -> giveUp(operation));
        }
    }

    private void giveUp(Operation operation) {
        if (!operation.hasEnded()) {
            operation.giveUp(cluster.now());
            cluster.trace().note("give-up", operation.number(), operation.node().index(), operation);
            gotOutcome(operation);
        }
    }

    private void gotOutcome(Operation operation) {
        UserWrite write = operation.write();
        if (operation.outcome() instanceof WriteOutcome.Written written) {
            Key key = operation.key();
            seen.put(key, new Seen(tokens.encode(key, written.context()), tagAfter(written)));
        } else if (write != null
                && (operation.outcome() == null || operation.outcome() instanceof WriteOutcome.Indeterminate)
                && write.tries().size() < TRIES_MAX
                && chance.happens(0.6)) {
            cluster.after(chance.below(500) * MILLIS, () -> send(write));
            return;
        }
        scheduleNext();
    }

    private static Optional<String> tagAfter(WriteOutcome.Written written) {
        return written.siblings() == 1 ? Optional.of(written.identity().toString()) : Optional.empty();
    }

    private void gotAnswer(Operation operation) {
        if (operation.read() instanceof ReadOutcome.Answer answer) {
            List<Version> values = answer.state().values();
            seen.put(
                    operation.key(),
                    new Seen(
                            tokens.of(operation.key(), answer.state()),
                            values.size() == 1
                                    ? Optional.of(EntityTag.of(values).text())
                                    : Optional.empty()));
        }
        scheduleNext();
    }
}
