package dev.stator.node.http.key;

import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.node.http.message.Target;
import dev.stator.node.kernel.Gateway;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Operation;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.ImportMarks;
import dev.stator.node.version.StoredType;
import dev.stator.node.version.Version;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resource {@code /v1/keys/{key}} (docs/reference/API.md), where a get or a write enters a node. {@code Router}
 * calls it with a whole request. It passes that to the {@link Gateway}, and turns the outcome into the answer. Any
 * thread.
 */
@ForReleasesWithout({Addition.PATCHES, Addition.RENEWALS})
public final class KeyResource {
    private static final Logger log = LoggerFactory.getLogger(KeyResource.class);
    private static final int CONTENT_TYPE_MAX = 1024;

    private final Gateway gateway;
    private final ContextToken tokens;
    private final WriteAnswers writeAnswers;
    private final Telemetry telemetry;
    private final int maxValueBytes;

    public KeyResource(Gateway gateway, ContextToken tokens, Telemetry telemetry, int maxValueBytes) {
        this.maxValueBytes = maxValueBytes;
        this.gateway = gateway;
        this.tokens = tokens;
        this.writeAnswers = new WriteAnswers(tokens);
        this.telemetry = telemetry;
    }

    public void get(Target.OfKey target, HttpHeaders headers, int timeout, Consumer<Answer> then) throws Refused {
        RequestOptions.requireReadable(headers, tokens, target.key());
        read(target, headers, timeout, (outcome, answer) -> then.accept(answer));
    }

    /** Runs a get whose headers are checked. */
    public void read(Target.OfKey target, HttpHeaders headers, int timeout, BiConsumer<ReadOutcome, Answer> then) {
        long started = System.nanoTime();
        gateway.get(target.key(), timeout, outcome -> {
            Answer answer = guarded(false, () -> answer(target, headers, outcome));
            observe(Telemetry.Operation.GET, endingOf(outcome), started);
            then.accept(outcome, answer);
        });
    }

    /**
     * Creates an answer and turns an exception into a 500. The caller is the kernel, where an exception ends the node;
     * one from here does not concern the data.
     */
    Answer guarded(boolean isWrite, Supplier<Answer> answer) {
        try {
            return answer.get();
        } catch (RuntimeException bug) {
            return failed(isWrite, bug);
        }
    }

    public Answer failed(boolean isWrite, RuntimeException bug) {
        log.error("a response cannot be created", bug);
        telemetry.count(Telemetry.Counter.ANSWER_FAILED);
        return Problem.ofBug(isWrite).answer();
    }

    private Answer answer(Target.OfKey target, HttpHeaders headers, ReadOutcome outcome) {
        return switch (outcome) {
            case ReadOutcome.Answer found -> representation(target, headers, found);
            case ReadOutcome.QuorumNotMet notMet -> quorumNotMet(notMet).answer();
            case ReadOutcome.Unavailable unavailable ->
                unavailable(unavailable.why(), 0, 0).answer();
        };
    }

    private Answer representation(Target.OfKey target, HttpHeaders headers, ReadOutcome.Answer found) {
        try {
            List<Version> values = found.state().values();
            telemetry.siblings(values.size());
            return Representation.of(target, found.state(), values, tokens, headers);
        } catch (Refused e) {
            return e.problem().answer();
        }
    }

    static Problem quorumNotMet(ReadOutcome.QuorumNotMet notMet) {
        return Problem.of(
                        504,
                        "quorum-not-met",
                        notMet.answers() + " of " + notMet.required() + " required replicas answered the read")
                .with("acks", notMet.answers())
                .with("required", notMet.required());
    }

    public void put(
            Target.OfKey target, HttpHeaders headers, byte[] body, int timeout, Requester client, Consumer<Answer> then)
            throws Refused {
        requireNoVersion(target);
        store(target, putOf(target.key(), headers, body), headers, timeout, client, then);
    }

    public void patch(
            Target.OfKey target, HttpHeaders headers, byte[] body, int timeout, Requester client, Consumer<Answer> then)
            throws Refused {
        requireNoVersion(target);
        store(target, patchOf(target.key(), headers, body), headers, timeout, client, then);
    }

