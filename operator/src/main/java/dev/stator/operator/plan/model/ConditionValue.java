package dev.stator.operator.plan.model;

import dev.stator.operator.api.KeyValueStore;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** What a condition says. {@code status} is True, False or Unknown; the others are as in a {@link Hold}. */
public record ConditionValue(String status, Reason reason, String message) {
    public static ConditionValue yes(Reason reason, String message) {
        return new ConditionValue("True", reason, message);
    }

    public static ConditionValue yes(Hold why) {
        return yes(why.reason(), why.message());
    }

    public static ConditionValue no(Reason reason, String message) {
        return new ConditionValue("False", reason, message);
    }

    public static ConditionValue no(Hold why) {
        return no(why.reason(), why.message());
    }

    public static ConditionValue unknown(Reason reason, String message) {
        return new ConditionValue("Unknown", reason, message);
    }

    public static ConditionValue unknown(Hold why) {
        return unknown(why.reason(), why.message());
    }

    public static Optional<Condition> find(List<Condition> conditions, ConditionType type) {
        return find(conditions, type.name());
    }

    public static Optional<Condition> find(List<Condition> conditions, String type) {
        return conditions.stream()
                .filter(condition -> condition.getType().equals(type))
                .findFirst();
    }

    /** Returns this as a condition of the store. It keeps its time while its status stays. */
    public Condition as(ConditionType type, KeyValueStore store, Instant now) {
        String since = Optional.ofNullable(store.getStatus())
                .flatMap(old -> find(old.conditions(), type))
                .filter(old -> old.getStatus().equals(status))
                .map(Condition::getLastTransitionTime)
                .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString());
        return new Condition(since, message, store.getMetadata().getGeneration(), reason.name(), status, type.name());
    }
}
