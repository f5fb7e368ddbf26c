package dev.stator.e2e.sessions;

import static dev.stator.e2e.sessions.SpringShop.BOOT_3;
import static dev.stator.e2e.sessions.SpringShop.BOOT_4;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.testkit.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the rows of Spring in the table of docs/reference/BENCHMARKS.md, and tries starts that need an application
 * each.
 */
@Tag("long")
class SpringRaceIT {
    private static final int RACES = 1_000;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void everyLogoutWinsWhileNodesAreKilled(String boot) throws Exception {
        SpringShop shop = SpringShop.withStator(directory, boot);
        try (SessionStore store = SessionStore.up(directory);
                Instances instances = Instances.start(directory, shop.on(store), shop.on(store))) {
            Race.Result result = store.raceWhileNodesAreKilled(instances, RACES);

            System.out.println("Spring Boot " + boot + " on Stator: " + result);
            result.assertNoUserWasHarmed();
        }
    }

    /** The result is published, whatever it is. */
    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void sameRaceRunsOnValkey(String boot) throws Exception {
        try (Valkey valkey = Valkey.start(directory)) {
            Application shop = SpringShop.withRedis(directory, boot).on(valkey);
            try (Instances instances = Instances.start(directory, shop, shop)) {
                Race.Result result = Race.run(instances, RACES);

                System.out.println("Spring Boot " + boot + " on Valkey: " + result);
                assertThat(result.races()).isEqualTo(RACES);
            }
        }
    }

    /** That starter brings Spring Boot's own configuration of the filter and the cookie, and another repository. */
    @Test
    void applicationThatStillHasTheStarterForRedisUsesStator() throws IOException {
        SpringShop shop = SpringShop.withStator(directory, BOOT_4, "session-data-redis");
        try (SessionStore store = SessionStore.up(directory);
                Instances instances = Instances.start(
                        directory,
                        shop.on(
                                store,
                                "spring.data.redis.host=127.0.0.1",
                                "spring.data.redis.port=" + TestPorts.free()))) {
            Browser user = Browser.of("ada", instances.url(0));

            assertThat(user.cookies).containsOnlyKeys("SESSION");
            assertThat(Browser.served(() -> user.get(instances.url(0), "/me")).body())
                    .isEqualTo("ada");
        }
    }

    @Test
    void storeWithLastWriteWinsFailsTheStart() throws IOException {
        SpringShop shop = SpringShop.withStator(directory, BOOT_4);
        try (SessionStore store = SessionStore.withLastWriteWins(directory)) {
            assertThatThrownBy(() -> Instances.start(directory, shop.on(store)).close())
                    .hasMessageContaining("set stator.endpoints to a store with conflictResolution: Siblings");
        }
    }
}
