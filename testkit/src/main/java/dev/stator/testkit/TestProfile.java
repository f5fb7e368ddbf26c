package dev.stator.testkit;

/** Tells a test whether it runs in the quick {@code ./mvnw verify}, or in full as with {@code -Pfaults}. */
public final class TestProfile {
    private TestProfile() {}

    /** Returns the number of seeds, keys or rounds that the current profile pays for. */
    public static int size(int quick, int full) {
        return Boolean.getBoolean("test.quick") ? quick : full;
    }
}
