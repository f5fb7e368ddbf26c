package dev.stator.e2e.sessions;

import static dev.stator.e2e.sessions.Scenarios.Framework.SPRING;
import static dev.stator.e2e.sessions.SpringShop.ACTUATOR;
import static dev.stator.e2e.sessions.SpringShop.BOOT_3;
import static dev.stator.e2e.sessions.SpringShop.BOOT_4;
import static dev.stator.e2e.sessions.SpringShop.INDEX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.e2e.Release;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the long form of the scenarios on Stator and on Valkey, and measures requests on both. */
@Tag("long")
class SpringScenariosIT {
    @TempDir
    private Path directory;

    /** The results of Valkey are published, whatever they are. */
    @ParameterizedTest
    @ValueSource(strings = {BOOT_3, BOOT_4})
    void everyScenarioIsRightOnStator(String boot) throws IOException {
        try (Valkey valkey = Valkey.start(directory)) {
            String indexed = "spring.session." + (boot.equals(BOOT_3) ? "" : "data.") + "redis.repository-type=indexed";
            Application shop = SpringShop.withRedis(directory, boot).on(valkey, indexed, ACTUATOR);
            try (Instances instances = Instances.start(directory, shop, shop)) {
                System.out.println("Spring Boot " + boot + " on Valkey:");
                Scenarios.faultsOfLongForm(
                        instances, SPRING, List.of(valkey.process().pid()));
            }
        }
        try (SessionStore store = SessionStore.up(directory)) {
            Application shop = SpringShop.withStator(directory, boot).on(store, INDEX, ACTUATOR);
            try (Instances instances = Instances.start(directory, shop, shop)) {
                System.out.println("Spring Boot " + boot + " on Stator:");
                assertThat(Scenarios.faultsOfLongForm(instances, SPRING, store.pids()))
                        .isEmpty();
            }
        }
    }

    @Test
    void instancesOfAReleaseWithoutTheIndexShareTheirSessions() throws Exception {
        SpringShop shop = SpringShop.withStator(directory, BOOT_4);
        SpringShop released = shop.withAdapterOf(Release.SIXTH, directory);
        try (SessionStore store = SessionStore.up(directory);
                Instances instances = Instances.start(directory, released.on(store), shop.on(store, INDEX))) {
            MixedAdapters.check(instances);
        }
    }

    @Test
    void runningInstanceFollowsItsCaFile() throws IOException, InterruptedException {
        Path another = Path.of("../client/src/test/resources/dev/stator/client/fake-node.pem");
        Path ca = Files.copy(another, directory.resolve("mounted.crt"));
        try (SessionStore store = SessionStore.up(directory)) {
            Application shop = SpringShop.withStator(directory, BOOT_4)
                    .with(List.of("stator.endpoints=" + store.endpoints(), "stator.ca=" + ca));
            try (Instances instances = Instances.start(directory, shop)) {
                URI url = instances.url(0);
                assertThat(new Browser().tryLogin("ada", url).status()).isEqualTo(500);

                Files.copy(store.ca(), ca, StandardCopyOption.REPLACE_EXISTING);

                Browser user = Browser.of("ada", url);
                assertThat(Browser.served(() -> user.get(url, "/me")).body()).isEqualTo("ada");
            }
        }
    }

    @Test
    void requestsAreMeasuredBesideValkey() throws Exception {
        try (Valkey valkey = Valkey.start(directory);
                SessionStore store = SessionStore.forMeasuring(directory);
                Instances instances = Instances.start(
                        directory,
                        SpringShop.forMeasuring(
                                SpringShop.withStator(directory, BOOT_4).on(store)),
                        SpringShop.forMeasuring(
                                SpringShop.withRedis(directory, BOOT_4).on(valkey)))) {
            RequestTimes.print("Spring Boot " + BOOT_4, instances.url(0), instances.url(1));
        }
    }
}
