package dev.stator.node.http.key;

import dev.stator.node.http.message.Headers;
import dev.stator.node.http.message.Problem;
import dev.stator.node.http.message.Refused;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Operation;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.FieldChange;
import dev.stator.node.version.ImportMarks;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Optional;

/** What sets a patch apart from a put in HTTP: its two formats, and its refusals (docs/reference/API.md). */
final class Patches {
    /** The operation and the bytes of the write that a patch becomes. */
    record Content(Operation operation, byte[] bytes) {}

    private Patches() {}

    static Content content(HttpHeaders headers, byte[] body, long now) throws Refused {
        String type = Headers.mediaType(RequestOptions.only(headers, HttpHeaderNames.CONTENT_TYPE));
        boolean isScopeObject = RequestOptions.isScopeObject(headers);
        if (type.equals(Headers.WHOLE_OBJECT)) { // it sets all fields, whatever the scope
            return new Content(
                    new Operation.WholeObject(), PatchBody.ofWholeObject(body, now + RequestOptions.TTL_MAX_MILLIS));
        }
        if (!type.equals(Headers.MERGE_PATCH) && !Headers.JSON.contentEquals(type)) {
            String detail = "Content-Type of a patch must be " + Headers.MERGE_PATCH
                    + (type.isEmpty() ? "" : ", not '" + type + "'");
            throw new Refused(
                    Problem.of(415, "unsupported-media-type", detail).withHeader("accept-patch", Headers.MERGE_PATCH));
        }
        if (headers.contains(Headers.CONTEXT)) {
            throw Refused.badRequest("Stator-Context is not for a patch, which replaces the current values of the"
                    + " fields that it names; If-Match makes it depend on a get");
        }
        byte[] patch = PatchBody.ofMergePatch(body);
        boolean isOnlyTtl = patch.length == "{}".length()
                && RequestOptions.hasExpiry(headers)
                && !headers.contains(Headers.TTL_SCOPE);
        return new Content(new Operation.MergePatch(isScopeObject || isOnlyTtl), patch);
    }

    /** Refuses a whole object that is larger than a value may be, unless an import writes it. */
    static Optional<WriteOutcome> tooLarge(ClientWrite write, HttpHeaders headers, int maxValueBytes) {
        if (write.bytes().length <= maxValueBytes
                || !(write.operation() instanceof Operation.WholeObject)
                || ImportMarks.isWriteId(headers.get(Headers.WRITE_ID, ""))) {
            return Optional.empty();
        }
        FieldChange.Size size = FieldChange.Size.ofWholeObject(write.bytes());
        return size.bytes() > maxValueBytes
                ? Optional.of(new WriteOutcome.ObjectTooLarge(size.fields(), size.bytes(), maxValueBytes))
                : Optional.empty();
    }

    /** Empty for an outcome that other writes have too. */
    static Optional<Problem> refusal(WriteOutcome outcome) {
        return switch (outcome) {
            case WriteOutcome.PlainValue _ ->
                Optional.of(Problem.of(
                        409,
                        "plain-value",
                        "the key has a value that a put wrote, which has no fields: get the value, and turn it into"
                                + " fields by a PATCH of the type " + Headers.WHOLE_OBJECT
                                + " with its context; or patch another key"));
            case WriteOutcome.NoPatches _ ->
                Optional.of(Problem.of(
                        409,
                        "last-write-wins",
                        "a store with conflictResolution: LastWriteWins keeps one version of a key and takes no"
                                + " patches: put the whole value"));
            case WriteOutcome.ObjectTooLarge large -> {
                String excess = large.bytes() > large.bytesMax()
                        ? large.bytesMax() + " bytes, and this patch would give it " + large.bytes()
                        : FieldChange.FIELDS_MAX + " fields, and this patch would give it " + large.fields();
                yield Optional.of(Problem.of(
                        413,
                        "object-too-large",
                        "an object may have at most " + excess + ": remove fields, or divide them among several keys"));
            }
            default -> Optional.empty();
        };
    }
}
