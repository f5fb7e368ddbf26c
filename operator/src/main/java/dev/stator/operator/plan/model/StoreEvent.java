package dev.stator.operator.plan.model;

import io.fabric8.kubernetes.api.model.Condition;

/** A Kubernetes event of a store. {@code type} is {@code Normal} or {@code Warning}. */
public record StoreEvent(String type, String reason, String message) {
    private static final String NORMAL = "Normal";
    private static final String WARNING = "Warning";

    public static StoreEvent normal(EventReason reason, String message) {
        return new StoreEvent(NORMAL, reason.name(), message);
    }

    public static StoreEvent normal(Reason reason, String message) {
        return new StoreEvent(NORMAL, reason.name(), message);
    }

    public static StoreEvent normal(Condition condition) {
        return new StoreEvent(NORMAL, condition.getReason(), condition.getMessage());
    }

    public static StoreEvent warning(EventReason reason, String message) {
        return new StoreEvent(WARNING, reason.name(), message);
    }

    public static StoreEvent warning(Reason reason, String message) {
        return new StoreEvent(WARNING, reason.name(), message);
    }

    public static StoreEvent warning(Condition condition) {
        return new StoreEvent(WARNING, condition.getReason(), condition.getMessage());
    }
}
