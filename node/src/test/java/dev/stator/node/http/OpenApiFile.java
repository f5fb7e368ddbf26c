package dev.stator.node.http;

import com.atlassian.oai.validator.OpenApiInteractionValidator;
import com.atlassian.oai.validator.model.Request;
import com.atlassian.oai.validator.model.SimpleResponse;
import com.atlassian.oai.validator.report.MessageResolver;
import com.atlassian.oai.validator.report.ValidationReport;
import com.atlassian.oai.validator.schema.SchemaValidator;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.parser.OpenAPIV3Parser;
import io.swagger.v3.parser.core.models.ParseOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Compares answers with docs/openapi.yaml. The file lets later releases add fields, headers and values. This release
 * must send only those that the file names, so the comparison refuses all others.
 */
final class OpenApiFile {
    static final Path PATH = Path.of("..", "docs", "openapi.yaml");

    /** OpenAPI descriptions leave these headers to HTTP. */
    private static final Set<String> HEADERS_OF_HTTP =
            Set.of(":status", "connection", "content-length", "content-type", "date");

    private static final OpenAPI API = parseWithClosedSchemas();
    private static final OpenApiInteractionValidator ANSWERS =
            OpenApiInteractionValidator.createFor(API).build();
    private static final SchemaValidator SCHEMAS = new SchemaValidator(API, new MessageResolver());

    private OpenApiFile() {}

    static String text() {
        try {
            return Files.readString(PATH);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static OpenAPI parseWithClosedSchemas() {
        ParseOptions options = new ParseOptions();
        options.setResolve(true);
        options.setResolveFully(true);
        String closed = text().replace("x-extensible-enum:", "enum:")
                .replace("additionalProperties: true", "additionalProperties: false");
        return new OpenAPIV3Parser().readContents(closed, null, options).getOpenAPI();
    }

    static List<String> problemTypes() {
        Schema<?> type = schema("ProblemType");
        return type.getEnum().stream().map(String::valueOf).toList();
    }

    static Set<String> fieldsOf(String schemaName) {
        return schema(schemaName).getProperties().keySet();
    }

    /** Returns a message for each difference between the answer and the file. */
    static List<String> violations(HttpResponse<String> answer) {
        return violations(
                answer.request().method(),
                answer.uri().getRawPath()
                        + (answer.uri().getRawQuery() == null
                                ? ""
                                : "?" + answer.uri().getRawQuery()),
                answer.statusCode(),
                answer.headers().map(),
                answer.body());
    }

    /** @param headers the headers of the answer, with names in lower case */
    static List<String> violations(
            String method, String target, int status, Map<String, List<String>> headers, String body) {
        String path = pathOf(target);
        Optional<Operation> operation = operation(method, path);
        if (operation.isEmpty()) {
            if (status < 400) {
                return List.of("the file does not describe " + method + " " + path);
            }
            return method.equals("HEAD") ? List.of() : violations(body, "Problem");
        }
        ApiResponse described = operation.get().getResponses().get(Integer.toString(status));
        if (described == null) {
            return List.of("the file does not describe the status " + status + " of " + method + " " + path);
        }
        // A value is any bytes. The validator would take an empty one for a missing body.
        boolean isBinary =
                described.getContent() != null && described.getContent().containsKey("*/*");
        SimpleResponse.Builder answer = SimpleResponse.Builder.status(status).withBody(isBinary ? "\"\"" : body);
        headers.forEach(answer::withHeader);
        List<String> violations = new ArrayList<>(
                messages(ANSWERS.validateResponse(path, Request.Method.valueOf(method), answer.build())));
        violations.addAll(unknownHeaders(described, headers.keySet()));
        if (isBinary && path.equals("/v1/keys") && !target.matches(".*[?&]key=.*")) {
            body.lines().forEach(line -> violations.addAll(violations(line, "KeyLine")));
        }
        return List.copyOf(violations);
    }

    /** Returns the path as the file names it. A key is the rest of the path, which OpenAPI cannot express. */
    private static String pathOf(String target) {
        return target.replaceFirst("^(/v1/keys|/v1/ring/locate)/\\?.+", "$1")
                .replaceFirst("\\?.*", "")
                .replaceFirst("^(/v1/keys|/v1/ring/locate)/.*", "$1/{key}");
    }

    private static Optional<Operation> operation(String method, String path) {
        PathItem item = API.getPaths().getOrDefault(path, new PathItem());
        return item.readOperationsMap().entrySet().stream()
                .filter(entry -> entry.getKey().name().equals(method))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static List<String> unknownHeaders(ApiResponse described, Set<String> names) {
        return names.stream()
                .filter(name -> !HEADERS_OF_HTTP.contains(name))
                .filter(name -> described.getHeaders().keySet().stream().noneMatch(name::equalsIgnoreCase))
                .map(name -> "the file does not describe the header " + name)
                .toList();
    }

    private static List<String> violations(String json, String schemaName) {
        return messages(SCHEMAS.validate(json, schema(schemaName), "response.body"));
    }

    private static Schema<?> schema(String name) {
        return Objects.requireNonNull(API.getComponents().getSchemas().get(name), name);
    }

    private static List<String> messages(ValidationReport report) {
        return report.getMessages().stream()
                .map(message -> pointer(message) + message.getMessage())
                .toList();
    }

    /** Names the field of the body that a message is about, as in "/epoch: ". */
    private static String pointer(ValidationReport.Message message) {
        return message.getContext()
                .flatMap(ValidationReport.MessageContext::getPointers)
                .map(pointers -> pointers.getInstance() + ": ")
                .orElse("");
    }
}
