package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the Java client from a clone of this repository, by the command of docs/develop/JAVA-CLIENT.md, and runs the
 * program of that page in a project of its own.
 */
@Tag("long")
class ClientLibraryIT {
    private static final Pattern INSTALL = Pattern.compile("(?m)^\\./mvnw install .*$");
    private static final Pattern PROGRAM = Pattern.compile("(?s)```java\n(.*?)```");
    private static final Pattern DEPENDENCY = Pattern.compile("(?s)<dependency>.*?</dependency>");

    private static final Pattern VERSION = Pattern.compile("<revision>(.*)</revision>");

    @TempDir
    private Path directory;

    @Test
    void projectOutsideTheRepositoryUsesTheClient() throws IOException {
        Path root = Path.of("..").toRealPath();
        assumeThat(root.resolve(".git")).as("a git repository").exists();
        String docs = Files.readString(root.resolve("docs/develop/JAVA-CLIENT.md"));
        Path project = Files.createDirectories(directory.resolve("project"));
        Path repository = directory.resolve("repository");
        // New artifacts go to the folder "repository". Libraries come from the user's own Maven repository.
        String maven = " -q -B -ntp -Dmaven.repo.local=" + repository + " -Dmaven.repo.local.tail="
                + System.getProperty("user.home") + "/.m2/repository";
        String version = first(VERSION, Files.readString(root.resolve("pom.xml")));
        Files.writeString(
                project.resolve("pom.xml"), pom(first(DEPENDENCY, docs).replace("VERSION", version)));
        try (Cluster cluster = Cluster.up(directory, "")) {
            Files.writeString(
                    Files.createDirectories(project.resolve("src/main/java")).resolve("Breakfast.java"),
                    program(first(PROGRAM, docs), cluster));

            Shell shell = Shell.in(directory);
            shell.bash("git clone -q --depth 1 'file://" + root + "' clone", 60).orFail();
            shell.bash("cd clone && " + first(INSTALL, docs) + maven, 900).orFail();
            shell.bash(
                            "cd project && ../clone/mvnw compile dependency:3.9.0:copy-dependencies "
                                    + "-DincludeScope=runtime"
                                    + maven,
                            600)
                    .orFail();
            Shell.Result run = shell.bash("cd project && java -cp 'target/classes:target/dependency/*' Breakfast", 60);

            assertThat(run.orFail().out()).isEqualTo("milk\n");
        }
        Path installed = repository.resolve("dev/stator/stator-client/" + version + "/stator-client-" + version);
        for (String suffix : new String[] {".jar", "-sources.jar"}) {
            assertThat(Path.of(installed + suffix)).isNotEmptyFile();
        }
    }

    private static String pom(String dependency) {
        return """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>example</groupId>
                  <artifactId>breakfast</artifactId>
                  <version>1</version>
                  <properties>
                    <maven.compiler.release>17</maven.compiler.release>
                    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
                  </properties>
                  <dependencies>%s</dependencies>
                  <build><plugins>
                    <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version></plugin>
                    <plugin><artifactId>maven-resources-plugin</artifactId><version>3.3.1</version></plugin>
                  </plugins></build>
                </project>
                """.formatted(dependency);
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

    private static String first(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        assertThat(matcher.find()).as("a match of " + pattern).isTrue();
        return matcher.group(matcher.groupCount());
    }
}
