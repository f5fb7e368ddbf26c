package dev.stator.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.stator.testkit.GeneratedFile;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crdv2.generator.CRDGenerator;
import io.fabric8.crdv2.generator.CRDPostProcessor;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaPropsOrBool;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Generates the CustomResourceDefinition from the types, as the text of {@code crds/keyvaluestores.stator.dev.yaml}.
 */
final class GeneratedCrd {
    /** Rewrites the CRD, the chart's copy of it and the reference page. */
    static final String REWRITE = GeneratedFile.command("operator", "CrdTest");

    private static final String HEAD =
            "# Generated from the types in dev.stator.operator.api; rewritten by\n# " + REWRITE + "\n";

    /** Lists whose items have a key. So two items with the same key are refused, and items keep their identity. */
    private static final Map<String, List<String>> LIST_KEYS = Map.of(
            "spec.nodePools",
            List.of("name"),
            "spec.nodePools.nodeOverrides",
            List.of("ordinal"),
            "spec.links.stores",
            List.of("name"),
            "status.conditions",
            List.of("type"),
            "status.pools",
            List.of("name"));

    /** Enums that the generator would sort, in the order of their declaration, with the default first. */
    private static final List<List<String>> ENUMS = Stream.of(
                    ConflictResolution.values(),
                    Durability.values(),
                    QuorumMode.values(),
                    RebalanceMode.values(),
                    ClientService.Type.values(),
                    ClientService.TrafficPolicy.values(),
                    ClientTls.Type.values(),
                    DeletionPolicy.values())
            .map(values -> Stream.of(values).map(Enum::name).toList())
            .toList();

    /** Only the metadata that rules use, so that refusals can name the field. Kubernetes adds the rest. */
    private static final String METADATA = "type: object\nproperties: {name: {type: string}}";

    /** An open object with only the fields that a rule uses. Bounds limit the cost of that rule. */
    private static final String PATCH = """
            type: object
            required: [spec]
            properties:
              spec:
                type: object
                description: These fields are merged into the spec of the pods.
                x-kubernetes-preserve-unknown-fields: true
                properties:
                  containers:
                    type: array
                    description: These containers are added or changed, by name.
                    maxItems: 32
                    items:
                      type: object
                      description: The container of a node is named node, and that of a backup or restore stator.
                      x-kubernetes-preserve-unknown-fields: true
                      required: [name]
                      properties:
                        name: {type: string, maxLength: 63, description: The container has this name.}
                        command:
                          type: array
                          items: {type: string}
                          description: &pod This field works as in a pod, but is not allowed for the container node.
                        args: {type: array, items: {type: string}, description: *pod}
                        image: {type: string, description: *pod}
                        resources: {type: object, x-kubernetes-preserve-unknown-fields: true, description: *pod}
            """;

    private GeneratedCrd() {}

