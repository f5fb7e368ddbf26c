package dev.stator.e2e.sessions;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.stator.e2e.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A copy of {@code express-session/test}, beside which the store for express-session is installed from its tarball. */
record ExpressShop(Path project) {
    static final int GUARD_SECONDS = 600;

    private static final String HAS_TOOLS =
            "type npm openssl && node -e 'process.exit(parseInt(process.versions.node) < 20 ? 1 : 0)'";
    private static final String INSTALL = """
            set -e
            find "$TESTS" -maxdepth 1 -type f -exec cp {} . ';'
            npm install --no-save --prefer-offline --ignore-scripts --no-audit "./$(npm pack --silent "$PACKAGE")"
            """;

    /** Installs the package of a checkout, or skips the test without Node.js. */
    static ExpressShop install(Path directory, Path checkout) throws IOException {
        return installPackage(directory, checkout.resolve("express-session"));
    }

    /** @param source the folder of the package, or its tarball */
    static ExpressShop installPackage(Path directory, Path source) throws IOException {
        Path project = Files.createTempDirectory(directory, "project");
        Shell shell = new Shell(project);
        assumeThat(shell.run(List.of("bash", "-c", HAS_TOOLS), GUARD_SECONDS).exit())
                .as("Node.js 26 or newer, npm and OpenSSL are installed")
                .isZero();
        shell.set("TESTS", Path.of("../express-session/test").toRealPath().toString());
        shell.set("PACKAGE", source.toRealPath().toString());
        shell.run(List.of("bash", "-c", INSTALL), GUARD_SECONDS).orFail();
        return new ExpressShop(project);
    }

    Application on(SessionStore store) {
        return with(store.endpoints(), store.ca().toString());
    }

    Application on(Valkey valkey) {
        return with(valkey.url());
    }

    private Application with(String... storeArguments) {
        return port -> {
            List<String> command = new ArrayList<>(List.of("node", "application.mjs", Integer.toString(port)));
            command.addAll(List.of(storeArguments));
            return new ProcessBuilder(command).directory(project.toFile());
        };
    }
}
