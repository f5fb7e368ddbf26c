package dev.stator.cli.text;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Passes each warning about a file on once, however many of its keys cause it. */
public final class Warnings {
    private static final int FIELDS_MAX = 20;

    private final Consumer<String> show;
    private final Set<String> shown = new HashSet<>();
    private final Set<String> fields = new HashSet<>();

    public Warnings(Consumer<String> show) {
        this.show = show;
    }

    public boolean isEmpty() {
        return shown.isEmpty();
    }

    public void add(String warning) {
        if (shown.add(warning)) {
            show.accept(warning);
        }
    }

    public void ignoredField(String name) {
        if (fields.size() < FIELDS_MAX && fields.add(name)) {
            add("the field " + PrintableText.quoted(name) + " is ignored");
        } else if (!fields.contains(name)) {
            add("more than " + FIELDS_MAX + " fields are ignored");
        }
    }
}
