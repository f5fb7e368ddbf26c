package dev.stator.operator.api;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes {@code docs/reference/KEYVALUESTORE.md} from the schema of the CRD. The spec, each object directly in it, and
 * the status have a section. Deeper fields of the spec are rows with their path.
 */
final class ReferencePage {
    private static final String HEAD = """
            # KeyValueStore reference

            This page lists the fields of the resource `KeyValueStore` (`stator.dev/v1alpha1`, short name `kvs`).
            The [CRD](../../crds/keyvaluestores.stator.dev.yaml) has further rules, which a refusal names.
            `kubectl explain kvs.status.members` and the like describe the fields within those of the status.

            <!-- Generated from dev.stator.operator.api by: %s -->
            """.formatted(GeneratedCrd.REWRITE);

    private final StringBuilder text = new StringBuilder(HEAD);

    /** The path of the first field with each description. */
    private final Map<String, String> described = new HashMap<>();

    private ReferencePage() {}

    static String of(Schema resource) {
        ReferencePage page = new ReferencePage();
        page.addRules(resource.rules());
        fields("", resource).stream().filter(ReferenceField::hasSection).forEach(page::addSection);
        return page.text.toString();
    }

    /** Adds the section of an object, followed by the sections of the objects in it. */
    private void addSection(ReferenceField object) {
        text.append("\n## `" + object.path() + "`\n").append(wrapped(escaped(object.description()), ""));
        text.append("\n| Field | Type | Description |\n|---|---|---|\n");
        addRows(object, object.path() + ".");
        fields(object).stream().filter(ReferenceField::hasSection).forEach(this::addSection);
    }

    /** Adds a row for each field below an object. */
    private void addRows(ReferenceField object, String section) {
        for (ReferenceField field : fields(object)) {
            if (!field.hasSection()) {
                String name = field.path().substring(section.length());
                text.append("| `" + name + "` | " + field.type() + " | " + description(field) + " |\n");
                if (field.isExpanded()) {
                    addRows(field, section);
                }
            }
        }
    }

    /** Refers to an earlier field in place of repeating its description. */
    private String description(ReferenceField field) {
        String first = described.computeIfAbsent(field.description(), description -> field.path());
        return first.equals(field.path()) || !first.endsWith("." + field.name())
                ? escaped(field.description())
                : "See `" + first + "`.";
    }

    /** The rules of the resource itself concern its name, which has no row. */
    private void addRules(List<Schema.Rule> rules) {
        List<String> items = rules.stream()
                .map(Schema.Rule::message)
                .map(message -> wrapped("- " + escaped(message) + ".", "  "))
                .toList();
        if (!items.isEmpty()) {
            text.append('\n').append(String.join("", items));
        }
    }

    private static List<ReferenceField> fields(ReferenceField object) {
        return fields(object.path() + ".", object.element());
    }

    /** Returns the fields of an object, the required ones first. */
    private static List<ReferenceField> fields(String prefix, Schema object) {
        return object.fields().stream()
                .filter(name -> !(prefix + name).equals("metadata"))
                .map(name -> new ReferenceField(prefix, name, object))
                .sorted(Comparator.comparing(field -> !field.isRequired()))
                .toList();
    }

    private static String escaped(String text) {
        return text.replaceAll("[\\\\|<*]", "\\\\$0");
    }

    /** Breaks a paragraph into lines of at most 120 columns, and indents all lines but the first. */
    private static String wrapped(String text, String indent) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (rest.length() > 120 && rest.lastIndexOf(' ', 120) > indent.length()) {
            int end = rest.lastIndexOf(' ', 120);
            lines.add(rest.substring(0, end));
            rest = indent + rest.substring(end + 1);
        }
        lines.add(rest);
        return String.join("\n", lines) + "\n";
    }
}
