package dev.stator.e2e.sessions;

import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Sends requests with the cookies that it has been given, to whichever instance. It follows no redirect. */
final class Browser {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The status is 0 without an answer. */
    record Answer(int status, String body, List<String> setCookies) {
        boolean isFailure() {
            return status == 0 || status >= 500;
        }
    }

    final Map<String, String> cookies = new ConcurrentHashMap<>();

    /** Repeats a request until the application and its store serve it. */
    static Answer served(Callable<Answer> request) {
        return Eventually.await("an answer that is no failure")
                .pollInSameThread()
                .dontCatchUncaughtExceptions() // the handler is global, and many threads wait
                .until(request, answer -> !answer.isFailure());
    }

    /** Returns a browser in which this user has logged in, after a visit that may have begun a session. */
    static Browser of(String user, URI instance) {
        Browser browser = new Browser();
        served(() -> browser.get(instance, "/me"));
        browser.logIn(user, instance);
        return browser;
    }

    void logIn(String user, URI instance) {
        Answer answer = served(() -> tryLogin(user, instance));
        if (answer.status() >= 400) {
            throw new AssertionError("the login of " + user + " was refused: " + answer);
        }
    }

    Answer tryLogin(String user, URI instance) throws InterruptedException {
        return post(instance, "/login", "username=" + user + "&password=secret");
    }

    /** Returns a browser that keeps the present cookies, whatever this one is told later. */
    Browser copy() {
        Browser copy = new Browser();
        copy.cookies.putAll(cookies);
        return copy;
    }

    Answer get(URI instance, String path) throws InterruptedException {
        return send(HttpRequest.newBuilder(instance.resolve(path)));
    }

    Answer post(URI instance, String path) throws InterruptedException {
        return post(instance, path, "");
    }

    Answer delete(URI instance, String path) throws InterruptedException {
        return send(HttpRequest.newBuilder(instance.resolve(path)).DELETE());
    }

    /** Posts, and returns the body of the page at another instance, which it asks for as soon as the headers arrive. */
    String postAndFollow(URI instance, String path, URI other) throws IOException, InterruptedException {
        HttpResponse<InputStream> redirect = HTTP.send(
                withCookies(HttpRequest.newBuilder(instance.resolve(path)).POST(HttpRequest.BodyPublishers.noBody())),
                HttpResponse.BodyHandlers.ofInputStream());
        try (InputStream rest = redirect.body()) {
            redirect.headers().allValues("Set-Cookie").forEach(this::keep);
            URI location = URI.create(redirect.headers().firstValue("Location").orElseThrow());
            String page = served(() -> get(other, location.getPath() + "?" + location.getQuery()))
                    .body();
            rest.readAllBytes();
            return page;
        }
    }

    private Answer post(URI instance, String path, String form) throws InterruptedException {
        return send(HttpRequest.newBuilder(instance.resolve(path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    private HttpRequest withCookies(HttpRequest.Builder request) {
        if (!cookies.isEmpty()) {
            request.header(
                    "Cookie", cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; ")));
        }
        return request.timeout(Duration.ofSeconds(Eventually.GUARD_SECONDS)).build();
    }

    private Answer send(HttpRequest.Builder request) throws InterruptedException {
        try {
            HttpResponse<String> response = HTTP.send(withCookies(request), HttpResponse.BodyHandlers.ofString());
            List<String> setCookies = response.headers().allValues("Set-Cookie");
            setCookies.forEach(this::keep);
            return new Answer(response.statusCode(), response.body(), setCookies);
        } catch (IOException e) {
            return new Answer(0, e.toString(), List.of());
        }
    }

    private void keep(String header) {
        for (HttpCookie cookie : HttpCookie.parse(header)) {
            if (cookie.hasExpired()) {
                cookies.remove(cookie.getName());
            } else {
                cookies.put(cookie.getName(), cookie.getValue());
            }
        }
    }
}
