package dev.stator.node.http.batch;

import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.JsonText;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.node.http.message.Target;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Operation;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import dev.stator.node.version.KeyState;
import dev.stator.ring.Key;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one batch:
 *
 * <ol>
 *   <li>It reads the whole batch before it begins an operation, so that nothing of a refused batch is applied.
 *   <li>It runs {@value #AT_ONCE_MAX} operations at a time. So the requests of other clients wait for no more than
 *       these, however large the batch is. Operations on one key run one after another.
 *   <li>Each operation that is shed lowers that number by one. At zero the batch ends.
 *   <li>It begins no operation once the client has given up or the time is nearly over. Such an operation is known to
 *       be not applied, while one that the timeout interrupts is not.
 * </ol>
 *
 * On the loop of the connection.
 */
public final class BatchRun {
    public static final int AT_ONCE_MAX = 32;

    /**
     * What the request says of all its operations.
     *
     * @param isRetry whether an earlier attempt of the batch may still arrive
     */
    record BatchOptions(int timeoutMillis, Requester client, boolean isRetry) {}

    private final BatchResource.BatchContext context;
    private final BatchOptions batchOptions;
    private final EventExecutor loop;
    private final Consumer<Answer> then;
    private final long startedNanos = System.nanoTime();

    /** The operations that have not begun, by key. A key leaves this queue while one of its operations runs. */
    private final Deque<Deque<BatchOperation>> waiting = new ArrayDeque<>();

    private final List<@Nullable JsonText> results = new ArrayList<>();
    private int running;
    private int atOnce = AT_ONCE_MAX;
    private long operationBytes;
    private long versionBytes;
    private boolean isAnswerFull;
    private boolean isAnswered;

    /** @param then gets the answer, on the loop */
    BatchRun(BatchResource.BatchContext context, BatchOptions batchOptions, EventExecutor loop, Consumer<Answer> then) {
        this.context = context;
        this.batchOptions = batchOptions;
        this.loop = loop;
        this.then = then;
    }

    void start(byte[] body) {
        guarded(() -> read(new BatchReader(body, context.keys())));
    }

    private void read(BatchReader reader) {
        try {
            Optional<List<BatchOperation>> all = reader.readSlice();
            if (!context.budgets().bodies().resize(operationBytes, reader.heldBytes())) {
                throw new Refused(Problem.overloaded("the node is shedding load: too many batch bytes are in flight"));
            }
            operationBytes = reader.heldBytes();
            if (all.isPresent()) {
                run(all.get());
            } else { // the loop polls its sockets before a scheduled task, but not before a queued one
                loop.schedule(() -> guarded(() -> read(reader)), 0, TimeUnit.NANOSECONDS);
            }
        } catch (Refused e) {
            answer(e.problem().ofWrite().answer());
        }
    }

    private void run(List<BatchOperation> operations) {
        context.budgets().telemetry().count(Telemetry.Counter.BATCH);
        Map<Key, Deque<BatchOperation>> byKey = new LinkedHashMap<>();
        for (BatchOperation operation : operations) {
            byKey.computeIfAbsent(operation.key(), key -> new ArrayDeque<>(1)).add(operation);
            results.add(null);
        }
        waiting.addAll(byKey.values());
        proceed();
    }

    private void proceed() {
        while (running < atOnce && !waiting.isEmpty()) {
            Deque<BatchOperation> ofKey = waiting.remove();
            Optional<String> obstacle = obstacle(ofKey.element());
            if (obstacle.isPresent()) {
                skip(ofKey, obstacle.get());
            } else {
                running++;
                begin(ofKey);
            }
        }
        if (running == 0) {
            finish();
        }
    }

    private Optional<String> obstacle(BatchOperation operation) {
        if (remainingMillis() <= batchOptions.timeoutMillis() / 10) {
            return Optional.of("the batch was about to time out");
        } else if (batchOptions.client().unseenMillis().isEmpty()) {
            return Optional.of("the deadline of the batch had passed, or its client had cancelled it");
        }
        return isAnswerFull && operation.write().isEmpty() ? Optional.of(answerIsFull()) : Optional.empty();
    }

    private int remainingMillis() {
        return batchOptions.timeoutMillis() - (int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
    }

    private void begin(Deque<BatchOperation> ofKey) {
        BatchOperation operation = ofKey.element();
        int timeout = Math.max(1, remainingMillis());
        if (operation.write().isEmpty()) {
            context.keys()
                    .read(
                            new Target.OfKey(operation.key(), Optional.empty(), ""),
                            operation.headers(),
                            timeout,
                            (outcome, answer) -> onLoop(() -> readEnded(ofKey, outcome, answer)));
            return;
        }
        ClientWrite write = operation.write().get();
        Consumer<Answer> written = answer -> onLoop(() -> ended(ofKey, answer, resultOf(answer, operation.ignored())));
        boolean isWholeObject = write.operation() instanceof Operation.WholeObject;
        if (write.bytes().length > context.maxValueBytes() && !isWholeObject) {
            written.accept(Problem.of(
                            413,
                            "value-too-large",
                            "a value may have at most " + context.maxValueBytes() + " bytes, this one has "
                                    + write.bytes().length)
                    .ofWrite()
                    .answer());
        } else {
            boolean isRetry = operation.isRetry() || batchOptions.isRetry();
            context.keys().write(write, operation.headers(), isRetry, timeout, batchOptions.client(), written);
        }
    }

    /** Takes room for the versions of a get, in the answer and in the node's budget. */
    private void readEnded(Deque<BatchOperation> ofKey, ReadOutcome outcome, Answer answer) {
        JsonText result =
                resultOfRead(answer, outcome instanceof ReadOutcome.Answer found ? found.state() : KeyState.EMPTY);
        long bytes = versionBytes + result.length();
        if (answer.status() != 200 && answer.status() != 300) {
            ended(ofKey, answer, result);
        } else if (versionBytes > 0 && bytes > BatchResource.VERSION_BYTES_MAX) {
            isAnswerFull = true;
            running--;
            skip(ofKey, answerIsFull());
            proceed();
        } else if (context.budgets().answers().resize(versionBytes, bytes)) {
            versionBytes = bytes;
            ended(ofKey, answer, result);
        } else {
            Answer shed = Problem.overloaded("the node is shedding load: too many response bytes are in flight")
                    .answer();
            ended(ofKey, shed, resultOf(shed));
        }
    }

    private void ended(Deque<BatchOperation> ofKey, Answer answer, JsonText result) {
        running--;
        atOnce -= answer.isShed() ? 1 : 0;
        results.set(ofKey.remove().index(), result);
        if (!ofKey.isEmpty()) {
            waiting.addFirst(ofKey);
        }
        proceed();
    }

    /** Runs none of the remaining operations of a key, so that they keep their order when they are sent again. */
    private void skip(Deque<BatchOperation> ofKey, String reason) {
        ofKey.forEach(operation -> results.set(operation.index(), notRun(reason)));
    }

    private void finish() {
        JsonText json = new JsonText().raw("{\"results\":[");
        for (int i = 0; i < results.size(); i++) {
            JsonText result = results.get(i);
            json.raw(i == 0 ? "\n" : ",\n").append(result == null ? notRun("the node is overloaded") : result);
        }
        Answer answer = new Answer(200)
                .header("content-type", Headers.JSON)
                .body(json.raw("]}\n").body());
        answer(atOnce == 0 ? answer.shed() : answer);
    }

    private static String answerIsFull() {
        return "the versions in one response may have at most " + BatchResource.VERSION_BYTES_MAX + " bytes";
    }

    private JsonText notRun(String reason) {
        context.budgets().telemetry().count(Telemetry.Counter.BATCH_OPERATION_NOT_RUN);
        return resultOf(Problem.of(503, "not-run", "the operation was not run, send it again: " + reason)
                .ofWrite()
                .answer());
    }

    private void answer(Answer answer) {
        isAnswered = true;
        context.budgets().bodies().give(operationBytes);
        context.budgets().answers().give(versionBytes);
        then.accept(answer);
    }

    /** Always a new task, also on the loop itself: the gateway may answer inside its call. */
    private void onLoop(Runnable step) {
        loop.execute(() -> guarded(step));
    }

    /** After a bug the client still gets an answer, and the budgets get their bytes back. */
    private void guarded(Runnable step) {
        try {
            if (!isAnswered) {
                step.run();
            }
        } catch (RuntimeException bug) {
            Answer failure = context.keys().failed(true, bug);
            if (!isAnswered) {
                answer(failure);
            }
        }
    }

    /** The result of a get, which shows the values of {@code state} if the answer has a value. */
    private static JsonText resultOfRead(Answer answer, KeyState state) {
        JsonText json = beginResult(answer);
        if (answer.status() == 200 || answer.status() == 300) {
            json.versions(state, state.values(), true);
        }
        return json.raw('}');
    }

    private static JsonText resultOf(Answer answer) {
        return resultOf(answer, Optional.empty());
    }

    /** The result of a write, or of an operation that was not run. */
    @SuppressWarnings("JavaUtilDate") // Netty's parser returns one
    private static JsonText resultOf(Answer answer, Optional<BatchField> ignored) {
        JsonText json = beginResult(answer);
        ignored.ifPresent(name -> field(json, "ignored", name.toString()));
        answer.header(Headers.EXPIRES)
                .map(date -> DateFormatter.parseHttpDate(date).toInstant().toString())
                .ifPresent(time -> field(json, "expires", time));
        return json.raw('}');
    }

    private static JsonText beginResult(Answer answer) {
        JsonText json = new JsonText().raw("{\"status\":").raw(answer.status());
        answer.header(Headers.CONTEXT).ifPresent(context -> field(json, "context", context));
        answer.header(HttpHeaderNames.ETAG).ifPresent(tag -> field(json, "etag", tag));
        answer.header(Headers.SIBLINGS)
                .ifPresent(count -> json.raw(",\"siblings\":").raw(count));
        answer.header(Headers.WRITE).ifPresent(copies -> field(json, "write", copies));
        answer.problem().ifPresent(problem -> {
            field(json, "type", problem.typeUri());
            field(json, "title", problem.title());
            field(json, "detail", BatchField.translated(problem.detail()));
            problem.fields().forEach((name, value) -> field(json, name, value));
        });
        return json;
    }

    /** @param value a string, a number or a boolean */
    private static void field(JsonText json, String name, Object value) {
        json.raw(",\"").raw(name).raw("\":");
        if (value instanceof String text) {
            json.quoted(text);
        } else {
            json.raw(value);
        }
    }
}
