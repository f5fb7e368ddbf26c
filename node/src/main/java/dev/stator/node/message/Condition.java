package dev.stator.node.message;

import java.util.List;

/**
 * The condition of a write: {@code If-Match} or {@code If-None-Match} (docs/reference/API.md). A tombstone counts as
 * absent.
 */
public record Condition(Test test, List<String> entityTags) {
    public enum Test {
        NONE,
        /** The key shows a value with one of these ETags, or any value if the list is empty ({@code If-Match: *}). */
        MATCH,
        /**
         * The key shows no value with one of these ETags, or no value at all if the list is empty ({@code
         * If-None-Match: *}).
         */
        NONE_MATCH
    }

    /** A forwarded write carries no more tags, and no more characters in one. */
    public static final int TAGS_MAX = 4096;

    public static final int TAG_CHARACTERS_MAX = 4096;

    public static final Condition NONE = new Condition(Test.NONE, List.of());

    public Condition {
        entityTags = List.copyOf(entityTags);
    }

    public boolean isNone() {
        return test == Test.NONE;
    }
}
