package dev.stator.e2e.sessions;

/**
 * A web application under test. It keeps its session ID in a cookie, and answers with 5xx if its store fails.
 *
 * <ul>
 *   <li>{@code POST /login} takes a form with any {@code username} and the {@code password} "secret". It gives the
 *       session a new ID, and answers with a status below 400.
 *   <li>{@code GET /me} answers with 200 and the user's name.
 *   <li>{@code POST /slow?name=N&value=V&millis=M} loads the session, waits, sets an attribute and answers with 200.
 *   <li>{@code GET /attributes} answers with the attributes as a JSON object.
 *   <li>{@code POST /logout} ends the session, if there is one, and answers with a status below 400.
 *   <li>{@code POST /idle?seconds=S} sets the idle time of the session.
 * </ul>
 *
 * Without a login, {@code /me}, {@code /slow}, {@code /attributes} and {@code /idle} answer with 401. {@link Scenarios}
 * also use the pages below {@code /open}, which need no login, and below {@code /jobs}, which use the store directly.
 */
@FunctionalInterface
interface Application {
    /** Describes the process of one instance, which serves plain HTTP on this port of 127.0.0.1. */
    ProcessBuilder instance(int port);
}
