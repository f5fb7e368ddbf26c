package dev.stator.client;

import java.util.Optional;

/** The result of a put, patch or delete. Only {@link Unknown} leaves open whether the write was applied. */
public sealed interface WriteResult {

    /**
     * The write is acknowledged: enough nodes hold it.
     *
     * @param context covers what the write replaced and the write itself; absent when a delete had nothing to do
     * @param siblings how many versions there are now
     * @param copies the number of nodes that held the write when it was acknowledged, as the node reports it: {@code
     *     owners=2; hinted=0; required=2}
     * @param attempts how often nodes may have carried out the write. If more than once, a node that failed after an
     *     earlier attempt may bring that copy back, as a sibling of a later write
     */
    record Written(Optional<Context> context, String etag, int siblings, String copies, int attempts)
            implements WriteResult {}

    /** The condition of the write was false, and the write was not applied. */
    record ConditionFalse(String reason) implements WriteResult {}

    /**
     * The request is invalid: too large, with a foreign context, or with too many siblings. Or the key or the store
     * takes no patch (405, 409), or a gateway does not allow the request (401, 403). It was not applied, and a retry
     * fails too.
     */
    record Refused(int status, String reason) implements WriteResult {}

    /** No node applied the write. {@code status} is the HTTP status, or 0 without an answer. */
    record NotApplied(int status, String reason) implements WriteResult {}

    /** The write may have been applied or not. It may be sent again under its write id. */
    record Unknown(int status, String reason) implements WriteResult {}
}
