package dev.stator.e2e.sessions;

import static dev.stator.e2e.sessions.Browser.served;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.stator.e2e.Shell;
import dev.stator.e2e.sessions.Browser.Answer;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/**
 * What applications expect of any session store. Each scenario uses two instances of an {@link Application}, and fails
 * if a user would see a wrong result. A slow request waits at a gate until the scenario releases it.
 */
final class Scenarios {
    enum Framework {
        SPRING,
        EXPRESS
    }

    private final URI one;
    private final URI other;
    private final Framework framework;
    private final int rounds;

    private Scenarios(Instances instances, Framework framework, int rounds) {
        this.one = instances.url(0);
        this.other = instances.url(1);
        this.framework = framework;
        this.rounds = rounds;
    }

    /** Returns the scenarios that depend on no timing, with few rounds. */
    static Stream<DynamicTest> shortForm(Instances instances, Framework framework) {
        return new Scenarios(instances, framework, 5)
                .list().entrySet().stream().map(scenario -> dynamicTest(scenario.getKey(), scenario.getValue()));
    }

    /** Runs all scenarios, and returns what went wrong by their names. It pauses the processes of the store once. */
    static Map<String, String> faultsOfLongForm(Instances instances, Framework framework, List<Long> storePids) {
        Scenarios scenarios = new Scenarios(instances, framework, 50);
        Map<String, Executable> all = scenarios.list();
        all.put("a logout everywhere ends 1,100 sessions", () -> scenarios.logoutEverywhere(1_100));
        all.put("an outage of the store leaves the application up", () -> scenarios.outage(storePids));
        Map<String, String> faults = new LinkedHashMap<>();
        all.forEach((name, scenario) -> {
            try {
                scenario.execute();
            } catch (Throwable e) {
                faults.put(name, e.toString().replaceAll("\\s+", " "));
            }
            System.out.println("  " + name + ": " + faults.getOrDefault(name, "right"));
        });
        return faults;
    }

    private Map<String, Executable> list() {
        Map<String, Executable> all = new LinkedHashMap<>();
        all.put("a long poll does not undo a login", () -> loginDuring("/open/poll"));
        all.put("a slow 404 does not undo a login", () -> loginDuring("/open/missing"));
        all.put("a handler and its asynchronous part both change the session", this::asynchronousChange);
        all.put("a streamed first visit has one session", this::streamedFirstVisit);
        all.put("the target of a redirect sees the change", this::redirect);
        all.put("a cart that is changed and shown in turn keeps each item", this::cartInTurn);
        all.put("a slow page that shows the cart keeps another tab's item", this::cartDuringSlowPage);
        all.put("a delete is done when it returns", this::awaitedDelete);
        all.put("a burst of reads succeeds", this::burst);
        all.put("the saves of a job do not keep a session alive", this::job);
        all.put("a job ends a session by setting its time back", this::backdating);
        all.put("a logout everywhere ends the sessions of one user", () -> logoutEverywhere(3));
        if (framework == Framework.SPRING) {
            all.put("a user with a limit of one session logs in, out and in", this::limitOfSessions);
            all.put("a listener hears of a creation and a logout", this::listener);
            all.put("the actuator finds and deletes a session", this::actuator);
        }
        return all;
    }

    private void loginDuring(String slowPage) throws InterruptedException, ExecutionException {
        Browser user = visitor();

        during(user, slowPage, () -> user.logIn("ada", other));

        assertThat(get(user, other, "/me")).isEqualTo("ada");
    }

    private void asynchronousChange() {
        Browser user = visitor();
        for (int round = 0; round < rounds; round++) {
            post(user, one, "/open/async?value=" + round);

            assertThat(List.of(attribute(user, "first"), attribute(user, "second")))
                    .containsOnly("" + round);
        }
    }

    /**
     * Skips a visit that fails, since Spring Security may write its headers on two threads at once. Tomcat may then
     * close the connection without an answer. The visit is a POST, since the JDK's client would silently repeat a GET.
     */
    private void streamedFirstVisit() throws InterruptedException {
        for (int round = 0, failures = 0; round < rounds; round++) {
            Browser user = new Browser();
            String mark = unique();

            Answer page = user.post(one, "/open/stream?value=" + mark);

            if (page.isFailure() && ++failures < rounds / 2) {
                continue;
            }
            assertThat(page.setCookies()).hasSize(1);
            assertThat(attribute(user, "mark")).isEqualTo(mark);
            if (framework == Framework.SPRING) {
                assertThat(eventsUpTo("created " + mark)).containsOnlyOnce("created " + mark);
            }
        }
    }

    private void redirect() throws IOException, InterruptedException {
        for (int round = 0; round < rounds; round++) {
            assertThat(new Browser().postAndFollow(one, "/open/redirect?value=" + round, other))
                    .isEqualTo("" + round);
        }
    }

    private void cartInTurn() {
        Browser user = new Browser();
        for (int items = 1; items <= rounds; items++) {
            post(user, one, "/open/cart?item=" + items);

            assertThat(get(user, other, "/open/cart")).isEqualTo("" + items);
        }
    }

    private void cartDuringSlowPage() throws InterruptedException, ExecutionException {
        Browser user = new Browser();
        post(user, one, "/open/cart?item=tea");

        during(user, "/open/cart", () -> post(user, other, "/open/cart?item=jam"));

        assertThat(get(user, other, "/open/cart")).isEqualTo("2");
    }

    private void awaitedDelete() {
        for (int round = 0; round < rounds; round++) {
            String id = idOf(visitor());
            assertThat(runJob("change?id=" + id))
                    .as("the job finds the session")
                    .isEqualTo("true");

            assertThat(runJob("delete?id=" + id)).isEqualTo("true");
        }
    }