    static String text() {
        Output output = new Output();
        new CRDGenerator()
                .customResourceClasses(KeyValueStore.class)
                .withPostProcessor(new Completion())
                .withOutput(output)
                .generate();
        try {
            JsonNode tree = new ObjectMapper(new YAMLFactory()).readTree(output.bytes.toByteArray());
            YAMLFactory yaml = YAMLFactory.builder()
                    .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .disable(YAMLGenerator.Feature.SPLIT_LINES)
                    .build();
            return HEAD + new ObjectMapper(yaml).writeValueAsString(wholeNumbers(tree));
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns the schema of {@link #text}. {@link Schema#ofKeyValueStore} follows a rewrite only in the next build. */
    static Schema schema() throws IOException {
        JsonNode definition = new ObjectMapper(new YAMLFactory()).readTree(text());
        return new Schema(definition.at("/spec/versions/0/schema/openAPIV3Schema"));
    }

    /** Turns {@code maximum: 7.0} into {@code maximum: 7}. */
    private static JsonNode wholeNumbers(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(wholeNumbers(field.getValue())));
        }
        if (node.isArray()) {
            node.forEach(GeneratedCrd::wholeNumbers);
        }
        return node.isDouble() && node.doubleValue() == node.longValue()
                ? JsonNodeFactory.instance.numberNode(node.longValue())
                : node;
    }

    /** Adds the parts that the generator's annotations cannot express. */
    private static final class Completion implements CRDPostProcessor {
        @Override
        public HasMetadata process(HasMetadata generated, String crdSpecVersion) {
            CustomResourceDefinition crd = (CustomResourceDefinition) generated;
            crd.getSpec().getNames().setListKind("KeyValueStoreList");
            for (CustomResourceDefinitionVersion version : crd.getSpec().getVersions()) {
                List<String> columns = Stream.of(
                                KeyValueStore.class.getAnnotationsByType(AdditionalPrinterColumn.class))
                        .map(AdditionalPrinterColumn::name)
                        .toList();
                version.getAdditionalPrinterColumns()
                        .sort(Comparator.comparingInt(column -> columns.indexOf(column.getName())));
                JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
                root.setDescription(
                        "A KeyValueStore is a leaderless, eventually consistent key-value store like Dynamo.");
                root.getProperties().put("metadata", Serialization.unmarshal(METADATA, JSONSchemaProps.class));
                Objects.requireNonNull(
                                root.getProperties().get("status")) // Helm and Flux call a resource without one ready
                        .setDefault(JsonNodeFactory.instance.objectNode().put("observedGeneration", -1));
                complete("", root);
            }
            return crd;
        }

        private static void complete(String path, JSONSchemaProps schema) {
            JSONSchemaProps items =
                    schema.getItems() == null ? schema : schema.getItems().getSchema();
            if (LIST_KEYS.containsKey(path)) {
                schema.setXKubernetesListType("map");
                schema.setXKubernetesListMapKeys(LIST_KEYS.get(path));
            }
            schema.setXKubernetesValidations( // the generator finds the rule of a component on its field and its method
                    schema.getXKubernetesValidations().stream().distinct().toList());
            KubernetesFields.required(path).ifPresent(items::setRequired);
            if (schema.getDescription() == null) {
                schema.setDescription(KubernetesFields.description(path).orElse(null));
            }
            if (schema.getEnum() != null && !schema.getEnum().isEmpty()) {
                List<String> sorted =
                        schema.getEnum().stream().map(JsonNode::asText).toList();
                ENUMS.stream()
                        .filter(names -> names.stream().sorted().toList().equals(sorted))
                        .findFirst()
                        .ifPresent(names -> schema.setEnum(names.stream()
                                .<JsonNode>map(JsonNodeFactory.instance::textNode)
                                .toList()));
            }
            if (KubernetesFields.maximum(path).isPresent()) {
                schema.setMinimum(1.0);
                schema.setMaximum(KubernetesFields.maximum(path).get());
            }
            JSONSchemaPropsOrBool values = items.getAdditionalProperties();
            if (values != null && Objects.equals(values.getSchema().getXKubernetesIntOrString(), true)) {
                items.setAdditionalProperties(null); // an amount may be a fraction too, as in {cpu: 0.5}
                items.setXKubernetesPreserveUnknownFields(true);
            }
            items.getProperties()
                    .forEach((name, property) -> complete(path.isEmpty() ? name : path + "." + name, property));
            if (path.endsWith(".template")) {
                JSONSchemaProps closed =
                        Objects.requireNonNull(items.getProperties().get("patch"));
                JSONSchemaProps open = Serialization.unmarshal(PATCH, JSONSchemaProps.class);
                open.setDescription(closed.getDescription());
                items.getProperties().put("patch", open);
            }
        }
    }

    private static final class Output implements CRDGenerator.CRDOutput<ByteArrayOutputStream> {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public ByteArrayOutputStream outputFor(String crdName) {
            return bytes;
        }

        @Override
        public void close() {}
    }
}
