package dev.stator.client;

import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;

/** A node's complete answer to one HTTP request. */
public final class Answer {
    private final int status;
    private final HttpHeaders headers;
    private final byte[] body;

    Answer(int status, HttpHeaders headers, byte[] body) {
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    public int status() {
        return status;
    }

    /** Returns the value of a header, empty if it is absent. */
    public String header(String name) {
        String value = headers.get(name);
        return value == null ? "" : value;
    }

    /** Returns the array itself, not a copy. */
    public byte[] body() {
        return body;
    }

    /** Returns the reason for an error in one line: the detail of a node's problem, or what a gateway has said. */
    public String reason() {
        return ProblemReader.of(this);
    }

    /** The body as text. */
    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }
}
