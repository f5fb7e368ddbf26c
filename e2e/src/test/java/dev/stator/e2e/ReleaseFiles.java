package dev.stator.e2e;

import dev.stator.testkit.Eventually;
import dev.stator.testkit.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files that {@code ./release} writes in a clone of this repository, and the registry on loopback to which it has
 * pushed. The tests of a JVM share them, and the registry stops with that JVM.
 */
public record ReleaseFiles(Path checkout, String version, String registry) {
    public static final Path CRANE = Path.of("/usr/local/bin/crane");

    private static final int BUILD_SECONDS_MAX = 1800;
    private static @Nullable ReleaseFiles shared;

    public static synchronized ReleaseFiles built() throws IOException {
        if (shared == null) {
            shared = build(
                    Files.createTempDirectory(Path.of("target"), "release").toRealPath());
        }
        return shared;
    }

    private static ReleaseFiles build(Path checkout) throws IOException {
        Shell shell = new Shell(checkout);
        String registry = startRegistry(shell) + "/team";
        shell.bash("git clone -q '" + Path.of("..").toRealPath() + "' .", 60).orFail();
        shell.bash("./release --architectures amd64 --registry " + registry, BUILD_SECONDS_MAX)
                .orFail();
        String version = Files.readString(checkout.resolve("pom.xml"))
                .replaceFirst("(?s).*<revision>(.*?)(-SNAPSHOT)?</revision>.*", "$1");
        return new ReleaseFiles(checkout, version, registry);
    }

    private static String startRegistry(Shell shell) throws IOException {
        String address = "127.0.0.1:" + TestPorts.free();
        Process registry = new ProcessBuilder(CRANE.toString(), "registry", "serve", "--address", address)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(registry::destroy));
        Eventually.await("the registry")
                .until(() -> shell.bash("crane catalog " + address, 60).exit() == 0);
        return address;
    }

    public Path folder() {
        return checkout.resolve("target/release");
    }

    /** @param name the name of a file, with the word {@code VERSION} in place of the version */
    public Path file(String name) {
        return folder().resolve(name.replace("VERSION", version));
    }

    /** Returns the folder of the Maven repository. */
    public Path unpackRepositoryInto(Path directory) {
        unpack("stator-repository-VERSION.tar.gz", directory);
        return directory.resolve("stator-repository");
    }

    /** Returns the folder that has the launcher. */
    public Path unpackProgramInto(Path directory) {
        unpack("stator-VERSION.tar.gz", directory);
        return directory.resolve("stator-" + version);
    }

    private void unpack(String name, Path directory) {
        new Shell(directory)
                .run(List.of("tar", "xzf", file(name).toString()), 120)
                .orFail();
    }
}