    public void touch(
            Target.OfKey target, HttpHeaders headers, byte[] body, int timeout, Requester client, Consumer<Answer> then)
            throws Refused {
        requireNoVersion(target);
        if (body.length > 0) {
            throw Refused.badRequest("a POST to a key renews its TTL, and has no body: send a value by PUT");
        }
        store(target, touchOf(target.key(), headers), headers, timeout, client, then);
    }

    private void store(
            Target.OfKey target,
            ClientWrite write,
            HttpHeaders headers,
            int timeout,
            Requester client,
            Consumer<Answer> then)
            throws Refused {
        if (!RequestOptions.prefersRepresentation(headers)) {
            write(write, headers, false, timeout, client, then);
            return;
        }
        RequestOptions.requireAccept(headers); // refuses a bad header before the write
        long started = System.nanoTime();
        submit(write, headers, timeout, client, outcome -> {
            observe(labelOf(write), endingOf(outcome), started);
            if (outcome instanceof WriteOutcome.Written written) {
                represent(target, write, headers, remaining(timeout, started), written, then);
            } else {
                then.accept(guarded(true, () -> writeAnswers.of(write, headers, outcome)));
            }
        });
    }

    /** Checks the headers of a put, and returns the write that they ask for. */
    public ClientWrite putOf(Key key, HttpHeaders headers, byte[] body) throws Refused {
        requireNoEncoding(
                headers,
                "the store keeps no Content-Encoding with a value: send the value without one, or name the format in "
                        + "Content-Type");
        Checksums.verify(headers, body);
        return writeOf(key, headers, new Operation.Put(contentType(headers)), body, System.currentTimeMillis());
    }

    /** Checks the headers and the body of a patch, and returns the write that they ask for. */
    public ClientWrite patchOf(Key key, HttpHeaders headers, byte[] body) throws Refused {
        requireNoEncoding(headers, "the node does not decode a patch: send it without Content-Encoding");
        Checksums.verify(headers, body);
        long now = System.currentTimeMillis();
        Patches.Content content = Patches.content(headers, body, now);
        return writeOf(key, headers, content.operation(), content.bytes(), now);
    }

    /** Checks the headers of a touch, and returns the write that they ask for. */
    public ClientWrite touchOf(Key key, HttpHeaders headers) throws Refused {
        if (!RequestOptions.hasExpiry(headers)) {
            throw Refused.badRequest("Stator-Ttl or Stator-Expires is missing: a touch renews the TTL of a key");
        }
        if (headers.contains(Headers.CONTEXT)) {
            throw Refused.badRequest(
                    "Stator-Context is not for a touch, which replaces no version; If-Match makes it depend on a get");
        }
        return writeOf(key, headers, new Operation.Touch(), new byte[0], System.currentTimeMillis());
    }

    private ClientWrite writeOf(Key key, HttpHeaders headers, Operation operation, byte[] bytes, long now)
            throws Refused {
        Optional<CausalContext> context = RequestOptions.context(headers, tokens, key);
        Condition condition = Preconditions.ofWrite(headers);
        OptionalLong expires = RequestOptions.expires(headers, now);
        long ttl = expires.isPresent() ? 0 : RequestOptions.ttlMillis(headers);
        ClientWrite write = ClientWrite.of(key, operation, ttl, bytes, writeId(headers), context, condition);
        return expires.isPresent() ? write.expiringAt(expires.getAsLong(), now) : write;
    }

    /**
     * Answers a put with {@code Prefer: return=representation}: reads the key after the write. If the read returns no
     * value, the answer is that of a plain put, since the write has succeeded.
     */
    private void represent(
            Target.OfKey target,
            ClientWrite write,
            HttpHeaders request,
            int timeout,
            WriteOutcome.Written written,
            Consumer<Answer> then) {
        HttpHeaders asked = new DefaultHttpHeaders(); // without the conditions, which are for the put
        asked.set(HttpHeaderNames.ACCEPT, request.getAll(HttpHeaderNames.ACCEPT));
        gateway.get(
                target.key(),
                timeout,
                outcome -> then.accept(guarded(true, () -> {
                    Answer shown = answer(target, asked, outcome);
                    boolean isShown = shown.status() == 200 || shown.status() == 300;
                    return isShown
                            ? shown.header(Headers.WRITE, WriteAnswers.writeHeader(written))
                                    .header(Headers.PREFERENCE_APPLIED, "return=representation")
                            : writeAnswers.of(write, request, written);
                })));
    }