    private void burst() {
        int reads = 20 * rounds;

        assertThat(runJob("burst?reads=" + reads + "&id=" + idOf(visitor()))).isEqualTo("" + reads);
    }

    private void job() {
        Browser user = Browser.of("ada", one);
        String id = idOf(user);
        assertThat(runJob("change?id=" + id)).as("the job finds the session").isEqualTo("true");
        post(user, one, "/idle?seconds=2");

        Eventually.await("the end of the session")
                .until(() -> runJob("change?id=" + id).equals("false"));
    }

    private void backdating() {
        Browser user = Browser.of("ada", one);

        runJob("expire?id=" + idOf(user));

        assertThat(isLoggedIn(user)).isFalse();
    }

    private void logoutEverywhere(int sessions) {
        String name = unique();
        List<Browser> devices = IntStream.range(0, sessions)
                .mapToObj(device -> Browser.of(name, device % 2 == 0 ? one : other))
                .toList();
        Browser bystander = Browser.of(name + "s", one);

        runJob("logout?user=" + name);

        assertThat(devices).noneMatch(this::isLoggedIn);
        assertThat(isLoggedIn(bystander)).isTrue();
        assertThat(isLoggedIn(Browser.of(name, one))).isTrue();
    }

    private void limitOfSessions() {
        String name = "single" + unique();
        Browser laptop = Browser.of(name, one);
        Browser phone = new Browser();
        assertThat(served(() -> phone.tryLogin(name, other)).status()).isEqualTo(403);

        post(laptop, one, "/logout");
        phone.logIn(name, other);

        assertThat(get(phone, one, "/me")).isEqualTo(name);
    }

    private void listener() {
        Browser user = new Browser();
        String mark = unique();

        post(user, one, "/open/mark?value=" + mark);
        post(user, one, "/logout");

        assertThat(eventsUpTo("destroyed " + mark)).containsOnlyOnce("created " + mark, "destroyed " + mark);
    }

    private void actuator() {
        String name = unique();
        Browser user = Browser.of(name, one);
        String id = idOf(user);

        assertThat(get(new Browser(), other, "/actuator/sessions?username=" + name))
                .startsWith("{\"sessions\":[{")
                .contains("\"id\":\"" + id + "\"");
        assertThat(get(new Browser(), other, "/actuator/sessions/" + id))
                .contains("SPRING_SECURITY_CONTEXT", "\"expired\":false");
        served(() -> new Browser().delete(other, "/actuator/sessions/" + id));

        assertThat(isLoggedIn(user)).isFalse();
    }

    /** Sends more requests than Tomcat has threads, and allows each the longest default timeout of the adapters. */
    private void outage(List<Long> storePids) throws InterruptedException, ExecutionException {
        Browser user = Browser.of("ada", one);
        List<FutureTask<Answer>> pages = new ArrayList<>();
        signal("STOP", storePids);
        try {
            for (int request = 0; request < 300; request++) {
                pages.add(inBackground(() -> user.get(one, "/me")));
                Thread.sleep(50);
            }
            FutureTask<Answer> liveness = inBackground(() -> new Browser().get(one, "/open/alive"));
            Thread.sleep(2_000);
            assertThat(liveness).as("the liveness probe after 2 s").isDone();
            Thread.sleep(Duration.ofSeconds(10).toMillis());
            assertThat(pages.stream().filter(page -> !page.isDone()).count())
                    .as("requests that wait")
                    .isZero();
        } finally {
            signal("CONT", storePids);
        }
        for (FutureTask<Answer> page : pages) {
            assertThat(page.get().status()).isEqualTo(500);
        }
        assertThat(get(user, one, "/me")).isEqualTo("ada");
    }

    /** Lets another tab act while a request of the user waits at a gate. That request may then fail. */
    private void during(Browser user, String slowPage, Runnable tab) throws InterruptedException, ExecutionException {
        String gate = "?gate=" + unique();
        FutureTask<Answer> slow = inBackground(() -> user.get(one, slowPage + gate));
        post(new Browser(), one, "/open/arrival" + gate);
        tab.run();
        post(new Browser(), one, "/open/release" + gate);
        slow.get();
    }

    /** Returns a browser with a session and no login. */
    private Browser visitor() {
        Browser browser = new Browser();
        post(browser, one, "/open/mark?value=visited");
        return browser;
    }

    private List<String> eventsUpTo(String awaited) {
        return Eventually.await("the event " + awaited)
                .until(() -> get(new Browser(), one, "/jobs/events").lines().toList(), all -> all.contains(awaited));
    }

    private String runJob(String path) {
        return post(new Browser(), other, "/jobs/" + path);
    }

    private String idOf(Browser user) {
        return get(user, one, "/open/id");
    }

    private String attribute(Browser user, String name) {
        return get(user, other, "/open/attribute?name=" + name);
    }

    private boolean isLoggedIn(Browser user) {
        return served(() -> user.get(one, "/me")).status() == 200;
    }

    private static String get(Browser user, URI instance, String path) {
        return served(() -> user.get(instance, path)).body();
    }

    private static String post(Browser user, URI instance, String path) {
        return served(() -> user.post(instance, path)).body();
    }

    private static FutureTask<Answer> inBackground(Callable<Answer> request) {
        FutureTask<Answer> task = new FutureTask<>(request);
        new Thread(task, "tab").start();
        return task;
    }

    private static void signal(String signal, List<Long> pids) {
        pids.forEach(pid -> new Shell(Path.of("."))
                .run(List.of("kill", "-" + signal, pid.toString()), 10)
                .orFail());
    }

    private static String unique() {
        return UUID.randomUUID().toString();
    }
}
