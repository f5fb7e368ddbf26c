package dev.stator.client;

import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The complete answer to one HTTP request. */
@ForReleasesWithout(Addition.LIST_SEGMENTS)
public final class Answer {
    private final int status;
    private final HttpHeaders headers;
    private final byte[] body;
    private final String flaw;
    private final List<DetailedRead.Kind> kinds;

    Answer(int status, HttpHeaders headers, byte[] body) {
        this(status, headers, body, "", List.of());
    }

    private Answer(int status, HttpHeaders headers, byte[] body, String flaw, List<DetailedRead.Kind> kinds) {
        this.kinds = kinds;
        this.status = status;
        this.headers = headers;
        this.body = body;
        this.flaw = flaw;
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

    /** Returns whether a node refuses a query parameter that it does not know, as one of an older release may. */
    public boolean refusesUnknownParameter() {
        return ProblemReader.saysUnknownParameter(this);
    }

    /** The body as text. */
    public String text() {
        return new String(body, StandardCharsets.UTF_8);
    }

    boolean has(String header) {
        return !header(header).isEmpty();
    }

    /** Returns whether no node has given this answer as it is. */
    boolean isForeign() {
        return !flaw.isEmpty();
    }

    /** Returns why the answer is foreign. */
    String flaw() {
        return flaw;
    }

    Answer withFlaw(String found) {
        return new Answer(status, headers, body, found, kinds);
    }

    Answer withBody(byte[] decoded) {
        return new Answer(status, headers, decoded, flaw, kinds);
    }

    /** Returns the kind of the one version of a get in a batch, which the answer to a single get does not tell. */
    List<DetailedRead.Kind> kinds() {
        return kinds;
    }

    Answer withKind(DetailedRead.Kind kind) {
        return new Answer(status, headers, body, flaw, List.of(kind));
    }
}
