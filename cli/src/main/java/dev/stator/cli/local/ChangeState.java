package dev.stator.cli.local;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.ring.change.Progress;
import dev.stator.ring.change.TransferRate;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a local cluster towards its manifest.
 *
 * @param message a sentence that says what happens or what delays the change
 * @param replicas all replicas of the store; one replica is one partition at one of its owners
 * @param moving replicas that are being copied now
 * @param left replicas that are not copied yet, the moving ones included
 * @param rate at which replicas are copied; null if the driver has not asked the nodes
 */
public record ChangeState(
        Phase phase,
        String message,
        int replicas,
        int moving,
        int left,
        @Nullable TransferRate rate) {
    public ChangeState(Phase phase, String message, int replicas, int moving, int left) {
        this(phase, message, replicas, moving, left, null);
    }

    /** The phases of a change. */
    public enum Phase {
        DONE,
        CHANGING,
        /** An obstacle may need a person. */
        BLOCKED
    }

    static ChangeState done(Progress progress) {
        return new ChangeState(Phase.DONE, "the ring matches the manifest", progress.replicas(), 0, 0);
    }

    static ChangeState changing(Progress progress, String message) {
        return new ChangeState(Phase.CHANGING, message, progress.replicas(), progress.moving(), progress.left());
    }

    static ChangeState waiting(Progress progress, String message, boolean needsPerson) {
        return new ChangeState(
                needsPerson ? Phase.BLOCKED : Phase.CHANGING,
                message,
                progress.replicas(),
                progress.moving(),
                progress.left());
    }

    ChangeState at(TransferRate measured) {
        return new ChangeState(phase, message, replicas, moving, left, measured);
    }

    /** Returns the rate and the time left as words to append to a progress; none while nothing is copied. */
    public String describeRate() {
        return rate == null ? "" : rate.describe(left);
    }

    String toJson() {
        try {
            return new ObjectMapper().writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("numbers and words can be written", e);
        }
    }

    static ChangeState parse(String json) throws Failure {
        try {
            return new ObjectMapper().readValue(json, ChangeState.class);
        } catch (JsonProcessingException e) {
            throw new Failure(
                    "the supervisor has another version than this command: restart the cluster with 'stator down' and"
                            + " 'stator up'",
                    e);
        }
    }
}
