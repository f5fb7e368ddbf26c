package dev.stator.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** {@link CrdTest} checks that the committed page is current. */
class ReferencePageTest {
    @Test
    void rowHasTheTypeTheDefaultAndTheConstraintsThatItsDescriptionLacks() throws Exception {
        String page = pageOfSpec("""
                required: [size]
                properties:
                  mode: {type: string, enum: [A, B], default: A, description: Selects.}
                  rate: {type: integer, minimum: 1, maximum: 9, description: Is 1 to 9.}
                  size: {type: integer, minimum: 1, maximum: 7, description: Counts.}
                x-kubernetes-validations:
                - {rule: self.size == oldSelf.size, message: spec.size is immutable}
                """);

        assertThat(page).endsWith("""
                | Field | Type | Description |
                |---|---|---|
                | `size` | integer, required, immutable, 1 to 7 | Counts. |
                | `mode` | `A` or `B`, default `A` | Selects. |
                | `rate` | integer | Is 1 to 9. |
                """);
    }

    @Test
    void markdownCharactersStayText() throws Exception {
        String page = pageOfSpec("properties: {name: {type: string, default: 'a*|b', description: '<a> | * *'}}");

        assertThat(page).contains("| `name` | string, default `a*\\|b` | \\<a> \\| \\* \\* |");
    }

    @Test
    void objectOfTheSpecGetsASectionUnlessKubernetesDocumentsIt() throws Exception {
        String page = pageOfSpec("""
                properties:
                  pools: {type: array, items: {type: object, properties: {disk: {properties: {size: {type: string}}}}}}
                  affinity: {type: object, properties: {nodeAffinity: {type: object}}}
                """);

        assertThat(page)
                .contains("## `spec.pools[]`", "| `disk.size` | string |", "| `affinity` | `Affinity` |")
                .doesNotContain("nodeAffinity");
    }

    @Test
    void repeatedFieldRefersToTheFirst() throws Exception {
        String page = pageOfSpec("""
                properties:
                  backup: {properties: {secret: {type: string, description: Names a Secret.}}}
                  restore: {properties: {secret: {type: string, description: Names a Secret.}}}
                """);

        assertThat(page).containsOnlyOnce("Names a Secret.").contains("See `spec.backup.secret`.");
    }

    private static String pageOfSpec(String spec) throws YamlDocuments.Unreadable {
        String schema = "properties:\n  spec:\n" + spec.indent(4);
        return ReferencePage.of(new Schema(YamlDocuments.of(schema).get(0)));
    }
}
