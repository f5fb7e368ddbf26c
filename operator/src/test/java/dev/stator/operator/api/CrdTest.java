package dev.stator.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.GeneratedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CrdTest {
    private static final Path COMMITTED = Path.of("../crds/keyvaluestores.stator.dev.yaml");
    private static final Path IN_CHART = Path.of("../charts/stator/templates/keyvaluestores.stator.dev.yaml");
    private static final Path REFERENCE = Path.of("../docs/reference/KEYVALUESTORE.md");

    @Test
    void committedDefinitionEqualsTheGeneratedOne() throws IOException {
        String generated = GeneratedCrd.text();

        GeneratedFile.assertCurrent(COMMITTED, generated, GeneratedCrd.REWRITE);
    }

    /**
     * The chart's copy differs only in a condition and an annotation. They keep Helm from deleting the definition, and
     * all stores with it.
     */
    @Test
    void chartHasTheSameDefinition() throws IOException {
        String annotated = GeneratedCrd.text()
                .replaceFirst("\nmetadata:\n", "\nmetadata:\n  annotations:\n    helm.sh/resource-policy: keep\n");
        String labels = "  {{- with .Values.commonLabels }}\n  labels: {{ toJson . }}\n  {{- end }}\n";
        String template = "{{- if .Values.crds.install }}\n" + annotated.replaceFirst("\nmetadata:\n", "$0" + labels)
                + "{{- end }}\n";

        assertThat(annotated).doesNotContain("{{");
        GeneratedFile.assertCurrent(IN_CHART, template, GeneratedCrd.REWRITE);
    }

    @Test
    void referencePageEqualsTheGeneratedOne() throws IOException {
        String generated = ReferencePage.of(GeneratedCrd.schema());

        GeneratedFile.assertCurrent(REFERENCE, generated, GeneratedCrd.REWRITE);
    }

    /** The reference page and {@code kubectl explain} show these descriptions. */
    @Test
    void everyFieldHasADescription() throws IOException {
        List<String> silent = new ArrayList<>();

        everyField("", GeneratedCrd.schema(), (path, schema) -> {
            if (!path.startsWith("metadata")
                    && !schema.json().path("description").asText().endsWith(".")) {
                silent.add(path);
            }
        });

        assertThat(silent)
                .as("fields without a description that ends with a full stop")
                .isEmpty();
    }

    /** Without a predicate, a local cluster would accept a manifest that Kubernetes refuses. */
    @Test
    void everyRuleHasAPredicate() {
        List<String> rules = new ArrayList<>();

        everyField(
                "",
                Schema.ofKeyValueStore(),
                (path, schema) -> schema.rules().forEach(rule -> {
                    Rules.of(rule.cel());
                    rules.add(rule.cel());
                }));

        assertThat(rules)
                .contains(Rules.NAME, Rules.ENOUGH_NODES, Rules.SIZE_GROWS)
                .hasSize(33);
    }

    /**
     * Java clients that cannot read one resource fail to read all resources. So the API server must refuse such values.
     */
    @Test
    void everyWholeNumberFitsItsJavaType() {
        List<String> unbounded = new ArrayList<>();

        everyField("", Schema.ofKeyValueStore(), (path, schema) -> {
            boolean bounded = schema.limit("minimum").isPresent()
                    && schema.limit("maximum")
                            .filter(max -> max <= Integer.MAX_VALUE)
                            .isPresent();
            if (path.startsWith("spec") && schema.type().equals("integer") && !bounded) {
                unbounded.add(path);
            }
        });

        assertThat(unbounded).hasSize(3).allMatch(path -> path.endsWith(".tolerationSeconds")); // a long
    }

    private interface Visitor {
        void visit(String path, Schema schema);
    }

    private static void everyField(String path, Schema schema, Visitor visitor) {
        if (!path.isEmpty() || !schema.rules().isEmpty()) {
            visitor.visit(path, schema);
        }
        Schema inner = schema.type().equals("array") ? schema.items() : schema;
        for (String name : inner.fields()) {
            String field = path.isEmpty() ? name : path + "." + name;
            everyField(field, inner.field(name).orElseThrow(), visitor);
        }
    }
}
