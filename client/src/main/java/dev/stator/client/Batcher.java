package dev.stator.client;

import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.netty.handler.codec.http.HttpMethod;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends operations in batches:
 *
 * <ol>
 *   <li>An operation waits for the earlier ones on its key, and then in the queue of the key's owner. Its timeout
 *       begins when it is sent.
 *   <li>Each node has a few batches under way, and the next one takes what has gathered meanwhile. Its {@link
 *       SendWindow} limits their bytes. Since that bounds the load, the client's {@link RetryBudget} does not apply.
 *   <li>A batch without results is tried again as a whole, by its {@link Call}. If that fails, its operations have
 *       used up their timeout. Those in the queue have too, but only once several requests in turn have failed.
 *   <li>An operation whose result is an error is tried again as its own {@link Attempts} decide. One that was not run
 *       while others were starts anew.
 *   <li>Large values go as single requests. So do the operations of a batch that is refused: by an older node, by a
 *       gateway, or because one of them is malformed.
 * </ol>
 *
 * All methods run on one loop.
 */
@ForReleasesWithout(Addition.BATCHES)
final class Batcher {
    static final int OPERATIONS_MAX = 100;

    /** Below the 1 MiB that nginx accepts by default. */
    static final int BYTES_MAX = 512 << 10;

    static final int BATCHES_AT_ONCE = 2;
    private static final int SINGLES_AT_ONCE = 16;
    private static final int OPERATION_BYTES_MAX = BYTES_MAX / 4;

    /** A queue fails after this many timeouts in turn. Otherwise a dead store would cost one for each batch. */
    private static final int FAILURES_IN_TURN_MAX = 3;

    /** How long a node gets single requests after it has refused a batch. It may be upgraded meanwhile. */
    private static final long UNBATCHED_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Calls calls;
    private final BooleanSupplier hasRoom;
    private final Map<Address, NodeQueue> queues = new HashMap<>();

    /** The operations that have not ended. Only the first one of each key is queued or sent. */
    private final Map<Key, Deque<Operation>> byKey = new HashMap<>();

    /** The mean size of the values that the last batch has read. A batch asks for no more than fit into its limit. */
    private int readBytes;

    /** Once it is true, a foreign page in place of results means an outage, and no gateway that lacks batches. */
    private boolean hasGotResults;

    private boolean isSendDue;

    /** @param hasRoom whether the caller can take more results; it calls {@link #sendSoon} when that changes */
    Batcher(Calls calls, BooleanSupplier hasRoom) {
        this.calls = calls;
        this.hasRoom = hasRoom;
    }

    /** @param done called once, with {@link Verdict.Take} or {@link Verdict.GiveUp} */
    Pending add(Query query, Consumer<Verdict> done) {
        Operation operation = new Operation(query, done);
        Deque<Operation> ofKey = byKey.computeIfAbsent(operation.key(), key -> new ArrayDeque<>(1));
        ofKey.add(operation);
        calls.nodes().calls().add(operation);
        if (calls.nodes().isClosed()) {
            operation.abort(Nodes.CLOSED);
        } else if (ofKey.size() == 1) {
            operation.enqueue();
        }
        return operation;
    }

    /** Gives up all operations. */
    void abort(String reason) {
        byKey.values().stream().flatMap(Deque::stream).toList().forEach(operation -> operation.abort(reason));
    }

    /** Sends after the tasks that wait on the loop, so that their operations join the same batch. */
    void sendSoon() {
        if (!isSendDue && !calls.nodes().isClosed()) {
            isSendDue = true;
            calls.loop().execute(() -> {
                isSendDue = false;
                List.copyOf(queues.values()).forEach(NodeQueue::send);
                queues.values().removeIf(NodeQueue::isUnused);
            });
        }
    }

    /** The operations that go to one node. */
    private final class NodeQueue {
        private final Address node;
        private final Deque<Operation> forBatches = new ArrayDeque<>();
        private final Deque<Operation> forSingles = new ArrayDeque<>();
        private final SendWindow window =
                new SendWindow(calls.config().timeout().toNanos());
        private int batches;
        private int singles;
        private int failuresInTurn;
        private long unbatchedUntil = calls.now();

        NodeQueue(Address node) {
            this.node = node;
        }

        boolean isUnused() {
            return batches + singles + forBatches.size() + forSingles.size() == 0 && takesBatches();
        }

        private boolean takesBatches() {
            return calls.now() - unbatchedUntil >= 0;
        }

        void send() {
            if (!takesBatches()) {
                forSingles.addAll(forBatches);
                forBatches.clear();
            }
            while (!forBatches.isEmpty() && maySend(batches, BATCHES_AT_ONCE)) {
                sendBatch(nextBatch());
            }
            while (!forSingles.isEmpty() && maySend(singles, SINGLES_AT_ONCE)) {
                sendSingle(forSingles.remove());
            }
        }

