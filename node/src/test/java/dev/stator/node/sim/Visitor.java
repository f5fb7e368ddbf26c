package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.SECONDS;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Operation;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A user of web sessions, which all visitors share. Each key is one session: it is created once with a short TTL, as a
 * value or as an object with the field {@value #CREATED}. Visitors renew it, read it, patch other fields of it, and now
 * and then delete what they have read. New sessions begin throughout the run, and most requests go to the newest.
 */
final class Visitor {
    static final String CREATED = "created";

    private final SimCluster cluster;
    private final Requests requests;
    private final int number;
    private final List<Key> keys;
    private final Chance chance;
    private final long until;

    /** @param until when the last request begins, in nanoseconds */
    Visitor(SimCluster cluster, Requests requests, int number, List<Key> keys, Chance chance, long until) {
        this.cluster = cluster;
        this.requests = requests;
        this.number = number;
        this.keys = keys;
        this.chance = chance;
        this.until = until;
    }

    void scheduleNext() {
        cluster.after(chance.exponential(cluster.swarm().thinkNanos), this::sendNext);
    }

    private void sendNext() {
        if (cluster.now() >= until) {
            return;
        }
        int newest = (int) (keys.size() * cluster.now() / (until + SECONDS));
        int index = chance.happens(0.5) ? newest : chance.below(newest + 1);
        Key key = keys.get(index);
        boolean isObject = index % 2 == 0 && !cluster.swarm().isLastWriteWins();
        double dice = chance.fraction();
        if (cluster.upNodes().isEmpty()) {
            scheduleNext();
        } else if (cluster.history().writes().stream()
                .noneMatch(write -> write.request().key().equals(key))) {
            Operation create = isObject ? new Operation.MergePatch(false) : new Operation.Put("text/plain");
            send(key, create, CREATED, chance.between(2_000, 8_000));
        } else if (dice < 0.4) {
            requests.get(number, key, chance.oneOf(cluster.upNodes()), timeout(), get -> gotAnswer(key, get.read()));
        } else if (isObject && dice < 0.65) {
            send(key, new Operation.MergePatch(false), "brief", chance.between(1_000, 3_000));
        } else if (index == newest || chance.happens(0.2)) {
            Operation renewal = isObject && dice < 0.8 ? new Operation.MergePatch(true) : new Operation.Touch();
            send(key, renewal, "saved", chance.between(1_000, 90_000));
        } else {
            scheduleNext();
        }
    }

    private void gotAnswer(Key key, @Nullable ReadOutcome read) {
        if (read instanceof ReadOutcome.Answer answer
                && chance.happens(0.05)
                && !cluster.upNodes().isEmpty()) {
            Optional<CausalContext> seen = Optional.of(CausalContext.of(answer.state()));
            send(requests.write(id -> ClientWrite.delete(key, "id" + id, seen, Condition.NONE)));
        } else {
            scheduleNext();
        }
    }

    private void send(Key key, Operation operation, String field, long ttlMillis) {
        send(requests.write(id -> {
            String body = operation instanceof Operation.Touch ? "" : "{\"" + field + "\":" + id + "}";
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            return ClientWrite.of(key, operation, ttlMillis, bytes, "id" + id, Optional.empty(), Condition.NONE);
        }));
    }

    private void send(UserWrite write) {
        requests.send(number, write, chance.oneOf(cluster.upNodes()), timeout(), ended -> scheduleNext());
    }

    private int timeout() {
        return chance.between(200, cluster.swarm().timeoutMillisMax);
    }
}
