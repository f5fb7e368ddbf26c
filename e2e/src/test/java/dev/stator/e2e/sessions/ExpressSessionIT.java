package dev.stator.e2e.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.stator.e2e.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Installs the store for express-session from its tarball, beside a copy of express-session/test, and runs that. */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExpressSessionIT {
    private static final int GUARD_SECONDS = 600;
    private static final String INSTALL = """
            set -e
            find "$PACKAGE/test" -maxdepth 1 -type f -exec cp {} . ';'
            npm install --no-save --prefer-offline --ignore-scripts --no-audit "./$(npm pack --silent "$PACKAGE")"
            """;

    private Path project;
    private Shell shell;

    @AutoClose
    private SessionStore store;

    @BeforeAll
    void installAndStart(@TempDir Path directory) throws IOException {
        project = Files.createDirectory(directory.resolve("project"));
        shell = new Shell(project);
        assumeThat(bash("type npm openssl && node -e 'process.exit(parseInt(process.versions.node) < 20 ? 1 : 0)'")
                        .exit())
                .as("Node.js 20 or newer, npm and OpenSSL are installed")
                .isZero();
        shell.set("PACKAGE", Path.of("..", "express-session").toRealPath().toString());
        bash(INSTALL).orFail();
        store = SessionStore.up(directory);
    }

    @Test
    void packageHasTheRightTypesAndPassesItsTests(@TempDir Path directory) {
        try (SessionStore lastWriteWins = SessionStore.withLastWriteWins(directory)) {
            shell.set("STORE_URL", store.cluster().nodes().get(0).url());
            shell.set("STORE_NODES", store.endpoints());
            shell.set("STORE_CA", store.ca().toString());
            shell.set("LAST_WRITE_WINS_NODES", lastWriteWins.endpoints());
            shell.set("LAST_WRITE_WINS_CA", lastWriteWins.ca().toString());

            bash("npm test").orFail();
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

    /** Prints the figures for docs/SESSIONS.md. The server is not killed, since it has the only copy. */
    @Test
    @Tag("long")
    void sameRaceRunsWithConnectRedisOnValkey() throws IOException, InterruptedException, ExecutionException {
        try (Valkey valkey = Valkey.start(project);
                Instances instances = twoInstances(valkey.url())) {
            Race.Result result = Race.run(instances, 1_000);

            System.out.println("connect-redis on Valkey: " + result);
            assertThat(result.tabPairs()).isPositive();
        }
    }

    private void raceWithStator(int races) throws IOException, InterruptedException, ExecutionException {
        try (Instances instances = twoInstances(store.endpoints(), store.ca().toString())) {
            Race.Result result = store.raceWhileNodesAreKilled(instances, races);

            System.out.println("stator-express-session: " + result);
            assertThat(result.tabPairs()).isPositive();
            assertThat(result)
                    .extracting(
                            Race.Result::returned,
                            Race.Result::broken,
                            Race.Result::loggedOut,
                            Race.Result::lostAttributes)
                    .containsOnly(0);
        }
    }

    private Instances twoInstances(String... storeArguments) throws IOException {
        Application application = port -> {
            List<String> command = new ArrayList<>(List.of("node", "application.mjs", Integer.toString(port)));
            command.addAll(List.of(storeArguments));
            return new ProcessBuilder(command).directory(project.toFile());
        };
        return Instances.start(project, application, application);
    }

    private Shell.Result bash(String script) {
        return shell.run(List.of("bash", "-c", script), GUARD_SECONDS);
    }
}