    public void delete(Target.OfKey target, HttpHeaders headers, int timeout, Requester client, Consumer<Answer> then)
            throws Refused {
        requireNoVersion(target);
        write(deleteOf(target.key(), headers), headers, RequestOptions.isRetry(headers), timeout, client, then);
    }

    /** Checks the headers of a delete, and returns the write that they ask for. */
    public ClientWrite deleteOf(Key key, HttpHeaders headers) throws Refused {
        Optional<CausalContext> context = RequestOptions.context(headers, tokens, key);
        Condition condition = Preconditions.ofWrite(headers);
        return ClientWrite.delete(key, writeId(headers), context, condition);
    }

    /** Runs a write whose headers are checked. */
    public void write(
            ClientWrite write,
            HttpHeaders headers,
            boolean isRetry,
            int timeout,
            Requester client,
            Consumer<Answer> then) {
        long started = System.nanoTime();
        Consumer<WriteOutcome> ended = outcome -> {
            observe(labelOf(write), endingOf(outcome), started);
            then.accept(guarded(true, () -> writeAnswers.of(write, headers, outcome)));
        };
        submit(write, headers, timeout, client, outcome -> {
            if (isRetry && outcome instanceof WriteOutcome.NothingToDelete) { // PROTOCOL rule 19
                gateway.write(write.leavingTombstone(), remaining(timeout, started), client, ended);
            } else {
                ended.accept(outcome);
            }
        });
    }

    private void submit(
            ClientWrite write, HttpHeaders headers, int timeout, Requester client, Consumer<WriteOutcome> then) {
        Patches.tooLarge(write, headers, maxValueBytes)
                .ifPresentOrElse(then, () -> gateway.write(write, timeout, client, then));
    }

