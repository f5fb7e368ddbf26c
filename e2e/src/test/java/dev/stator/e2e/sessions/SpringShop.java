package dev.stator.e2e.sessions;

import dev.stator.e2e.Release;
import dev.stator.e2e.ReleaseFiles;
import dev.stator.e2e.Shell;
import dev.stator.testkit.ManualPage;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The application in {@code e2e/spring-shop}, built by Maven as a project of its own under Spring Boot's parent. */
record SpringShop(String classPath) {
    static final String BOOT_3 = "3.5.16";
    static final String BOOT_4 = "4.2.1";

    /** The properties that turn on the index of sessions by user on Stator, and the actuator's endpoint. */
    static final String INDEX = "stator.session-index-secret=the secret of the shop";

    static final String ACTUATOR = "management.endpoints.web.exposure.include=health,sessions";

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";
    private static final String SOURCES = "src/main/java/shop";

    /** No Maven repository has this version, so the application gets the jars of this build. */
    private static final String VERSION = "0-under-test";

    /** Builds the application with the dependency of docs/develop/SPRING.md, and these starters of Spring Boot. */
    static SpringShop withStator(Path directory, String boot, String... starters) throws IOException {
        Path repository = repositoryOfThisBuild(Files.createTempDirectory(directory, "repository"));
        return build(directory, boot, adapter(VERSION) + starters(starters), "-Dmaven.repo.local.tail=" + repository);
    }

    /** Builds the application with the Maven repository of a release, and leaves the user's repository without it. */
    static SpringShop withStator(Path directory, String boot, ReleaseFiles release) throws IOException {
        Path repository = release.unpackRepositoryInto(Files.createTempDirectory(directory, "repository"));
        return build(directory, boot, adapter(release.version()), "-Dmaven.repo.local.tail=" + repository);
    }

    private static String adapter(String version) {
        return ManualPage.of("develop/SPRING.md").block("xml").replace("VERSION", version);
    }

    static SpringShop withRedis(Path directory, String boot) throws IOException {
        return build(
                directory,
                boot,
                boot.equals(BOOT_3)
                        ? starters("data-redis")
                                + dependency("org.springframework.session", "spring-session-data-redis")
                        : starters("session-data-redis"));
    }

    /** Returns the application with its sessions in this store, and with further properties. */
    Application on(SessionStore store, String... properties) {
        List<String> all = new ArrayList<>(List.of("stator.endpoints=" + store.endpoints(), "stator.ca=" + store.ca()));
        all.addAll(List.of(properties));
        return with(all);
    }

    Application on(Valkey valkey, String... properties) {
        List<String> all = new ArrayList<>(List.of("spring.data.redis.url=" + valkey.url()));
        all.addAll(List.of(properties));
        return with(all);
    }

    /** Returns the application with the adapter and the client of a release. */
    SpringShop withAdapterOf(Release release, Path directory) throws IOException {
        Path checkout = Files.createTempDirectory(directory, "release");
        release.checkOut(checkout);
        String build = "./mvnw -q -B compile -pl spring-session -am -Dcompiler.checks=-proc:none -Denforcer.skip";
        new Shell(checkout).run(List.of("bash", "-c", build), 900).orFail();
        return new SpringShop(classPath.replaceAll(
                "[^:]*/stator-([a-z-]+)-" + VERSION + "\\.jar",
                Matcher.quoteReplacement(checkout.toString()) + "/$1/target/classes"));
    }

    /** Returns the application with the optimizing compiler, as users run it. */
    static Application forMeasuring(Application application) {
        return port -> {
            ProcessBuilder process = application.instance(port);
            process.command().remove(QUICK_START);
            return process;
        };
    }

    Application with(List<String> properties) {
        return port -> {
            List<String> command = new ArrayList<>(List.of("java", "-Xmx256m", "-XX:+UseSerialGC"));
            command.addAll(List.of(QUICK_START, "-cp", classPath, "shop.Shop"));
            command.addAll(List.of("--server.address=127.0.0.1", "--server.port=" + port));
            properties.forEach(property -> command.add("--" + property));
            return new ProcessBuilder(command);
        };
    }

    private static SpringShop build(Path directory, String boot, String store, String... options) throws IOException {
        Path project = Files.createTempDirectory(directory, "shop");
        Path template = ROOT.resolve("e2e/spring-shop");
        String pom = Files.readString(template.resolve("pom.xml"));
        Files.writeString(project.resolve("pom.xml"), pom.replace("BOOT", boot).replace("<!-- STORE -->", store));
        Path sources = Files.createDirectories(project.resolve(SOURCES));
        try (DirectoryStream<Path> files = Files.newDirectoryStream(template.resolve(SOURCES))) {
            for (Path file : files) {
                Files.copy(file, sources.resolve(file.getFileName()));
            }
        }

        List<String> maven = new ArrayList<>(List.of(ROOT.resolve("mvnw").toString(), "-q", "-B"));
        maven.addAll(List.of(options));
        maven.addAll(List.of("-Dmdep.outputFile=libraries", "compile", "dependency:3.9.0:build-classpath"));
        Shell shell = new Shell(project);
        shell.set("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
        shell.run(maven, 900).orFail();
        return new SpringShop(project.resolve("target/classes") + ":" + Files.readString(project.resolve("libraries")));
    }

    /** Lays out the POMs and jars as {@code ./mvnw install} would, and leaves the user's repository without them. */
    private static Path repositoryOfThisBuild(Path repository) throws IOException {
        String built = first("(?<=<revision>).*(?=</revision>)", ROOT.resolve("pom.xml"));
        for (String module : List.of("", "ring", "client", "spring-session")) {
            String artifact = module.isEmpty() ? "stator" : "stator-" + module;
            Path folder = Files.createDirectories(repository.resolve("dev/stator/" + artifact + "/" + VERSION));
            String pom = Files.readString(ROOT.resolve(module).resolve("pom.xml"));
            Files.writeString(folder.resolve(artifact + "-" + VERSION + ".pom"), pom.replace("${revision}", VERSION));
            if (!module.isEmpty()) {
                Files.copy(
                        ROOT.resolve(module + "/target/" + artifact + "-" + built + ".jar"),
                        folder.resolve(artifact + "-" + VERSION + ".jar"));
            }
        }
        return repository;
    }

    private static String starters(String... names) {
        StringBuilder dependencies = new StringBuilder();
        for (String name : names) {
            dependencies.append(dependency("org.springframework.boot", "spring-boot-starter-" + name));
        }
        return dependencies.toString();
    }

    private static String dependency(String group, String artifact) {
        return "<dependency><groupId>" + group + "</groupId><artifactId>" + artifact + "</artifactId></dependency>";
    }

    private static String first(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }
}
