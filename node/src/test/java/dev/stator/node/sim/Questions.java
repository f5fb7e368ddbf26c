package dev.stator.node.sim;

import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.ring.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Registers what each node asks others about a key, and which nodes answer. Checkers ask it whether a coordinator had
 * to decide a write without knowing the earlier ones (PROTOCOL rule 44).
 */
final class Questions implements Checker {
    private static final long DECIDING_NANOS = 60 * Scheduler.MILLIS;

    private record Place(SimNode node, Key key) {}

    private record Call(SimNode node, RequestId id) {}

    private static final class Question {
        final long askedAt;
        final boolean isForOwner;

        @Nullable
        SimNode answeredBy;

        long answeredAt;

        Question(long askedAt, boolean isForOwner) {
            this.askedAt = askedAt;
            this.isForOwner = isForOwner;
        }
    }

    private final SimCluster cluster;
    private final Map<Place, List<Question>> asked = new HashMap<>();
    private final Map<Call, Question> open = new HashMap<>();

    Questions(SimCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void onQueue(SimNode from, Message message) {
        boolean isForOwner = message instanceof Request.Ask || message instanceof Request.Read;
        if (isForOwner || message instanceof Request.ReadHint) {
            Request request = (Request) message;
            Question question = new Question(cluster.now(), isForOwner);
            asked.computeIfAbsent(new Place(from, request.key()), _ -> new ArrayList<>())
                    .add(question);
            open.put(new Call(from, request.id()), question);
        }
    }

    @Override
    public void onArrive(SimNode from, SimNode to, Message message) {
        if (message instanceof Reply.State state) {
            Question question = open.remove(new Call(to, state.id()));
            if (question != null) {
                question.answeredBy = from;
                question.answeredAt = cluster.now();
            }
        }
    }

    /**
     * Returns whether this is the one case in which a write may miss an earlier write of W owners: W owners have not
     * answered its coordinator since the write began, and W other nodes have, so that it can be acknowledged without
     * these owners. Such nodes are fallback nodes with hints, or other owners if W is no majority.
     */
    boolean excuse(SimNode coordinator, UserWrite write) {
        long begun = write.tries().get(0).begun();
        List<Question> questions = asked
                .getOrDefault(new Place(coordinator, write.request().key()), List.of())
                .stream()
                .filter(question -> question.askedAt >= begun)
                .toList();
        long unanswered = questions.stream()
                .filter(question -> question.isForOwner && !isInTime(question))
                .count();
        long answering = questions.stream()
                .map(question -> question.answeredBy)
                .filter(Objects::nonNull)
                .distinct()
                .count();
        int writeQuorum = cluster.swarm().settings.writeQuorum();
        int removed = cluster.ring().removed().size(); // a write needs no removed owner
        return unanswered >= writeQuorum && 1 + answering + removed >= writeQuorum;
    }

    /** An answer is too late if it arrives while the coordinator reads its own record, to decide the write. */
    private boolean isInTime(Question question) {
        return question.answeredBy != null && question.answeredAt < cluster.now() - DECIDING_NANOS;
    }
}