    private static int remaining(int timeoutMillis, long startedNanos) {
        return (int) Math.max(1, timeoutMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos));
    }

    private static void requireNoVersion(Target.OfKey target) throws Refused {
        if (target.version().isPresent()) {
            throw Refused.badRequest(
                    "the parameter version is only for reads; a write names the versions that it replaces in "
                            + "Stator-Context");
        }
    }

    public static void requireNoEncoding(HttpHeaders headers, String refusal) throws Refused {
        String coding = RequestOptions.only(headers, HttpHeaderNames.CONTENT_ENCODING);
        if (coding != null && !HttpHeaderValues.IDENTITY.contentEqualsIgnoreCase(coding.strip())) {
            throw new Refused(Problem.of(415, "content-encoding", refusal));
        }
    }

    /** The content type of a put. It leaves room for the lifetime of a version that is to expire. */
    private static String contentType(HttpHeaders headers) throws Refused {
        String given = RequestOptions.only(headers, HttpHeaderNames.CONTENT_TYPE);
        String stored = given == null ? "" : ImportMarks.storedType(given.strip(), headers.get(Headers.WRITE_ID, ""));
        String type = stored.isBlank() ? Headers.OCTET_STREAM.toString() : stored;
        boolean staysForEver = !RequestOptions.hasExpiry(headers);
        int lengthMax = CONTENT_TYPE_MAX - (staysForEver ? 0 : StoredType.TTL_LENGTH_MAX);
        if (type.length() > lengthMax || !type.chars().allMatch(c -> c >= 0x20 && c < 0x7f)) {
            throw Refused.badRequest("Content-Type must have at most " + lengthMax + " printable ASCII characters"
                    + (staysForEver ? "" : " with Stator-Ttl or Stator-Expires"));
        }
        if (type.toLowerCase(Locale.ROOT).contains(StoredType.TTL_NAME)) {
            throw Refused.badRequest("Content-Type must not contain '" + StoredType.TTL_NAME
                    + "': a value expires by the header Stator-Ttl");
        }
        if (StoredType.isOfObjects(type)) {
            throw Refused.badRequest("Content-Type '" + type + "' is reserved for the fields that patches write");
        }
        return type;
    }

    private static String writeId(HttpHeaders headers) throws Refused {
        Optional<String> given = RequestOptions.writeId(headers);
        if (given.isPresent()) {
            return given.get();
        }
        ThreadLocalRandom random = ThreadLocalRandom.current();
        HexFormat hex = HexFormat.of();
        return "~" + hex.toHexDigits(random.nextLong()) + hex.toHexDigits(random.nextLong());
    }

    static Problem unavailable(WriteOutcome.Why why, int available, int required) {
        String counts = available + " of " + required;
        return switch (why) {
            case TOO_FEW_STORES ->
                Problem.of(503, "too-few-stores", counts + " required replicas are reachable")
                        .with("acks", 0)
                        .with("required", required)
                        .retryAfterSeconds(1);
            case CONDITION_UNCHECKED ->
                Problem.of(
                                503,
                                "condition-unchecked",
                                counts + " required replicas answered in time to check the condition")
                        .retryAfterSeconds(1);
            case OVERLOADED -> Problem.overloaded("the node is shedding load: too many requests are in flight");
            case LATE -> late();
            case DISK_FULL -> Problem.of(507, "disk-full", counts + " required replicas have enough free disk space");
            case NO_COORDINATOR ->
                Problem.of(503, "no-coordinator", "no owner of the key could coordinate the write")
                        .retryAfterSeconds(1);
            case NOT_READY ->
                Problem.of(503, "not-ready", "the node is starting, stopping or quarantined: try another node")
                        .retryAfterSeconds(1);
            case OLDER_RELEASE ->
                Problem.of(
                                503,
                                "older-release",
                                "some nodes of this store or of a linked one run an older release, which does not"
                                        + " support this request: retry when all nodes are upgraded")
                        .retryAfterSeconds(10);
        };
    }

    public static Problem late() {
        return late("the timeout or the deadline expired before the node could start the request");
    }

    static Problem late(String detail) {
        return Problem.of(503, "late", detail).retryAfterSeconds(1);
    }

    private void observe(Telemetry.Operation operation, Telemetry.Ending ending, long started) {
        telemetry.request(operation, ending, System.nanoTime() - started);
    }

    private static Telemetry.Operation labelOf(ClientWrite write) {
        if (write.operation() instanceof Operation.Touch) {
            return Telemetry.Operation.TOUCH;
        }
        return write.isDelete() ? Telemetry.Operation.DELETE : Telemetry.Operation.PUT;
    }

    private static Telemetry.Ending endingOf(ReadOutcome outcome) {
        if (outcome instanceof ReadOutcome.Answer answer) {
            return answer.state().hasValues() ? Telemetry.Ending.OK : Telemetry.Ending.NOT_FOUND;
        }
        return outcome instanceof ReadOutcome.QuorumNotMet ? Telemetry.Ending.QUORUM_NOT_MET : Telemetry.Ending.SHED;
    }

    private static Telemetry.Ending endingOf(WriteOutcome outcome) {
        return switch (outcome) {
            case WriteOutcome.Written _, WriteOutcome.NothingToDelete _ -> Telemetry.Ending.OK;
            case WriteOutcome.NothingToRenew _ -> Telemetry.Ending.NOT_FOUND;
            case WriteOutcome.ConditionFailed _ -> Telemetry.Ending.CONDITION_FAILED;
            case WriteOutcome.TooManySiblings _ -> Telemetry.Ending.TOO_MANY_SIBLINGS;
            case WriteOutcome.Indeterminate _ -> Telemetry.Ending.INDETERMINATE;
            case WriteOutcome.ContextOutdated _,
                    WriteOutcome.PlainValue _,
                    WriteOutcome.NoPatches _,
                    WriteOutcome.ObjectTooLarge _ -> Telemetry.Ending.CLIENT_ERROR;
            case WriteOutcome.Rejected rejected ->
                rejected.why() == WriteOutcome.Why.OVERLOADED ? Telemetry.Ending.SHED : Telemetry.Ending.REJECTED;
        };
    }
}
