package dev.stator.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.http.batch.BatchField;
import dev.stator.node.http.message.Problem;
import io.swagger.v3.parser.OpenAPIV3Parser;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks docs/openapi.yaml, and the comparison with it that {@link BothVersions#send} makes for each answer. */
final class OpenApiTest extends BothVersions {
    private static final String TYPES = "https://stator.dev/problems/";
    private static final Path SOURCES = Path.of("src/main/java/dev/stator/node/http");
    private static final Set<String> OF_THE_ADMIN_PORT = Set.of("AdminPages.java", "ConsolePages.java");

    /** Matches a status and the type behind it, as in the arguments of {@link Problem#of}. */
    private static final Pattern STATUS_AND_TYPE = Pattern.compile("\\(\\s*([45]\\d\\d),\\s*\"([a-z-]+)\",");

    private static final Pattern TABLE_ROW = Pattern.compile("\\| `([a-z-]+)` \\| (\\d{3}) \\|");

    @Test
    void fileIsValidOpenApi() {
        assertThat(new OpenAPIV3Parser().readContents(OpenApiFile.text()).getMessages())
                .isEmpty();
    }

    @Test
    void nodeServesTheFileOfTheRepository() throws Exception {
        HttpResponse<String> answer = send("GET", "/v1/openapi.yaml");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(header(answer, "content-type")).isEqualTo("application/yaml");
        assertThat(answer.body()).isEqualTo(OpenApiFile.text());
    }

    @Test
    void fileHasExactlyTheProblemTypesOfTheSourcesWithTheirStatuses() throws IOException {
        Set<String> inSources = problemsInSources();

        List<String> inTable = TABLE_ROW
                .matcher(OpenApiFile.text())
                .results()
                .map(row -> row.group(2) + " " + row.group(1))
                .toList();

        assertThat(inTable).containsExactlyInAnyOrderElementsOf(inSources);
        assertThat(OpenApiFile.problemTypes())
                .containsExactlyInAnyOrderElementsOf(inSources.stream()
                        .map(problem -> TYPES + problem.substring("400 ".length()))
                        .toList());
    }

    @Test
    void fileHasExactlyTheFieldsOfAnOperationOfABatch() {
        List<String> fields = BatchField.ALL.stream().map(BatchField::toString).toList();

        assertThat(OpenApiFile.fieldsOf("BatchOperation")).containsExactlyInAnyOrderElementsOf(fields);
    }

    @Test
    void unknownStatusIsAViolation() throws Exception {
        HttpResponse<String> answer = send("GET", "/v1/store");

        assertThat(OpenApiFile.violations(
                        "GET", "/v1/store", 201, answer.headers().map(), answer.body()))
                .singleElement()
                .asString()
                .contains("201");
    }

    @Test
    void successAtAnUnknownPathIsAViolation() {
        assertThat(OpenApiFile.violations("GET", "/v1/other", 200, Map.of(), ""))
                .singleElement()
                .asString()
                .contains("/v1/other");
    }

    @Test
    void missingUnknownAndMistypedFieldsAreViolations() throws Exception {
        HttpResponse<String> answer = send("GET", "/v1/ring");

        assertThat(violationsAfterReplacing(answer, "\"epoch\":7,", "")).contains("epoch");
        assertThat(violationsAfterReplacing(answer, "\"epoch\":7", "\"epoch\":\"7\""))
                .contains("epoch");
        assertThat(violationsAfterReplacing(answer, "\"slow\"", "\"colour\":1,\"slow\""))
                .contains("colour");
    }

    @Test
    void unknownProblemTypeIsAViolation() throws Exception {
        HttpResponse<String> answer = send("GET", "/v1/keys/carts/7");

        assertThat(violationsAfterReplacing(answer, "not-found", "mislaid")).contains("/type: ", "enumeration");
    }

    @Test
    void missingAndUnknownHeadersAreViolations() throws Exception {
        servers.gateway().reads(ScriptedGateway.holding("milk", "text/plain"));
        Map<String, List<String>> headers =
                new HashMap<>(send("GET", "/v1/keys/k").headers().map());

        headers.remove("etag");
        headers.put("stator-colour", List.of("white"));

        assertThat(OpenApiFile.violations("GET", "/v1/keys/k", 200, headers, "milk"))
                .hasSize(2)
                .anyMatch(violation -> violation.contains("ETag"))
                .anyMatch(violation -> violation.contains("stator-colour"));
    }

    @Test
    void wrongLineOfAListIsAViolation() throws Exception {
        Map<String, List<String>> headers = send("GET", "/v1/keys").headers().map();

        assertThat(OpenApiFile.violations("GET", "/v1/keys", 200, headers, "{\"key\":\"a\"}\n{\"after\":1}\n"))
                .singleElement()
                .asString()
                .contains("after");
    }

    /** Returns the problems of port 8443, each like "404 not-found". */
    private static Set<String> problemsInSources() throws IOException {
        Problem overloaded = Problem.overloaded(""); // Its type is a constant, which the pattern does not match.
        Set<String> problems = new TreeSet<>(Set.of(overloaded.status() + " " + overloaded.type()));
        try (Stream<Path> files = Files.walk(SOURCES).filter(Files::isRegularFile)) {
            for (Path file : files.toList()) {
                if (!OF_THE_ADMIN_PORT.contains(file.getFileName().toString())) {
                    STATUS_AND_TYPE
                            .matcher(Files.readString(file))
                            .results()
                            .forEach(found -> problems.add(found.group(1) + " " + found.group(2)));
                }
            }
        }
        return problems;
    }

    private static String violationsAfterReplacing(HttpResponse<String> answer, String right, String wrong) {
        String body = answer.body().replace(right, wrong);
        return OpenApiFile.violations(
                        "GET",
                        answer.uri().getPath(),
                        answer.statusCode(),
                        answer.headers().map(),
                        body)
                .toString();
    }
}
