package dev.stator.operator.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a KeyValueStore from the YAML that {@code kubectl apply} takes, and refuses the same manifests as the API
 * server. Each problem names its field and its rule. In order:
 *
 * <ol>
 *   <li>YAML becomes JSON as in kubectl ({@link YamlDocuments}), and a list becomes the resources in it;
 *   <li>defaults are filled in, and each field is checked by itself ({@link SchemaChecks}, {@link MetadataChecks});
 *   <li>the rules between fields are checked, unless a wrong field makes that impossible.
 * </ol>
 *
 * The API server stops at the first unknown field. This class reports all problems at once, in the same order every
 * time.
 */
public final class Manifest {
    private static final String API_VERSION = "stator.dev/v1alpha1";
    private static final String KIND = "KeyValueStore";
    private static final List<String> ENVELOPE = List.of("apiVersion", "kind");

    private static final ObjectMapper JSON = new ObjectMapper();

    private Manifest() {}

    /** The result of reading a manifest. */
    public sealed interface Result permits Loaded, Refused {}

    /** The manifest holds this store. Other resources in it have no meaning without Kubernetes. */
    public record Loaded(KeyValueStore store) implements Result {}

    /**
     * The manifest, or a change, is refused. {@code message} is the whole text; {@code problems} are
     * its parts, one line each, at least one.
     */
    public record Refused(List<String> problems, String message) implements Result {
        public Refused {
            problems = List.copyOf(problems);
        }

        private static Refused because(String problem) {
            return new Refused(List.of(problem), problem);
        }
    }

    /** Returns the bundled example: a store {@code cart} of three nodes, with defaults for all other settings. */
    public static String exampleYaml() {
        return bundled("cart.yaml");
    }

