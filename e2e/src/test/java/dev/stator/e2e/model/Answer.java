package dev.stator.e2e.model;

import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.time.Instant;

/** The answer to a {@link Request}, from a response or from a result of a batch. What it lacks is empty. */
record Answer(
        int status,
        String context,
        String etag,
        String siblings,
        String expires,
        String ignored,
        String type,
        String body) {
    static Answer of(HttpResponse<String> response) {
        HttpHeaders headers = response.headers();
        return new Answer(
                response.statusCode(),
                headers.firstValue("Stator-Context").orElse(""),
                headers.firstValue("ETag").orElse(""),
                headers.firstValue("Stator-Siblings").orElse(""),
                headers.firstValue("Stator-Expires")
                        .map(date ->
                                RFC_1123_DATE_TIME.parse(date, Instant::from).toString())
                        .orElse(""),
                headers.firstValue("Stator-Ignored").orElse(""),
                headers.firstValue("Content-Type").orElse(""),
                response.body());
    }

    static Answer of(JsonNode result) {
        return new Answer(
                result.path("status").asInt(),
                result.path("context").asText(),
                result.path("etag").asText(),
                result.path("siblings").asText(),
                result.path("expires").asText(),
                result.path("ignored").asText(),
                "application/json",
                result.toString());
    }

    JsonNode json() {
        return Json.parse(body);
    }

    /** Returns the status, with the reason of an error. */
    String summary() {
        return status < 400
                ? Integer.toString(status)
                : status + " " + json().path("detail").asText();
    }
}
