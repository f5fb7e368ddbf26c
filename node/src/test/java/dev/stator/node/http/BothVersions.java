package dev.stator.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the tests of a class over HTTP/1.1 and HTTP/2, on one server, with a new scripted node for each test. */
@ParameterizedClass
@EnumSource(HttpClient.Version.class)
abstract class BothVersions {
    @AutoClose
    static TestServers servers;

    @Parameter
    HttpClient.Version version = HttpClient.Version.HTTP_1_1;

    @BeforeAll
    static void open(@TempDir Path directory) throws Exception {
        servers = TestServers.open(directory);
    }

    @BeforeEach
    void forget() {
        servers.forget();
    }

    final HttpResponse<String> send(String method, String path) throws Exception {
        return send(servers.request(path).method(method, BodyPublishers.noBody()));
    }

    /** Sends the request, and checks that docs/openapi.yaml describes the answer. */
    final HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> answer = servers.client(version).send(request.build(), BodyHandlers.ofString());
        assertThat(OpenApiFile.violations(answer))
                .as("%s: %s", answer, answer.body())
                .isEmpty();
        return answer;
    }

    static String header(HttpResponse<String> answer, String name) {
        return answer.headers().firstValue(name).orElse("");
    }

    static JsonNode json(HttpResponse<String> answer) throws Exception {
        return new ObjectMapper().readTree(answer.body());
    }

    /** Checks that the answer is a complete problem with this status, and returns it. */
    static JsonNode assertProblem(HttpResponse<String> answer, int status) throws Exception {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(header(answer, "content-type")).isEqualTo("application/problem+json");
        JsonNode problem = json(answer);
        assertThat(problem.get("status").asInt()).isEqualTo(status);
        assertThat(problem.get("type").asText()).startsWith("https://");
        assertThat(problem.get("title").asText()).isNotEmpty();
        assertThat(problem.get("detail").asText()).isNotEmpty();
        return problem;
    }
}
