package dev.stator.operator.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChartTest {
    private static final Path CHART = Path.of("../charts/stator");
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    @Test
    void helmLintFindsNoProblem() {
        LintResult result = new Helm(CHART).lint().strict().call();

        assertThat(result.isFailed()).as(result.getMessages().toString()).isFalse();
    }

    @Test
    void chartHasTheOperatorAndItsObjects() throws IOException {
        assertThat(rendered(Map.of()))
                .extracting(ChartTest::kindAndName)
                .containsExactlyInAnyOrder(
                        "CustomResourceDefinition keyvaluestores.stator.dev",
                        "ServiceAccount stator-operator",
                        "ClusterRole stator-operator",
                        "ClusterRoleBinding stator-operator",
                        "ClusterRole stator-view",
                        "ClusterRole stator-edit",
                        "Role stator-operator",
                        "RoleBinding stator-operator",
                        "Deployment stator-operator");
    }

    @Test
    void uninstallKeepsTheDefinitionAndAllStores() throws IOException {
        JsonNode definition = only("CustomResourceDefinition", Map.of());

        assertThat(definition
                        .at("/metadata/annotations")
                        .get("helm.sh/resource-policy")
                        .asText())
                .isEqualTo("keep");
    }

    @Test
    void definitionIsLeftOutOnRequest() throws IOException {
        assertThat(rendered(Map.of("crds.install", false)))
                .extracting(ChartTest::kindAndName)
                .noneMatch(name -> name.startsWith("CustomResourceDefinition"));
    }

    @Test
    void operatorHasExactlyTheListedRights() throws IOException {
        for (JsonNode object : rendered(Map.of())) {
            for (JsonNode rule : object.path("rules")) {
                for (String part : List.of("apiGroups", "resources", "verbs")) {
                    assertThat(texts(rule.get(part)))
                            .as(rule.toString())
                            .isNotEmpty()
                            .doesNotContain("*");
                }
                assertThat(texts(rule.get("verbs")))
                        .doesNotContain("deletecollection", "escalate", "bind", "impersonate");
                assertThat(texts(rule.get("resources")))
                        .as("rights to enter pods or to gain other rights")
                        .doesNotContain("pods/exec", "pods/attach", "pods/portforward", "serviceaccounts/token")
                        .noneMatch(resource -> resource.contains("role"));
            }
        }
    }

    /** Kubernetes adds these rights to the roles of a namespace's admins, also with install.yaml. */
    @Test
    void editorsOfANamespaceMayCreateStores() throws IOException {
        for (List<JsonNode> objects : List.of(rendered(Map.of()), documents(InstallManifest.of(CHART)))) {
            assertThat(verbsOf("view", objects)).containsExactlyInAnyOrder("get", "list", "watch");
            for (String role : List.of("edit", "admin")) {
                assertThat(verbsOf(role, objects))
                        .containsExactlyInAnyOrder("get", "list", "watch", "create", "update", "patch", "delete");
            }
        }
    }

    private static Set<String> verbsOf(String role, List<JsonNode> objects) {
        Set<String> verbs = new TreeSet<>();
        for (JsonNode object : objects) {
            JsonNode isAdded = object.at("/metadata/labels").path("rbac.authorization.k8s.io/aggregate-to-" + role);
            if (isAdded.asText().equals("true")) {
                for (JsonNode rule : object.get("rules")) {
                    assertThat(texts(rule.get("apiGroups"))).containsExactly("stator.dev");
                    verbs.addAll(texts(rule.get("verbs")));
                }
            }
        }
        return verbs;
    }

    @Test
    void twoReleasesShareNoObjectOfTheCluster() throws IOException {
        List<JsonNode> other = documents(new Helm(CHART)
                .template()
                .withName("second")
                .withNamespace("elsewhere")
                .set("crds.install", false)
                .call());
        Set<String> ofFirstRelease = rendered(Map.of()).stream()
                .filter(object -> !object.at("/metadata/namespace").isTextual())
                .map(ChartTest::kindAndName)
                .collect(Collectors.toSet());

        assertThat(other)
                .filteredOn(object -> !object.at("/metadata/namespace").isTextual())
                .hasSize(4)
                .extracting(ChartTest::kindAndName)
                .doesNotContainAnyElementsOf(ofFirstRelease);
    }

    @Test
    void operatorOfSomeNamespacesHasNoRightsInOthers() throws IOException {
        List<JsonNode> objects = rendered(Map.of("watchNamespaces[0]", "shop", "watchNamespaces[1]", "bank"));

        List<String> everywhere = new ArrayList<>();
        List<String> inside = new ArrayList<>();
        for (JsonNode object : objects) {
            if (kindAndName(object).equals("ClusterRole stator-operator")) {
                object.get("rules").forEach(rule -> everywhere.addAll(texts(rule.get("resources"))));
            } else if (kindAndName(object).equals("Role stator-operator-stores")) {
                inside.add(object.at("/metadata/namespace").asText());
            }
        }
        assertThat(everywhere).containsExactly("nodes", "persistentvolumes", "storageclasses");
        assertThat(inside).containsExactly("shop", "bank");
        assertThat(objects.toString()).contains("\"STATOR_WATCH_NAMESPACES\",\"value\":\"shop,bank\"");
    }

    @Test
    void operatorLeavesADeadHostSoonAndAvoidsItsReplicasBesideTheUsersRules() throws IOException {
        JsonNode pod = rendered(Map.of("tolerations[0].key", "dedicated", "affinity.podAffinity.own", "rule")).stream()
                .filter(object -> kindAndName(object).equals("Deployment stator-operator"))
                .findFirst()
                .orElseThrow()
                .at("/spec/template");

        assertThat(pod.at("/spec/tolerations").findValuesAsText("key"))
                .containsExactly("dedicated", "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable");
        assertThat(pod.at("/spec/tolerations").findValuesAsText("tolerationSeconds"))
                .containsExactly("15", "15");
        assertThat(pod.at("/spec/affinity/podAffinity/own").asText()).isEqualTo("rule");
        assertThat(pod.at("/spec/affinity/podAntiAffinity").findValuesAsText("topologyKey"))
                .containsExactly("kubernetes.io/hostname", "topology.kubernetes.io/zone");
        assertThat(pod.at("/metadata/annotations")
                        .path("cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes")
                        .asText())
                .isEqualTo(pod.at("/spec/volumes/0/name").asText());
    }

    /** {@code helm upgrade --reuse-values} from a release that did not have these values yet. */
    @Test
    void valuesThatAnOlderReleaseLacksHaveDefaults() throws IOException {
        Map<String, Object> older = new HashMap<>();
        older.put("monitoring", "null");
        older.put("maxStoresUpgradedAtOnce", "null");

        assertThat(rendered(older)).isEqualTo(rendered(Map.of()));
    }

    @Test
    void namesThatLookLikeNumbersStayText(@TempDir Path directory) throws IOException {
        Path values = Files.writeString(
                directory.resolve("values.yaml"), "{watchNamespaces: [\"2025\"], monitoring: {podMonitor: true}}");
        List<JsonNode> objects = documents(new Helm(CHART)
                .template()
                .withName("1e3")
                .withNamespace("2024")
                .withValuesFile(values)
                .call());

        assertThat(objects)
                .allMatch(object -> !object.at("/metadata/namespace").isNumber())
                .allMatch(object -> !object.at("/metadata/labels")
                        .path("app.kubernetes.io/instance")
                        .isNumber());
        assertThat(objects.toString()).contains("\"STATOR_WATCH_NAMESPACES\",\"value\":\"2025\"");
    }

    @Test
    void operatorFitsTheRestrictedPodSecurityLevel() throws IOException {
        JsonNode pod = only("Deployment", Map.of()).at("/spec/template/spec");
        JsonNode container = pod.at("/containers/0/securityContext");

        assertThat(pod.get("containers")).hasSize(1);
        assertThat(pod.at("/securityContext/runAsNonRoot").asBoolean()).isTrue();
        assertThat(pod.at("/securityContext/seccompProfile/type").asText()).isEqualTo("RuntimeDefault");
        assertThat(container.get("allowPrivilegeEscalation").asBoolean(true)).isFalse();
        assertThat(container.get("readOnlyRootFilesystem").asBoolean()).isTrue();
        assertThat(texts(container.at("/capabilities/drop"))).containsExactly("ALL");
    }

    @Test
    void imagesHaveTheRegistryAndVersionThatTheUserSets() throws IOException {
        JsonNode container = only(
                        "Deployment", Map.of("image.registry", "registry.example.com/team", "image.tag", "1.2.3"))
                .at("/spec/template/spec/containers/0");

        assertThat(container.get("image").asText()).isEqualTo("registry.example.com/team/stator-operator:1.2.3");
        assertThat(container.get("env"))
                .filteredOn(variable -> variable.get("name").asText().endsWith("_IMAGE"))
                .extracting(variable -> variable.get("value").asText())
                .containsExactly(
                        "registry.example.com/team/stator-node:1.2.3", "registry.example.com/team/stator-cli:1.2.3");
    }

    /** Flux appends "+" and a digest to the version of a chart. The long versions are cut after ".", "-" and "+". */
    @ParameterizedTest
    @CsvSource({
        "1.2.3+4f2a9c1d07be, 1.2.3_4f2a9c1d07be",
        "1.2.3+012345678901234567890123456789012345678901234567a.bcdefg-hi, 1.2.3_0123456789",
        "1.2.3-a12345678901234567890123456789012345678901234567a--bcdef+gh, 1.2.3-a123456789"
    })
    void versionWithBuildMetadataGivesValidLabelsAndTags(String version, String start, @TempDir Path directory)
            throws IOException {
        List<JsonNode> objects = documents(new Helm(copyWithVersion(version, directory))
                .template()
                .withName("stator")
                .set("monitoring.podMonitor", true)
                .call());

        List<JsonNode> labels = objects.stream()
                .flatMap(object -> object.findParents("helm.sh/chart").stream())
                .toList();
        assertThat(labels).isNotEmpty().allSatisfy(each -> {
            assertThat(texts(each)).allMatch(value -> value.matches("\\p{Alnum}([-.\\w]{0,61}\\p{Alnum})?"));
            assertThat(each.get("helm.sh/chart").asText()).startsWith("stator-" + start);
            assertThat(each.get("app.kubernetes.io/version").asText()).startsWith(start);
        });
        for (String image : List.of("operator", "node", "cli")) {
            assertThat(objects.toString()).contains("\"stator-" + image + ":" + version.replace('+', '_') + "\"");
        }
    }

    private static Path copyWithVersion(String version, Path directory) throws IOException {
        Path copy = directory.resolve("stator");
        try (Stream<Path> files = Files.walk(CHART)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(CHART.relativize(file)));
            }
        }
        Path chart = copy.resolve("Chart.yaml");
        Files.writeString(chart, Files.readString(chart).replaceFirst("&version .*", "&version " + version));
        return copy;
    }

    @Test
    void storesAreUpgradedOneAfterAnotherUnlessTheUserChangesThat() throws IOException {
        assertThat(only("Deployment", Map.of()).toString())
                .contains("\"STATOR_MAX_STORES_UPGRADED_AT_ONCE\",\"value\":\"1\"");
        assertThat(only("Deployment", Map.of("maxStoresUpgradedAtOnce", 4)).toString())
                .contains("\"STATOR_MAX_STORES_UPGRADED_AT_ONCE\",\"value\":\"4\"");
    }

    @Test
    void valuesOfAParentChartAndOfPoliciesAreAccepted() throws IOException {
        String digest = "sha256:" + "a".repeat(64);
        Map<String, Object> values = Map.of(
                "enabled",
                true,
                "commonLabels.team",
                "shop",
                "podLabels.tier",
                "control",
                "podAnnotations.owner",
                "ada",
                "monitoring.podMonitor",
                true,
                "image.digests.operator",
                digest,
                "image.digests.node",
                digest);

        JsonNode pods = only("Deployment", values).at("/spec/template");

        assertThat(rendered(values))
                .allMatch(object -> object.at("/metadata/labels/team").asText().equals("shop"));
        assertThat(pods.at("/metadata/labels").toString()).contains("\"team\":\"shop\"", "\"tier\":\"control\"");
        assertThat(pods.at("/metadata/annotations")).hasSize(2);
        assertThat(pods.at("/spec/containers/0/image").asText()).endsWith("@" + digest);
        assertThat(pods.at("/spec/containers/0/env/0/value").asText())
                .startsWith("stator-node:")
                .endsWith("@" + digest);
        assertThat(pods.at("/spec/containers/0/env/1/value").asText()).doesNotContain("@");
    }

    @Test
    void misspelledValuesAreRefusedByName() {
        assertThatThrownBy(() -> rendered(Map.of("image.registri", "x"))).hasMessageContaining("registri");
        assertThatThrownBy(() -> rendered(Map.of("replicas", "many"))).hasMessageContaining("replicas");
        assertThatThrownBy(() -> rendered(Map.of("image.pullPolicy", "Sometimes")))
                .hasMessageContaining("pullPolicy");
    }

    @Test
    void installManifestIsTheChartInItsOwnNamespace() throws IOException {
        List<JsonNode> objects = documents(InstallManifest.of(CHART));

        assertThat(objects.stream().map(ChartTest::kindAndName))
                .startsWith("Namespace stator-system")
                .contains("ClusterRole stator-operator", "Deployment stator-operator")
                .contains("CustomResourceDefinition keyvaluestores.stator.dev");
        assertThat(objects)
                .filteredOn(object -> object.at("/metadata/namespace").isTextual())
                .hasSize(4)
                .allMatch(object -> object.at("/metadata/namespace").asText().equals("stator-system"));
        assertThat(InstallManifest.of(CHART)).doesNotContain("Helm");
    }

    private static JsonNode only(String kind, Map<String, Object> values) throws IOException {
        List<JsonNode> found = rendered(values).stream()
                .filter(object -> object.get("kind").asText().equals(kind))
                .toList();
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    static List<JsonNode> rendered(Map<String, Object> values) throws IOException {
        TemplateCommand template = new Helm(CHART).template().withName("stator").withNamespace("somewhere");
        values.forEach(template::set);
        return documents(template.call());
    }

    private static List<JsonNode> documents(String yaml) throws IOException {
        List<JsonNode> documents = new ArrayList<>();
        try (MappingIterator<JsonNode> objects = YAML.readerFor(JsonNode.class).readValues(yaml)) {
            while (objects.hasNext()) {
                JsonNode object = objects.next();
                if (object.isObject()) {
                    documents.add(object);
                }
            }
        }
        return documents;
    }

    static String kindAndName(JsonNode object) {
        return object.get("kind").asText() + " " + object.at("/metadata/name").asText();
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(item -> texts.add(item.asText()));
        return texts;
    }
}
