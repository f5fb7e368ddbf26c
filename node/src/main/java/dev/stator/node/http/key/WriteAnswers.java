package dev.stator.node.http.key;

import dev.stator.node.http.message.Answer;
import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Problem;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.CausalContext;
import dev.stator.node.version.ContextToken;
import dev.stator.node.version.FieldChange;
import dev.stator.node.version.Sibling;
import dev.stator.ring.Key;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.OptionalLong;

/** Turns the outcome of a write into its answer (docs/reference/API.md). */
final class WriteAnswers {
    private final ContextToken tokens;

    WriteAnswers(ContextToken tokens) {
        this.tokens = tokens;
    }

    Answer of(ClientWrite write, HttpHeaders request, WriteOutcome outcome) {
        Key key = write.key();
        return switch (outcome) {
            case WriteOutcome.Written written -> {
                Answer answer = new Answer(204)
                        .header(Headers.CONTEXT, tokens.encode(key, written.context()))
                        .header(Headers.SIBLINGS, Integer.toString(written.siblings()))
                        .header(Headers.WRITE, writeHeader(written));
                expiry(write, written)
                        .ifPresent(moment -> answer.header(Headers.EXPIRES, Representation.expires(moment)));
                yield write.isDelete()
                        ? answer
                        : answer.header(
                                HttpHeaderNames.ETAG, '"' + written.identity().toString() + '"');
            }
            case WriteOutcome.NothingToDelete _ ->
                new Answer(204)
                        .header(Headers.CONTEXT, tokens.encode(key, CausalContext.EMPTY))
                        .header(Headers.SIBLINGS, "0");
            case WriteOutcome.NothingToRenew _ ->
                notApplied(404, "not-found", "the key has no value to renew")
                        .answer()
                        .header(Headers.CONTEXT, tokens.encode(key, CausalContext.EMPTY));
            case WriteOutcome.ConditionFailed _ ->
                Preconditions.failed(request).ofWrite().answer();
            case WriteOutcome.TooManySiblings tooMany ->
                notApplied(
                                428,
                                "too-many-siblings",
                                "the key has " + tooMany.siblings() + " concurrent versions of " + tooMany.bytes()
                                        + " bytes together, and this write would add to them: get the key, merge, and"
                                        + " write with the Stator-Context of the get")
                        .with("siblings", tooMany.siblings())
                        .answer();
            case WriteOutcome.ContextOutdated _ ->
                notApplied(
                                428,
                                "context-outdated",
                                "the key has too many versions for a context to name them all, and some of the older"
                                        + " ones have changed since the get: get the key again, and write with the new"
                                        + " Stator-Context")
                        .answer();
            case WriteOutcome.Rejected rejected ->
                KeyResource.unavailable(rejected.why(), rejected.available(), rejected.required())
                        .with("outcome", Problem.NOT_APPLIED)
                        .answer();
            case WriteOutcome.Indeterminate unknown ->
                Problem.of(
                                504,
                                "write-unknown",
                                unknown.acks() + " of " + unknown.required()
                                        + " required replicas acknowledged the write in time; it may or may not be"
                                        + " applied: retry with the same Stator-Write-Id")
                        .with("outcome", Problem.UNKNOWN)
                        .with("acks", unknown.acks())
                        .with("required", unknown.required())
                        .answer();
            default ->
                Patches.refusal(outcome)
                        .orElseThrow(() -> new IllegalStateException("no such outcome: " + outcome))
                        .ofWrite()
                        .answer();
        };
    }

    /**
     * When the key expires after a renewal, and otherwise what the write has set. The version of a write that is sent
     * again is that of its first attempt.
     */
    private static OptionalLong expiry(ClientWrite write, WriteOutcome.Written written) {
        if (write.operation().renews()) {
            return written.renewedUntil() == Sibling.NEVER
                    ? OptionalLong.empty()
                    : OptionalLong.of(written.renewedUntil());
        }
        return written.context().writes().stream()
                .filter(known -> write.ttlMillis() != 0 && known.identity().equals(write.identity()))
                .findFirst()
                .map(known -> FieldChange.expiryOf(write.sibling(known.time())))
                .orElse(OptionalLong.empty());
    }

    static String writeHeader(WriteOutcome.Written written) {
        return "owners=" + written.owners() + "; hinted=" + written.hinted() + "; required=" + written.required();
    }

    private static Problem notApplied(int status, String type, String detail) {
        return Problem.of(status, type, detail).with("outcome", Problem.NOT_APPLIED);
    }
}
