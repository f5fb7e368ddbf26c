package dev.stator.node.sim;

import dev.stator.node.message.ReadOutcome;
import dev.stator.node.version.Dot;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a read does not show a write of which it knows a replaced attempt (PROTOCOL rule 12). As CONSISTENCY
 * says, this holds for the last writes of a key, for attempts within a minute, and unless two such writes are shown.
 */
final class StalledAttempts implements Checker {
    private static final long APART_MILLIS_MAX = 60_000;

    private final History history;
    private final VersionRegistry registry;
    private final Purges purges;
    private final Map<Key, Map<Dot, Long>> times = new HashMap<>();

    StalledAttempts(History history, VersionRegistry registry, Purges purges) {
        this.history = history;
        this.registry = registry;
        this.purges = purges;
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        for (Version version : after.state().live()) {
            timesOf(key).put(version.dot(), version.sibling().time());
        }
        if (after.state().live().stream().anyMatch(version -> isOfReplacedWrite(key, version, after.state()))) {
            history.count("stored an attempt of a replaced write");
        }
    }

    private Map<Dot, Long> timesOf(Key key) {
        return times.computeIfAbsent(key, _ -> new HashMap<>());
    }

    @Override
    public void onEnd(Operation operation) {
        Key key = operation.key();
        boolean remembersAll = registry.of(key).size() <= KeyState.RECENT_MAX + 2
                && purges.purged(key).isEmpty()
                && !history.mayBeLost(key, 0);
        if (remembersAll && operation.isCalm() && operation.read() instanceof ReadOutcome.Answer answer) {
            KeyState state = answer.state();
            List<Version> attempts = state.live().stream()
                    .filter(version -> isOfReplacedWrite(key, version, state))
                    .toList();
            if (attempts.size() == 1
                    && state.live().size() > 1
                    && attempts.get(0).sibling().isValue()) {
                history.violated("a replaced write stays replaced", operation + " shows " + attempts.get(0));
            }
        }
    }

    private boolean isOfReplacedWrite(Key key, Version version, KeyState state) {
        VersionRegistry.Made made = registry.of(key).get(version.dot());
        return made != null
                && !made.write().request().isDelete()
                && made.write().dots().stream()
                        .filter(dot -> state.known().contains(dot)
                                && state.version(dot).isEmpty())
                        .anyMatch(dot ->
                                version.sibling().time() <= timesOf(key).getOrDefault(dot, 0L) + APART_MILLIS_MAX);
    }
}
