package dev.stator.e2e.sessions;

import static dev.stator.e2e.sessions.Scenarios.Framework.EXPRESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.e2e.Release;
import dev.stator.e2e.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests in express-session/test, and uses their application as two instances. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExpressSessionIT {
    private Path directory;
    private ExpressShop shop;

    @AutoClose
    private SessionStore store;

    @BeforeAll
    void installAndStart(@TempDir Path temporary) throws IOException {
        directory = temporary;
        shop = ExpressShop.install(directory, Path.of(".."));
        store = SessionStore.up(directory);
    }

    @Test
    void packageHasTheRightTypesAndPassesItsTests(@TempDir Path other) {
        try (SessionStore lastWriteWins = SessionStore.withLastWriteWins(other)) {
            Shell shell = new Shell(shop.project());
            shell.set("STORE_URL", store.cluster().nodes().get(0).url());
            shell.set("STORE_NODES", store.endpoints());
            shell.set("STORE_CA", store.ca().toString());
            shell.set("LAST_WRITE_WINS_NODES", lastWriteWins.endpoints());
            shell.set("LAST_WRITE_WINS_CA", lastWriteWins.ca().toString());

            shell.run(List.of("npm", "test"), ExpressShop.GUARD_SECONDS).orFail();
        }
    }

    @TestFactory
    Stream<DynamicTest> scenarios() throws IOException {
        Instances instances = twoInstances(shop.on(store));
        return Scenarios.shortForm(instances, EXPRESS).onClose(instances::close);
    }

    /** The results of Valkey are published, whatever they are. */
    @Test
    @Tag("long")
    void everyScenarioIsRightOnStator() throws IOException {
        try (Valkey valkey = Valkey.start(directory);
                Instances instances = twoInstances(shop.on(valkey))) {
            System.out.println("Express on Valkey:");
            Scenarios.faultsOfLongForm(
                    instances, EXPRESS, List.of(valkey.process().pid()));
        }
        try (Instances instances = twoInstances(shop.on(store))) {
            System.out.println("Express on Stator:");
            assertThat(Scenarios.faultsOfLongForm(instances, EXPRESS, store.pids()))
                    .isEmpty();
        }
    }

    @Test
    void instancesOfAReleaseWithoutTheIndexShareTheirSessions(@TempDir Path checkout) throws Exception {
        Release.SIXTH.checkOut(checkout);
        ExpressShop released = ExpressShop.install(directory, checkout);
        try (Instances instances = Instances.start(directory, released.on(store), shop.on(store))) {
            MixedAdapters.check(instances);
        }
    }

    @Test
    @Tag("long")
    void requestsAreMeasuredBesideValkey(@TempDir Path other) throws IOException, InterruptedException {
        try (Valkey valkey = Valkey.start(other);
                SessionStore measured = SessionStore.forMeasuring(other);
                Instances instances = Instances.start(other, shop.on(measured), shop.on(valkey))) {
            RequestTimes.print("Express", instances.url(0), instances.url(1));
        }
    }

    @Test
    void logoutsWinWhileANodeIsKilled() throws IOException, InterruptedException, ExecutionException {
        raceWithStator(100);
    }

    @Test
    @Tag("long")
    void aThousandLogoutsWinWhileNodesAreKilled() throws IOException, InterruptedException, ExecutionException {
        raceWithStator(1_000);
    }

    /** Prints the figures for docs/reference/BENCHMARKS.md. The server is not killed, since it has the only copy. */
    @Test
    @Tag("long")
    void sameRaceRunsWithConnectRedisOnValkey() throws IOException, InterruptedException, ExecutionException {
        try (Valkey valkey = Valkey.start(directory);
                Instances instances = twoInstances(shop.on(valkey))) {
            Race.Result result = Race.run(instances, 1_000);

            System.out.println("connect-redis on Valkey: " + result);
            assertThat(result.tabPairs()).isPositive();
        }
    }

    private void raceWithStator(int races) throws IOException, InterruptedException, ExecutionException {
        try (Instances instances = twoInstances(shop.on(store))) {
            Race.Result result = store.raceWhileNodesAreKilled(instances, races);

            System.out.println("stator-express-session: " + result);
            result.assertNoUserWasHarmed();
        }
    }

    private Instances twoInstances(Application application) throws IOException {
        return Instances.start(directory, application, application);
    }
}
