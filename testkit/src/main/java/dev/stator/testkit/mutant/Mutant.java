package dev.stator.testkit.mutant;

import java.util.ArrayList;
import java.util.List;

/**
 * A mistake in the source code, as replacements of text. {@link #breaking} begins one.
 *
 * @param name what is wrong, in a few words
 * @param rule the sentence that the mistake violates
 * @param seed a seed that finds it, or 0
 * @param swarms a pattern for the swarms that find it most often; empty if all are alike
 */
public record Mutant(String name, String rule, long seed, String swarms, List<Edit> edits) {
    /**
     * @param file the path below the package of the module, without ".java"
     * @param before must occur exactly once
     */
    public record Edit(String file, String before, String after) {}

    public Mutant {
        edits = List.copyOf(edits);
    }

    public static Mutant breaking(String rule, String name) {
        return new Mutant(name, rule, 0, "", List.of());
    }

    public Mutant foundBy(long killer) {
        return new Mutant(name, rule, killer, swarms, edits);
    }

    public Mutant among(String pattern) {
        return new Mutant(name, rule, seed, pattern, edits);
    }

    public Mutant in(String file, String before, String after) {
        List<Edit> more = new ArrayList<>(edits);
        more.add(new Edit(file, before, after));
        return new Mutant(name, rule, seed, swarms, more);
    }

    @Override
    public String toString() {
        return name;
    }
}
