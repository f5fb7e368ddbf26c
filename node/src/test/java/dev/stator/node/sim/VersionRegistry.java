package dev.stator.node.sim;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.Dot;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.ExpiryTombstone;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.KnownWrite;
import dev.stator.node.version.Sibling;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.Key;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Registers each version that a node makes, with its write, when the record goes to a disk. Reports dots that name two
 * writes, and versions without a write, and knows which version may replace which.
 */
final class VersionRegistry implements Checker {
    /**
     * A version, and the node and generation that made it.
     *
     * @param firstOrder the order of the first version of its write
     */
    record Made(Dot dot, UserWrite write, int order, int firstOrder, SimNode maker, int generation) {}

    private final History history;
    private final Map<Key, Map<Dot, Made>> made = new HashMap<>();
    private final Map<WriteIdentity, UserWrite> deletes = new HashMap<>();
    private final Map<WriteIdentity, UserWrite> expiring = new HashMap<>();
    private final Map<WriteIdentity, UserWrite> expiredByTombstone = new HashMap<>();
    private final Map<UserWrite, Integer> firstOrders = new HashMap<>();
    private int order;
    private BiConsumer<Made, KeyState> onMade = (version, state) -> {};

    VersionRegistry(History history) {
        this.history = history;
    }

    /** {@code then} gets each new version, and its coordinator's state with it. */
    void whenMade(BiConsumer<Made, KeyState> then) {
        onMade = onMade.andThen(then);
    }

    @Override
    public void onBegin(Operation operation) {
        UserWrite write = operation.write();
        if (write != null && write.request().isDelete()) {
            deletes.put(write.request().identity(), write);
        } else if (write != null && write.ttlMillis() > 0) {
            expiring.put(write.request().identity(), write);
        }
    }

    @Override
    public void onWrite(SimNode node, Key key, StoredRecord before, StoredRecord after) {
        for (Version version : after.state().live()) {
            Made known = of(key).get(version.dot());
            if (known == null && !version.sibling().isValue()) {
                admitIfOfExpiry(node, key, before, version.sibling().identity());
            }
            Optional<UserWrite> author = authorOf(version.sibling());
            if (author.isEmpty()) {
                history.violated(
                        "each version has a write", node + " has " + version + ", which no user wrote; key=" + key);
            } else if (known == null) {
                int firstOrder = firstOrders.computeIfAbsent(author.get(), _ -> order);
                Made next = new Made(version.dot(), author.get(), order++, firstOrder, node, node.generation());
                of(key).put(version.dot(), next);
                onMade.accept(next, after.state());
                coversAllDots(version, author.get(), after, node);
                author.get().dots().add(version.dot());
                if (!author.get().request().key().equals(key)) {
                    history.violated("each version has a write", node + " has " + version + " under the key " + key);
                }
            } else if (known.write() != author.get()) {
                history.violated(
                        "a dot names one write",
                        version.dot() + " names " + known.write() + " and, at " + node + ", " + author.get() + "; key="
                                + key);
            }
        }
    }

    /** A node may delete a value that has expired by its clock (PROTOCOL rule 21). That counts as a write. */
    private void admitIfOfExpiry(SimNode node, Key key, StoredRecord before, WriteIdentity identity) {
        for (Version value : before.state().live()) {
            if (ExpiryTombstone.identity(value.dot()).equals(identity)
                    && value.sibling().expires() <= node.clock().wall().millis()) {
                Optional<CausalContext> seen = Optional.of(new CausalContext(DottedSet.of(value.dot()), List.of()));
                deletes.put(identity, new UserWrite(-1, ClientWrite.delete(key, "expiry", seen, Condition.NONE)));
                authorOf(value.sibling()).ifPresent(put -> expiredByTombstone.put(identity, put));
            }
        }
    }

    @Override
    public void onEnd(Operation operation) {
        if (operation.read() instanceof ReadOutcome.Answer answer) {
            for (Version version : answer.state().live()) {
                boolean isExpired = !version.sibling().isValue()
                        && expiring.containsKey(version.sibling().identity());
                if (!isExpired && authorOf(version.sibling()).isEmpty()) {
                    history.violated(
                            "each version has a write", operation + " shows " + version + ", which no user wrote");
                }
            }
        }
    }

    /** A context that covers one version of a write covers all its versions in the record (PROTOCOL rule 12). */
    private void coversAllDots(Version made, UserWrite author, StoredRecord after, SimNode node) {
        for (KnownWrite seen :
                author.request().context().map(CausalContext::writes).orElse(List.of())) {
            for (Version other : after.state().live()) {
                if (other != made && other.sibling().identity().equals(seen.identity())) {
                    history.violated(
                            "a context covers all versions of a write", node + " leaves " + other + " beside " + made);
                }
            }
        }
    }

    /** Returns the versions of a key by dot, in the order in which they were made. */
    Map<Dot, Made> of(Key key) {
        return made.computeIfAbsent(key, _ -> new LinkedHashMap<>());
    }

    /** Returns the write that a user has sent. For the tombstone of an expired value, that is the value's put. */
    Optional<UserWrite> originOf(Sibling sibling) {
        return Optional.ofNullable(expiredByTombstone.get(sibling.identity())).or(() -> authorOf(sibling));
    }

    Optional<UserWrite> authorOf(Sibling sibling) {
        if (!sibling.isValue()) {
            return Optional.ofNullable(deletes.get(sibling.identity()));
        }
        if (!sibling.hasBytes()) {
            return Optional.empty();
        }
        return UserWrite.numberIn(sibling.bytes())
                .filter(number -> number < history.writes().size())
                .map(number -> history.writes().get(number))
                .filter(write -> Arrays.equals(write.request().bytes(), sibling.bytes()));
    }

    /**
     * Returns whether {@code newer} may replace {@code older}. A write with a context may replace the versions in the
     * context, and all other versions of the same writes (PROTOCOL rule 12). A write without a context may replace all
     * older versions, and all other versions of their writes.
     */
    static boolean mayReplace(Made newer, Made older) {
        if (newer == older) {
            return false;
        }
        Optional<CausalContext> context = newer.write().request().context();
        if (context.isEmpty()) {
            return (older.write() == newer.write() ? older.order() : older.firstOrder()) < newer.order();
        }
        DottedSet dots = context.get().dots();
        if (dots.contains(older.dot())) {
            return true;
        }
        for (KnownWrite write : context.get().writes()) {
            if (write.identity().equals(older.write().request().identity())) {
                return true;
            }
        }
        for (Dot other : older.write().dots()) {
            if (dots.contains(other)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the set contains any version of the write. */
    static boolean knows(DottedSet known, UserWrite write) {
        List<Dot> dots = write.dots();
        for (Dot dot : dots) {
            if (known.contains(dot)) {
                return true;
            }
        }
        return false;
    }
}