        /** The first request of a kind ignores the window, so that neither batches nor single requests starve. */
        private boolean maySend(int underWay, int atOnce) {
            return underWay < atOnce && (underWay == 0 || window.hasRoom()) && hasRoom.getAsBoolean();
        }

        /** Returns a call that counts in the window until it ends. */
        private Call call(Query query, int bytes, Attempts attempts, Consumer<Verdict> done) {
            SendWindow.Request counted = window.begin(bytes, calls.now());
            int failuresBefore = failuresInTurn;
            return new Call(calls, query, first(query), attempts, verdict -> {
                long now = calls.now();
                window.end(counted, verdict, now);
                done.accept(verdict);
                if (verdict instanceof Verdict.Take || isPage(verdict) && !hasGotResults) {
                    failuresInTurn = 0;
                } else if (attempts.isUsedUp()) {
                    boolean isOfOneKey = !query.isBatch() && ((Verdict.GiveUp) verdict).status() != 0;
                    if (!isOfOneKey && failuresBefore == failuresInTurn) { // requests that fail together count once
                        failuresInTurn++;
                    }
                    if (failuresInTurn >= FAILURES_IN_TURN_MAX || calls.outage().hasOutlastedPatience(now)) {
                        dismiss(attempts);
                    }
                }
                sendSoon();
            });
        }

        /** The node may have failed while the operations waited. */
        private Address first(Query query) {
            Routing routing = calls.nodes().routing();
            return routing.isDown(node) || routing.isAvoided(node) ? routing.choose(query.key(), List.of()) : node;
        }

        private List<Operation> nextBatch() {
            List<Operation> batch = new ArrayList<>();
            long bytesMax = Math.min(BYTES_MAX, window.limitBytes() / BATCHES_AT_ONCE);
            int bytes = 0;
            while (!forBatches.isEmpty() && batch.size() < OPERATIONS_MAX && bytes < bytesMax) {
                Operation operation = forBatches.remove();
                if (!operation.isDone()) {
                    batch.add(operation);
                    bytes += operation.expectedBytes();
                }
            }
            return batch;
        }

        private void sendSingle(Operation operation) {
            if (operation.isDone()) {
                return;
            }
            singles++;
            operation.beginTimeout();
            Call call = call(operation.query, operation.expectedBytes(), operation.attempts, verdict -> {
                singles--;
                operation.call = null;
                operation.end(verdict);
            });
            operation.call = call;
            call.run();
        }

        private void sendBatch(List<Operation> batch) {
            if (batch.isEmpty()) {
                return;
            }
            batches++;
            Query request =
                    BatchCodec.request(batch.stream().map(Operation::begin).toList());
            int bytes = batch.stream().mapToInt(Operation::expectedBytes).sum();
            Attempts attempts = calls.oneRound(new RetryBudget(), hasGotResults);
            Call call = call(request, bytes, attempts, verdict -> {
                batches--;
                ended(batch, verdict, attempts);
            });
            batch.forEach(operation -> operation.call = call);
            call.run();
        }

        private void ended(List<Operation> batch, Verdict verdict, Attempts attempts) {
            Address answering = Objects.requireNonNull(batch.get(0).call).node();
            int unanswered = verdict instanceof Verdict.Take take
                    ? take.attempts() - 1
                    : ((Verdict.GiveUp) verdict).maybeApplied() ? 1 : 0;
            for (Operation operation : batch) {
                operation.call = null;
                operation.attempts.addMaybeApplied(unanswered);
            }
            if (verdict instanceof Verdict.Take take) {
                answered(batch, take.answer(), answering);
            } else if (batch.stream().anyMatch(operation -> operation.isAborted)) {
                batch.forEach(Operation::enqueue);
            } else if (isPage(verdict) && !hasGotResults) {
                unbatch(batch, 200);
            } else if (attempts.isUsedUp()) {
                batch.forEach(operation -> operation.failedWith(attempts));
            } else {
                Verdict.GiveUp end = (Verdict.GiveUp) verdict;
                batch.forEach(operation -> operation.giveUp(end.status(), end.reason()));
            }
        }

        private void answered(List<Operation> batch, Answer answer, Address answering) {
            Optional<List<Answer>> results;
            try {
                results = answer.status() == 200 ? BatchCodec.answers(answer, batch.size()) : Optional.empty();
            } catch (OutOfMemoryError e) { // Netty would swallow it, and the operations would never end
                batch.forEach(operation -> operation.attempts.addMaybeApplied(1));
                batch.forEach(operation -> operation.giveUp(0, "the results do not fit into the client's heap"));
                return;
            }
            if (results.isPresent()) {
                hasGotResults = true;
                results.get().stream()
                        .filter(result -> result.status() == 200 || result.status() == 300)
                        .mapToInt(result -> result.body().length)
                        .average()
                        .ifPresent(mean -> readBytes = (int) mean);
                boolean hasProgress = results.get().stream().anyMatch(result -> result.status() < 500);
                for (int i = 0; i < batch.size(); i++) {
                    batch.get(i).answered(results.get().get(i), answering, hasProgress);
                }
            } else if (answer.status() == 401) {
                batch.forEach(operation -> operation.answered(answer, answering, false));
            } else {
                boolean isOpen = answer.status() < 400 || answer.isForeign() && !NodeAnswers.deniesWrite(answer);
                batch.forEach(operation -> operation.attempts.addMaybeApplied(isOpen ? 1 : 0));
                unbatch(batch, answer.status());
            }
        }

