package dev.stator.operator.plan.model;

/** A Kubernetes event of a store. {@code type} is {@code Normal} or {@code Warning}. */
public record StoreEvent(String type, String reason, String message) {
    public static StoreEvent normal(String reason, String message) {
        return new StoreEvent("Normal", reason, message);
    }

    public static StoreEvent warning(String reason, String message) {
        return new StoreEvent("Warning", reason, message);
    }
}
