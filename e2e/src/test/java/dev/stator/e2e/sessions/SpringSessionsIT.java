package dev.stator.e2e.sessions;

import static dev.stator.e2e.sessions.Browser.served;
import static dev.stator.e2e.sessions.Scenarios.Framework.SPRING;
import static dev.stator.e2e.sessions.SpringShop.BOOT_3;
import static dev.stator.e2e.sessions.SpringShop.BOOT_4;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.e2e.sessions.Browser.Answer;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses an application of Spring Boot 3 and one of Spring Boot 4, each as two instances, on one store. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() sets the store
class SpringSessionsIT {
    private static final String COOKIE = "SHOP";

    private final Map<String, Instances> shops = new LinkedHashMap<>();
    private SessionStore store;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        store = SessionStore.up(directory);
        for (String boot : List.of(BOOT_3, BOOT_4)) {
            Application shop = SpringShop.withStator(directory, boot)
                    .on(
                            store,
                            SpringShop.INDEX,
                            SpringShop.ACTUATOR,
                            "stator.session-prefix=" + boot + ":",
                            "management.endpoint.health.show-components=always",
                            "server.servlet.session.timeout=45m",
                            "server.servlet.session.cookie.name=" + COOKIE,
                            "server.servlet.session.cookie.secure=true",
                            "server.servlet.session.cookie.same-site=strict");
            shops.put(boot, Instances.start(directory, shop, shop));
        }
    }

    @AfterAll
    void stop() {
        shops.values().forEach(Instances::close);
        store.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void logoutsWinAndTabsKeepTheirAttributesWhileNodesAreKilled(String boot) throws Exception {
        Race.Result result = store.raceWhileNodesAreKilled(shop(boot), 40);

        result.assertNoUserWasHarmed();
    }

    @TestFactory
    Stream<DynamicContainer> scenarios() {
        return shops.keySet().stream().map(boot -> dynamicContainer(boot, Scenarios.shortForm(shop(boot), SPRING)));
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void loginChangesTheSessionId(String boot) {
        Browser user = new Browser();
        served(() -> user.get(shop(boot).url(0), "/me"));
        Browser before = user.copy();

        user.logIn("ada", shop(boot).url(1));

        assertThat(user.cookies.get(COOKIE)).isNotEqualTo(Objects.requireNonNull(before.cookies.get(COOKIE)));
        assertThat(served(() -> user.get(shop(boot).url(0), "/me")).body()).isEqualTo("ada");
        assertThat(served(() -> before.get(shop(boot).url(0), "/me")).status()).isEqualTo(401);
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void settingsOfSpringBootApply(String boot) {
        URI url = shop(boot).url(0);
        Browser user = Browser.of("ada", url);

        assertThat(served(() -> user.post(url, "/idle")).body()).isEqualTo("2700");
        assertThat(served(() -> new Browser().get(url, "/me")).setCookies())
                .singleElement()
                .asString()
                .startsWith(COOKIE + "=")
                .contains("; Secure", "; HttpOnly", "; SameSite=Strict");
    }

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void sessionEndsAfterAShortenedIdleTime(String boot) {
        URI url = shop(boot).url(0);
        Browser user = Browser.of("ada", url);

        served(() -> user.post(url, "/idle?seconds=1"));

        Eventually.await("the end of the session")
                .pollInterval(Duration.ofMillis(1_200)) // each request renews it
                .until(() -> user.get(url, "/me").status() == 401);
    }

    @Test
    void attributesMayHaveAnyName() throws IOException {
        URI url = shop(BOOT_4).url(0);
        Browser user = Browser.of("ada", url);
        List<String> names = List.of("created", "maxIdle", "", "a\"\\/\0\n b", "ü😀", "n".repeat(502));

        for (String name : names) {
            served(() -> user.post(url, "/slow?millis=0&value=1&name=" + URLEncoder.encode(name, UTF_8)));
        }

        assertThat(new ObjectMapper()
                        .readTree(served(() -> user.get(url, "/attributes")).body())
                        .fieldNames())
                .toIterable()
                .containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void cookiesThatNameNoSessionAreNotLoggedIn() {
        for (String id : List.of("../../store", "?key=a b", "\0\r\n", "ü".repeat(1_500))) {
            Browser user = new Browser();
            user.cookies.put(COOKIE, Base64.getEncoder().encodeToString(id.getBytes(UTF_8)));

            assertThat(served(() -> user.get(shop(BOOT_4).url(0), "/me")).status())
                    .isEqualTo(401);
        }
    }

    @Test
    void siblingsThatAnotherProgramHasPutAreAnError() throws Exception {
        byte[] id = "taken".getBytes(UTF_8);
        Key key = Key.of(BOOT_4 + ":"
                + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(id)));
        try (StatorClient client = store.cluster().patientClient()) {
            var absent = (ReadResult.NotFound) client.blocking().get(key);
            client.blocking().put(key, "{}".getBytes(UTF_8), WriteOptions.PLAIN.withContext(absent.context()));
            client.blocking().put(key, "[]".getBytes(UTF_8), WriteOptions.PLAIN.withContext(absent.context()));
            assertThat(client.blocking().get(key)).isInstanceOf(ReadResult.Siblings.class);
        }
        Browser user = new Browser();
        user.cookies.put(COOKIE, Base64.getEncoder().encodeToString(id));

        assertThat(user.get(shop(BOOT_4).url(0), "/me").status()).isEqualTo(500);
    }

    @Test
    void unreachableStoreIsAnErrorAndNoLogout() throws InterruptedException {
        Map<URI, Browser> users = new LinkedHashMap<>();
        shops.values().forEach(shop -> users.put(shop.url(0), Browser.of("ada", shop.url(0))));
        List<Answer> pages = new ArrayList<>();
        List<Answer> healths = new ArrayList<>();

        store.cluster().kill(0);
        store.cluster().kill(1);
        try {
            for (Map.Entry<URI, Browser> user : users.entrySet()) {
                pages.add(user.getValue().get(user.getKey(), "/me"));
                healths.add(new Browser().get(user.getKey(), "/actuator/health"));
            }
        } finally {
            store.cluster().start(0);
            store.cluster().start(1);
        }

        assertThat(pages).extracting(Answer::status).containsOnly(500);
        assertThat(healths).extracting(Answer::body).allMatch(body -> body.contains(health("DOWN")));
        users.forEach((url, user) -> {
            assertThat(served(() -> user.get(url, "/me")).body()).isEqualTo("ada");
            assertThat(served(() -> user.get(url, "/actuator/health")).body()).contains(health("UP"));
        });
    }

    private static String health(String status) {
        return "\"stator\":{\"status\":\"" + status + "\"}";
    }

    private Instances shop(String boot) {
        return Objects.requireNonNull(shops.get(boot));
    }
}