        /** Returns whether a gateway has answered with a page or a redirect of its own. */
        private static boolean isPage(Verdict verdict) {
            return verdict instanceof Verdict.GiveUp end && end.status() > 0 && end.status() < 400;
        }

        private void unbatch(List<Operation> batch, int status) {
            forSingles.addAll(batch);
            if (status != 400) {
                unbatchedUntil = calls.now() + UNBATCHED_NANOS;
            }
        }

        /** Ends the round of the operations that wait, with the failure of the last request. */
        private void dismiss(Attempts failed) {
            List<Operation> waiting = new ArrayList<>(forBatches);
            waiting.addAll(forSingles);
            forBatches.clear();
            forSingles.clear();
            waiting.forEach(operation -> operation.failedWith(failed));
        }
    }

    private final class Operation implements Pending {
        private final Query query;
        private final int bytes;
        private final Consumer<Verdict> done;
        private final List<Address> tried = new ArrayList<>(0);
        private final Attempts attempts = calls.attempts(new RetryBudget());
        private boolean isTimed; // whether its timeout has begun
        private @Nullable Call call;
        private boolean isAborted;
        private volatile boolean isDone;

        Operation(Query query, Consumer<Verdict> done) {
            this.query = query;
            this.bytes = BatchCodec.bytesOf(query);
            this.done = done;
        }

        Key key() {
            return query.key().orElseThrow();
        }

        /** Returns the bytes of the request and of its likely result. */
        int expectedBytes() {
            return bytes + (query.method() == HttpMethod.GET ? readBytes : 0);
        }

        void enqueue() {
            if (isDone || isAborted) {
                return;
            }
            NodeQueue queue =
                    queues.computeIfAbsent(calls.nodes().routing().choose(query.key(), tried), NodeQueue::new);
            Deque<Operation> line = bytes > OPERATION_BYTES_MAX ? queue.forSingles : queue.forBatches;
            if (isTimed) {
                line.addFirst(this);
            } else {
                line.addLast(this);
            }
            sendSoon();
        }

        /** Returns what a batch is to carry. */
        Query begin() {
            if (!isTimed) {
                beginTimeout();
            }
            return (attempts.mayBeApplied() ? query.repeated() : query).delayedBy(attempts.waitedNanos());
        }

        void beginTimeout() {
            attempts.restart(calls.now());
            isTimed = true;
        }

        void answered(Answer answer, Address node, boolean hasBatchProgress) {
            if (isDone) {
                return; // a callback of another operation has aborted this one
            }
            if (answer.status() == 503 && hasBatchProgress && ProblemReader.saysNotRun(answer)) {
                enqueue();
                isTimed = false;
                return;
            }
            tried.add(node);
            calls.nodes().heed(node, answer, calls.now());
            follow(attempts.after(new Attempt.Answered(answer), calls.now()));
        }

        void failedWith(Attempts other) {
            if (!isDone) {
                follow(attempts.afterFailureOf(other, calls.now()));
            }
        }

        private void follow(Verdict verdict) {
            if (verdict instanceof Verdict.TryAgain again) {
                if (attempts.isRoundFresh()) {
                    tried.clear();
                    isTimed = false;
                }
                var _ = calls.clock().pause(calls.loop(), this::enqueue, again.delayNanos());
            } else {
                end(verdict);
            }
        }

        @Override
        public boolean isDone() {
            return isDone;
        }

        /** A node drops a write only with its whole batch, so the other operations of that are sent again. */
        @Override
        public void abort(String reason) {
            isAborted = true;
            if (call != null) {
                call.abort(reason);
            }
            giveUp(0, reason);
        }

        void giveUp(int status, String reason) {
            end(attempts.giveUp(status, reason));
        }

        void end(Verdict verdict) {
            if (isDone) {
                return;
            }
            isDone = true;
            calls.nodes().calls().remove(this);
            Deque<Operation> ofKey = Objects.requireNonNull(byKey.get(key()));
            boolean wasFirst = ofKey.peek() == this;
            ofKey.remove(this);
            if (ofKey.isEmpty()) {
                byKey.remove(key());
            } else if (wasFirst) {
                ofKey.element().enqueue();
            }
            done.accept(verdict);
        }
    }
}
