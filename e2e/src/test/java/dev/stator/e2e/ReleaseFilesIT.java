package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.stator.testkit.ManualPage;
import dev.stator.testkit.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks {@code ./release} and its files, and runs the Java client's first program with the archive's store. */
@Tag("long")
class ReleaseFilesIT {
    private final ReleaseFiles release;
    private final Shell inCheckout;

    @TempDir
    private Path directory;

    ReleaseFilesIT() throws IOException {
        release = ReleaseFiles.built();
        inCheckout = new Shell(release.checkout());
    }

    @Test
    void releaseHasTheFilesOfTheManualEachWithItsChecksum() throws IOException {
        List<String> documented = ManualPage.of("internals/RELEASE.md")
                .section("Release")
                .text()
                .lines()
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.split("`", -1)[1].replace("ARCHITECTURE", "amd64"))
                .flatMap(name -> Stream.of("node", "operator", "cli").map(image -> name.replace("NAME", image)))
                .distinct()
                .toList();

        String checked = inCheckout
                .bash("cd target/release && sha256sum -c SHA256SUMS", 120)
                .orFail()
                .out();

        try (Stream<Path> files = Files.list(release.folder())) {
            assertThat(files)
                    .containsExactlyInAnyOrderElementsOf(
                            documented.stream().map(release::file).toList());
        }
        assertThat(checked.lines()).hasSize(documented.size() - 1);
    }

    /** The configuration of an image has the checksums of its layers. */
    @ParameterizedTest
    @ValueSource(strings = {"node", "operator", "cli"})
    void registryHasTheImageOfTheFileWithItsLabels(String name) throws IOException {
        String image = release.registry() + "/stator-" + name + ":" + release.version();
        Path file = release.file("stator-" + name + "-VERSION-amd64.image.tar");

        String pushed = inCheckout
                .bash("crane config --platform linux/amd64 " + image, 60)
                .orFail()
                .out();

        assertThat(pushed)
                .isEqualTo(inCheckout
                        .bash("tar xOf '" + file + "' config.json", 60)
                        .orFail()
                        .out());
        JsonNode labels = new ObjectMapper().readTree(pushed).at("/config/Labels");
        assertThat(labels.path("org.opencontainers.image.title").asText()).startsWith("Stator");
        assertThat(labels.path("org.opencontainers.image.version").asText()).isEqualTo(release.version());
        assertThat(labels.path("org.opencontainers.image.revision").asText())
                .isEqualTo(inCheckout
                        .bash("git rev-parse --short=8 HEAD", 60)
                        .out()
                        .strip());
    }

    @Test
    void missingBaseImageOrRegistryEndsTheCommandBeforeItBuilds() {
        String nobody = "127.0.0.1:" + TestPorts.free();

        Shell.Result base = inCheckout.bash("STATOR_IMAGE_BASE=" + nobody + "/java ./release", 600);
        Shell.Result registry = inCheckout.bash("./release --registry " + nobody, 600);

        assertThat(List.of(base.exit(), registry.exit())).containsOnly(1);
        assertThat(base.err()).contains("the base image is not available").doesNotContain("building");
        assertThat(registry.err())
                .contains("the registry " + nobody + " does not answer")
                .doesNotContain("building");
        assertThat(release.file("SHA256SUMS")).as("the earlier release").exists();
    }

    @Test
    void versionThatTheRegistryHasIsNotReplaced() {
        Shell.Result again = inCheckout.bash("./release --registry " + release.registry(), 600);

        assertThat(again.exit()).isOne();
        assertThat(again.err()).contains("already has the version " + release.version());
    }

    @Test
    void missingLoginEndsTheCommandBeforeItBuilds() throws IOException {
        HttpServer registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"registry\"");
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        });
        registry.start();
        try {
            String host = "127.0.0.1:" + registry.getAddress().getPort();

            Shell.Result result = inCheckout.bash("./release --registry " + host + "/team", 600);

            assertThat(result.exit()).isOne();
            assertThat(result.err()).contains("crane auth login " + host).doesNotContain("building");
        } finally {
            registry.stop(0);
        }
    }

    @Test
    void chartAndManifestNameTheRegistry() {
        String values = "tar xzOf '" + release.file("stator-VERSION.tgz") + "' stator/values.yaml";

        assertThat(inCheckout.bash(values, 60).orFail().out()).contains("registry: \"" + release.registry() + "\"");
        assertThat(release.file("install.yaml"))
                .content()
                .contains(Stream.of("operator", "node", "cli")
                        .map(name -> release.registry() + "/stator-" + name + ":" + release.version())
                        .toList());
    }

    @Test
    void repositoryHasOnlyTheLibrariesWithTheirSourcesAndJavadoc() throws IOException {
        Path group = release.unpackRepositoryInto(directory).resolve("dev/stator");

        List<String> libraries = List.of("stator-ring", "stator-client", "stator-spring-session");
        for (String library : libraries) {
            for (String suffix : List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar")) {
                String name = library + "-" + release.version() + suffix;
                assertThat(group.resolve(library).resolve(release.version()).resolve(name))
                        .isNotEmptyFile();
            }
        }
        try (Stream<Path> artifacts = Files.list(group)) {
            assertThat(artifacts).as("the libraries and their parent").hasSize(libraries.size() + 1);
        }
    }

    @Test
    void programOfTheManualUsesTheClientAndAStoreOfTheArchive() throws IOException {
        ManualPage page = ManualPage.of("develop/JAVA-CLIENT.md");
        Path project = Files.createDirectories(directory.resolve("project"));
        release.unpackRepositoryInto(project);
        Files.writeString(
                project.resolve("pom.xml"),
                pom(
                        page.block("xml").replace("VERSION", release.version()),
                        ManualPage.of("internals/RELEASE.md").block("xml")));
        // New artifacts go to the folder "cache". Other libraries come from the user's own Maven repository.
        String maven = release.checkout().resolve("mvnw") + " -q -B -ntp -Dmaven.repo.local=cache"
                + " -Dmaven.repo.local.tail=" + System.getProperty("user.home") + "/.m2/repository";
        Shell shell = Shell.in(directory, release.unpackProgramInto(directory));

        try (Cluster cluster = Cluster.up(shell, directory, "")) {
            Files.writeString(
                    Files.createDirectories(project.resolve("src/main/java")).resolve("Breakfast.java"),
                    program(page.block("java"), cluster));
            shell.bash("cd project && " + maven + " compile dependency:3.9.0:copy-dependencies", 600)
                    .orFail();
            Shell.Result run = shell.bash("cd project && java -cp 'target/classes:target/dependency/*' Breakfast", 60);

            assertThat(run.orFail().out()).isEqualTo("milk\n");
        }
        assertThat(shell.bash("./stator --version", 60).out()).isEqualTo("stator " + release.version() + "\n");
    }

    private static String pom(String dependency, String repositories) {
        return """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>example</groupId>
                  <artifactId>breakfast</artifactId>
                  <version>1</version>
                  <properties>
                    <maven.compiler.release>25</maven.compiler.release>
                    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
                  </properties>
                  <dependencies>%s</dependencies>
                  %s
                  <build><plugins>
                    <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version></plugin>
                    <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
                  </plugins></build>
                </project>
                """.formatted(dependency, repositories);
    }

    private static String program(String lines, Cluster cluster) {
        return """
                import static java.nio.charset.StandardCharsets.UTF_8;

                import dev.stator.client.*;
                import dev.stator.ring.Key;
                import java.nio.file.*;
                import java.util.List;

                class Breakfast {
                    public static void main(String[] arguments) throws Exception {
                %s
                    }
                }
                """.formatted(lines.replace("https://cart:8443", cluster.node(0).url())
                .replace("ca.crt", cluster.ca().toString()));
    }
}