    static String bundled(String name) {
        try (InputStream file = Objects.requireNonNull(Manifest.class.getResourceAsStream(name), name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the bundled " + name, e);
        }
    }

    /** Reads the only KeyValueStore in {@code yaml}. */
    public static Result load(String yaml) {
        Result result = read(yaml);
        Optional<String> cause = result instanceof Refused
                ? InvisibleCharacters.cause(yaml, text -> read(text) instanceof Refused no ? no.problems() : List.of())
                : Optional.empty();
        return cause.isPresent() ? Refused.because(cause.get()) : result;
    }

    private static Result read(String yaml) {
        List<JsonNode> stores = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        try {
            for (JsonNode document : resources(YamlDocuments.of(yaml))) {
                Optional<String> problem = notAResource(document);
                if (problem.isPresent()) {
                    return Refused.because(problem.get());
                }
                if (document.path("kind").asText().equals(KIND)) {
                    stores.add(document);
                } else {
                    skipped.add(document.path("kind").asText() + " " + document.at("/metadata/name"));
                }
            }
        } catch (YamlDocuments.Unreadable e) {
            return Refused.because(e.problem());
        }
        if (stores.size() != 1) {
            return Refused.because(wrongNumber(stores, skipped));
        }
        return check((ObjectNode) stores.get(0));
    }

    /** Replaces lists, as {@code kubectl get -o yaml} writes them, by the resources in them, as kubectl does. */
    private static List<JsonNode> resources(Iterable<JsonNode> documents) {
        List<JsonNode> resources = new ArrayList<>();
        for (JsonNode document : documents) {
            boolean isList = document.path("kind").asText().endsWith("List")
                    && document.path("items").isArray();
            resources.addAll(isList ? resources(document.path("items")) : List.of(document));
        }
        return resources;
    }

    /**
     * Checks whether one store may replace another. Returns the changed fields that are fixed at creation;
     * empty if there are none.
     */
    public static Optional<Refused> refuseChange(KeyValueStore before, KeyValueStore after) {
        Schema schema = Schema.ofKeyValueStore();
        List<String> problems = brokenRules(schema, "", JSON.valueToTree(after), JSON.valueToTree(before));
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(refused(after.getMetadata().getName(), List.of(), problems));
    }

    private static Optional<String> notAResource(JsonNode document) {
        if (!document.isObject()) {
            return Optional.of("error validating data: invalid object to validate");
        }
        for (String field : ENVELOPE) {
            if (!document.path(field).isTextual()
                    || document.path(field).asText().isEmpty()) {
                return Optional.of("error validating data: " + field + " not set");
            }
        }
        String version = document.path("apiVersion").asText();
        String kind = document.path("kind").asText();
        boolean ours = kind.equals(KIND) || version.startsWith("stator.dev/");
        if (ours && !(kind.equals(KIND) && version.equals(API_VERSION))) {
            String found = "no matches for kind \"%s\" in version \"%s\"".formatted(kind, version);
            return Optional.of(found + " (there is kind \"" + KIND + "\" in version \"" + API_VERSION + "\")");
        }
        return Optional.empty();
    }

    private static String wrongNumber(List<JsonNode> stores, List<String> skipped) {
        if (!stores.isEmpty()) {
            String names = stores.stream()
                    .map(store -> store.at("/metadata/name").toString())
                    .collect(Collectors.joining(", "));
            return "one KeyValueStore is wanted, the manifest holds " + stores.size() + ": " + names;
        }
        return skipped.isEmpty()
                ? "one KeyValueStore is wanted, the manifest is empty"
                : "one KeyValueStore is wanted, the manifest holds only " + String.join(", ", skipped);
    }

    private static Result check(ObjectNode resource) {
        Schema schema = Schema.ofKeyValueStore();
        // As in the API server: only the operator writes the status, so only the names of its fields matter.
        SchemaChecks status = new SchemaChecks(schema.field("status").orElseThrow(), "status", resource.path("status"));
        resource.remove("status");
        SchemaChecks fields = new SchemaChecks(schema, "", resource);
        List<String> unknown = Stream.concat(fields.unknown().stream(), status.unknown().stream())
                .filter(field -> resource.has(field)
                        ? !ENVELOPE.contains(field)
                        : !MetadataChecks.FIELD.matcher(field).matches())
                .map(field -> "unknown field \"" + field + "\"")
                .toList();
        List<String> problems = new ArrayList<>(MetadataChecks.of(resource.path("metadata")));
        problems.addAll(fields.problems());
        if (fields.isWellFormed() && resource.path("metadata").has("name")) {
            problems.addAll(brokenRules(schema, "", resource, MissingNode.getInstance()));
        }
        if (!unknown.isEmpty() || !problems.isEmpty()) {
            return refused(resource.at("/metadata/name").asText(), unknown, problems);
        }
        try {
            return new Loaded(JSON.treeToValue(resource, KeyValueStore.class));
        } catch (JsonMappingException e) { // a field without a schema, such as metadata.finalizers
            String field = e.getPath().stream()
                    .map(step -> step.getFieldName() == null ? "[" + step.getIndex() + "]" : "." + step.getFieldName())
                    .collect(Collectors.joining());
            return Refused.because(field.replaceFirst("^\\.", "") + ": Invalid value: it has a wrong type");
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree has no syntax that could be wrong", e);
        }
    }

    private static Refused refused(String name, List<String> unknown, List<String> invalid) {
        List<String> message = new ArrayList<>();
        if (!unknown.isEmpty()) {
            message.add("strict decoding error: " + String.join(", ", unknown));
        }
        if (!invalid.isEmpty()) {
            String list = invalid.size() == 1 ? invalid.get(0) : "\n* " + String.join("\n* ", invalid);
            message.add("The " + KIND + " \"" + name + "\" is invalid: " + list);
        }
        List<String> all = new ArrayList<>(unknown);
        all.addAll(invalid);
        return new Refused(all, String.join("\n", message));
    }

    /**
     * Returns the rules that {@code self} or a field in it breaks.
     *
     * @param path the place of {@code self}, with a dot before each name; empty for the resource
     * @param before the previous value, which for an item of a list has the same keys; a missing node for a new one
     */
    private static List<String> brokenRules(Schema schema, String path, JsonNode self, JsonNode before) {
        List<String> problems = new ArrayList<>();
        for (Schema.Rule rule : schema.rules()) {
            boolean applies = !before.isMissingNode() || !Rules.isTransition(rule.cel());
            if (applies && !Rules.of(rule.cel()).test(self, before)) {
                String field = (path + rule.fieldPath()).substring(1);
                problems.add(field + (rule.forbids() ? ": Forbidden: " : ": Invalid value: ") + rule.message());
            }
        }
        for (String name : schema.fields()) {
            if (self.has(name)) {
                Schema field = schema.field(name).orElseThrow();
                problems.addAll(brokenRules(field, path + "." + name, self.get(name), before.path(name)));
            }
        }
        for (int i = 0; self.isArray() && i < self.size(); i++) {
            Optional<JsonNode> key = schema.keyOf(self.get(i));
            JsonNode old = before.valueStream()
                    .filter(item -> key.isPresent() && key.equals(schema.keyOf(item)))
                    .findFirst()
                    .orElse(MissingNode.getInstance());
            problems.addAll(brokenRules(schema.items(), path + "[" + i + "]", self.get(i), old));
        }
        return problems;
    }
}
