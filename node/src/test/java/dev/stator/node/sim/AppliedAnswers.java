package dev.stator.node.sim;

import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Table;
import dev.stator.node.version.Dot;
import dev.stator.node.version.DottedSet;
import dev.stator.node.version.StoredRecord;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a node sends its peers exactly the versions that its disk has applied, and never "absent" after a failed
 * read (PROTOCOL rules 4 and 10, §2). This covers answers, and the versions that the node itself makes.
 */
final class AppliedAnswers implements Checker {
    private record Question(SimNode asked, RequestId id) {}

    /** @param atFirst the versions that the disk had applied when the question arrived */
    private record Asked(Key key, DottedSet atFirst) {}

    private final History history;
    private final SimCluster cluster;
    private final VersionRegistry registry;
    private final Purges purges;
    private final Map<Question, Asked> questions = new HashMap<>();
    private final Set<Dot> sent = new HashSet<>();

    AppliedAnswers(History history, SimCluster cluster, VersionRegistry registry, Purges purges) {
        this.purges = purges;
        this.history = history;
        this.cluster = cluster;
        this.registry = registry;
    }

    @Override
    public void onArrive(SimNode from, SimNode to, Message message) {
        if ((message instanceof Request.Read || message instanceof Request.Ask) && !mayFlipBits(to)) {
            Request request = (Request) message;
            Asked asked = new Asked(request.key(), applied(to, request.key()));
            questions.putIfAbsent(new Question(to, request.id()), asked);
        }
    }

    @Override
    public void onSend(SimNode from, Message message) {
        if (message instanceof Reply.State state) {
            Asked asked = questions.remove(new Question(from, state.id()));
            if (asked != null) {
                checkAnswer(from, asked, state.state().known());
            }
        } else if (message instanceof Request.Write write) {
            for (Version version : write.state().live()) {
                VersionRegistry.Made made = registry.of(write.key()).get(version.dot());
                if (made != null
                        && cluster.owners(write.key()).contains(from) // other nodes keep hints, and drop them
                        && made.maker() == from
                        && made.generation() == from.generation()
                        && sent.add(version.dot()) // later its maker may drop the partition, and get the version back
                        && !mayFlipBits(from)
                        && !applied(from, write.key()).contains(version.dot())
                        && !isHinted(from, write.key(), version)) { // during a move a node may coordinate on a hint
                    history.violated("a store sends only applied versions", from + " sends " + made);
                }
            }
        }
    }

    @Override
    public void onDrop(SimNode node, Table table, Key key, StoredRecord before) {
        questions
                .entrySet()
                .removeIf(asked ->
                        asked.getKey().asked() == node && asked.getValue().key().equals(key));
    }

    private void checkAnswer(SimNode node, Asked asked, DottedSet answered) {
        DottedSet purged = purges.purged(asked.key());
        if (!applied(node, asked.key()).union(purged).containsAll(answered)) {
            history.violated(
                    "a store answers with applied versions only",
                    node + " answers for " + asked.key() + " " + answered);
        }
        if (!answered.union(purged).containsAll(asked.atFirst())) {
            history.violated(
                    "a store answers with all applied versions",
                    node + " answers for " + asked.key() + " only " + answered);
        }
    }

    /**
     * Returns whether bits may flip on the node's disk. The node then replaces unreadable records by those of other
     * owners.
     */
    private boolean mayFlipBits(SimNode node) {
        return node.index() == 0 && cluster.swarm().has(Faults.BIT_FLIPS)
                || cluster.swarm().has(Faults.DAMAGED_BLOBS);
    }

    private static boolean isHinted(SimNode node, Key key, Version version) {
        return node.disk().applied().record(Table.HINTS, key).state().known().contains(version.dot());
    }

    private static DottedSet applied(SimNode node, Key key) {
        return node.disk().applied().record(Table.RECORDS, key).state().known();
    }
}
