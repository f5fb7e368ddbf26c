package dev.stator.operator.plan.status;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.api.NodeSlot;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Members;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.ring.RingDecision;
import dev.stator.operator.plan.ring.RingProgress;
import dev.stator.ring.RingState;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A change of the ring in words for people. The ring knows neither the kind of a change nor how much there was to move
 * when it began, so both continue from the last status.
 *
 * @param type as in {@code status.operation}: Scale, Rebalance or ReplaceDisk
 * @param phase what the change does or waits for now, as a word
 * @param node the node that the change is about, if it is one
 * @param moved the number of replicas that have arrived with the rate and the time left, or what has to happen first
 * @param hold what the change waits for
 */
record RingOperation(String type, Reason phase, @Nullable String node, String moved, Optional<Hold> hold) {

    private static final String SCALE = "Scale";
    private static final String REBALANCE = "Rebalance";
    private static final String REPLACE_DISK = "ReplaceDisk";

    /** The reasons of conditions while such a change goes on, by its type. */
    private static final Map<String, Reason> REASONS =
            Map.of(SCALE, Reason.Scaling, REBALANCE, Reason.Rebalancing, REPLACE_DISK, Reason.ReplacingDisk);

    private static final Pattern MOVED = Pattern.compile("[0-9]+ of ([0-9]+) replicas moved");

    static Optional<RingOperation> of(KeyValueStore store, Observed seen, RingDecision decision) {
        Optional<RingProgress> progress = decision.changing();
        if (progress.isEmpty() || seen.ring().isEmpty()) {
            return Optional.empty();
        }
        Optional<KeyValueStoreStatus.Operation> before = Optional.ofNullable(store.getStatus())
                .map(KeyValueStoreStatus::operation)
                .filter(told -> told.type() != null && REASONS.containsKey(told.type()));
        List<String> lost = Members.lostDisks(seen, seen.ring().get());
        int left = progress.get().replicas().left();
        int all = Math.max(left, before.map(RingOperation::all).orElse(0));
        Optional<Hold> hold = progress.get().hold();
        boolean isWaiting =
                progress.get().isUnapproved() && progress.get().replicas().moving() == 0;
        return Optional.of(new RingOperation(
                type(store, seen.ring().get(), lost, before),
                hold.map(Hold::reason).orElse(Reason.Moving),
                lost.size() == 1 ? lost.get(0) : null,
                all == 0 || isWaiting
                        ? hold.map(Hold::message).orElse("the ring changes")
                        : (all - left) + " of " + all + " replicas moved"
                                + seen.transferRate().describe(left),
                hold));
    }

    private static int all(KeyValueStoreStatus.Operation before) {
        Matcher moved = MOVED.matcher(String.valueOf(before.progress()));
        return moved.lookingAt() ? Integer.parseInt(moved.group(1)) : 0;
    }

    private static String type(
            KeyValueStore store, RingState ring, List<String> lost, Optional<KeyValueStoreStatus.Operation> before) {
        Set<String> wanted = store.nodes().stream().map(NodeSlot::name).collect(Collectors.toSet());
        if (!lost.isEmpty()) {
            return REPLACE_DISK;
        }
        return Members.names(ring).equals(wanted)
                ? before.map(KeyValueStoreStatus.Operation::type).orElse(REBALANCE)
                : SCALE;
    }

    /** Whether the change has not begun, since a person has to approve it. */
    boolean isUnapproved() {
        return phase == Reason.ApprovalNeeded;
    }

    /** Returns the reason of conditions. */
    Reason reason() {
        return isUnapproved() ? phase : Objects.requireNonNull(REASONS.get(type));
    }

    String message() {
        return hold.filter(why -> !why.message().equals(moved))
                .map(why -> moved + "; " + why.message())
                .orElse(moved);
    }

    /** Whether a condition has this reason because of a change of the ring that makes progress. */
    static boolean isReasonOf(Condition condition) {
        return Reason.isAnyOf(Set.copyOf(REASONS.values()), condition);
    }
}
