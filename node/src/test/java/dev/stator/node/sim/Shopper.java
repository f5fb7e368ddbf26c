package dev.stator.node.sim;

import static dev.stator.node.sim.Scheduler.MILLIS;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A user who sets and removes a few fields of shared objects, reads them, and now and then deletes one, at any node. A
 * field's value is the number of its patch, or an object with a member for each patch that has changed it. After an
 * unclear outcome the user repeats the write under its write id, and sometimes after a success, too.
 */
final class Shopper {
    private static final List<String> FIELDS = List.of("a", "b", "c", "d", "e", "f");
    private static final List<String> NESTED_FIELDS = List.of("x", "y");
    private static final int TRIES_MAX = 4;

    private final SimCluster cluster;
    private final Requests requests;
    private final int number;
    private final List<Key> keys;
    private final Chance chance;
    private final long until;
    private final ContextToken tokens;
    private final Map<Key, CausalContext> seen = new HashMap<>();

    /** @param until when the last request begins, in nanoseconds */
    Shopper(SimCluster cluster, Requests requests, int number, List<Key> keys, Chance chance, long until) {
        this.cluster = cluster;
        this.requests = requests;
        this.number = number;
        this.keys = keys;
        this.chance = chance;
        this.until = until;
        this.tokens = new ContextToken(cluster.swarm().settings.clusterId());
    }

    void scheduleNext() {
        cluster.after(chance.exponential(cluster.swarm().thinkNanos), this::sendNext);
    }

    private void sendNext() {
        if (cluster.now() >= until) {
            return;
        }
        Key key = chance.oneOf(keys);
        if (cluster.upNodes().isEmpty()) {
            scheduleNext();
        } else if (chance.happens(0.3)) {
            requests.get(number, key, chance.oneOf(cluster.upNodes()), timeout(), this::gotAnswer);
        } else if (chance.happens(0.05)) {
            Optional<CausalContext> context = Optional.ofNullable(chance.happens(0.5) ? seen.get(key) : null);
            send(requests.write(id -> ClientWrite.delete(key, "id" + id, context, Condition.NONE)));
        } else {
            send(requests.write(id -> patch(key, id)));
        }
    }

    private ClientWrite patch(Key key, int id) {
        Map<String, String> fields = new TreeMap<>();
        for (int i = chance.between(1, 3); i > 0; i--) {
            fields.put(chance.oneOf(FIELDS), chance.happens(0.4) ? "null" : Integer.toString(id));
        }
        if (chance.happens(cluster.swarm().appliesPatchesInTurn ? 0.9 : 0.4)) {
            fields.put(chance.oneOf(NESTED_FIELDS), chance.happens(0.05) ? "null" : nested(id));
        }
        byte[] body = fields.entrySet().stream()
                .map(field -> '"' + field.getKey() + "\":" + field.getValue())
                .collect(Collectors.joining(",", "{", "}"))
                .getBytes(StandardCharsets.UTF_8);
        return Spelled.write(key, Spelled.MERGE_PATCH, body, "id" + id, Optional.empty(), Condition.NONE);
    }

    /** Sets a new member, one or two levels down, and may remove that of a recent patch. */
    private String nested(int id) {
        String removal = chance.happens(0.5) ? ",\"m" + (id - chance.between(1, 8)) + "\":null" : "";
        String members = "{\"m" + id + "\":" + id + removal + "}";
        return chance.happens(0.3) ? "{\"inner\":" + members + "}" : members;
    }

    private int timeout() {
        return chance.between(cluster.swarm().appliesPatchesInTurn ? 2_000 : 200, cluster.swarm().timeoutMillisMax);
    }

    private void send(UserWrite write) {
        if (cluster.upNodes().isEmpty() || cluster.now() >= until) {
            scheduleNext();
            return;
        }
        requests.send(number, write, chance.oneOf(cluster.upNodes()), timeout(), ended -> {
            boolean isUnclear = ended.outcome() == null || ended.outcome() instanceof WriteOutcome.Indeterminate;
            if (write.tries().size() < TRIES_MAX && chance.happens(isUnclear ? 0.9 : 0.1)) {
                cluster.after(chance.below(500) * MILLIS, () -> send(write));
            } else {
                scheduleNext();
            }
        });
    }

    private void gotAnswer(Operation get) {
        if (get.read() instanceof ReadOutcome.Answer answer) {
            seen.put(get.key(), tokens.decode(get.key(), tokens.of(get.key(), answer.state())));
        }
        scheduleNext();
    }
}
