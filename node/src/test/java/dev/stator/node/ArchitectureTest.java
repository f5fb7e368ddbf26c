package dev.stator.node;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.testkit.ArchitectureRules;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks which packages of the node may import each other, and that protocol packages use no clocks, threads or
 * adapters. So the simulator runs the same code as a real node.
 */
class ArchitectureTest extends ArchitectureRules {
    private static final Set<String> PROTOCOL_PACKAGES = Set.of(
            "version",
            "message",
            "port",
            "view",
            "record",
            "coordinator",
            "replica",
            "handoff",
            "compare",
            "antientropy",
            "transfer",
            "listing",
            "link",
            "membership",
            "rollback",
            "kernel");

    private static final Map<String, Set<String>> MAP = Map.ofEntries(
            Map.entry("version", Set.of()),
            Map.entry("message", Set.of("version")),
            Map.entry("port", Set.of("version", "message")),
            Map.entry("view", Set.of("message")),
            Map.entry("record", Set.of("version", "message", "port")),
            Map.entry("coordinator", Set.of("version", "message", "port", "view", "record", "handoff")),
            Map.entry("replica", Set.of("version", "message", "port", "view", "record", "handoff")),
            Map.entry("handoff", Set.of("version", "message", "port", "view", "record")),
            Map.entry("compare", Set.of("version", "message", "port")),
            Map.entry("antientropy", Set.of("version", "message", "port", "view", "record", "compare")),
            Map.entry("link", Set.of("version", "message", "port", "view", "record", "compare")),
            Map.entry("transfer", Set.of("version", "message", "port", "view")),
            Map.entry("listing", Set.of("version", "message", "port", "view", "handoff")),
            Map.entry("membership", Set.of("version", "message", "port", "view")),
            Map.entry("rollback", Set.of("version", "message", "port", "view", "membership")),
            Map.entry("kernel", PROTOCOL_PACKAGES),
            Map.entry("wire", Set.of("version", "message", "port", "rollback", "kernel")),
            Map.entry("linkwire", Set.of("version", "message", "port", "kernel", "wire")),
            Map.entry("rocks.threads", Set.of()),
            Map.entry("rocks.encoding", Set.of("version", "port")),
            Map.entry("rocks.directory", Set.of("version", "kernel")),
            Map.entry("rocks.index", rocksPackages("threads", "encoding")),
            Map.entry("rocks.commit", rocksPackages("threads", "encoding", "directory", "index")),
            Map.entry("rocks.database", rocksPackages("threads", "encoding", "directory", "index", "commit")),
            Map.entry("rocks.space", rocksPackages("threads", "encoding", "directory", "index", "database")),
            Map.entry(
                    "rocks", rocksPackages("threads", "encoding", "directory", "index", "commit", "database", "space")),
            Map.entry("http.message", Set.of("version", "message", "port")),
            Map.entry("http.connection", Set.of("message", "port", "http.message")),
            Map.entry("http.key", Set.of("version", "message", "port", "kernel", "http.message")),
            Map.entry(
                    "http.batch", Set.of("version", "message", "port", "http.message", "http.connection", "http.key")),
            Map.entry(
                    "http",
                    Set.of(
                            "version",
                            "message",
                            "port",
                            "view",
                            "kernel",
                            "http.message",
                            "http.connection",
                            "http.key",
                            "http.batch")),
            Map.entry(
                    "http.admin",
                    Set.of(
                            "build",
                            "version",
                            "message",
                            "port",
                            "view",
                            "kernel",
                            "http.message",
                            "http.connection",
                            "http")),
            Map.entry("build", Set.of()),
            Map.entry("tls", Set.of("version", "message", "port", "kernel")),
            Map.entry("system", Set.of("port", "kernel")),
            Map.entry("config", Set.of("kernel", "http")),
            Map.entry(
                    "warmup",
                    Set.of(
                            "version",
                            "message",
                            "port",
                            "view",
                            "kernel",
                            "wire",
                            "http.message",
                            "http.connection",
                            "http",
                            "http.admin",
                            "tls",
                            "config")),
            Map.entry(
                    "metrics",
                    Set.of(
                            "message",
                            "port",
                            "view",
                            "antientropy",
                            "transfer",
                            "kernel",
                            "wire",
                            "rocks",
                            "rocks.commit",
                            "tls",
                            "system")),
            Map.entry(
                    "control",
                    Set.of(
                            "message",
                            "view",
                            "rollback",
                            "kernel",
                            "wire",
                            "linkwire",
                            "rocks.directory",
                            "tls",
                            "config")));

    ArchitectureTest() {
        super("dev.stator.node", Set.of("dev.stator.ring"), MAP);
    }

    @Test
    void protocolPackagesUseNoClocksRandomNumbersOrThreads() {
        noThreads(areIn(PROTOCOL_PACKAGES)).check(moduleClasses());
        noClockOrRandomness(areIn(PROTOCOL_PACKAGES)).check(moduleClasses());
    }

    @Test
    void protocolPackagesUseNoFilesSocketsLogsOrAdapterLibraries() {
        noClasses()
                .that(areIn(PROTOCOL_PACKAGES))
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                        "java.io..",
                        "java.nio.file..",
                        "java.nio.channels..",
                        "java.net..",
                        "io.netty..",
                        "org.rocksdb..",
                        "org.slf4j..",
                        "io.prometheus..",
                        "com.fasterxml.."))
                .check(moduleClasses());
    }

    @Test
    void librariesAreUsedOnlyInTheirPackages() {
        onlyIn(named("rocks"), "org.rocksdb..").check(moduleClasses());
        onlyIn(named("http", "wire", "linkwire", "tls", "system", "metrics", "control", "warmup", ""), "io.netty..")
                .check(moduleClasses());
        onlyIn(named("http", "wire", "control"), "com.fasterxml..").check(moduleClasses());
    }

    @Test
    void importsPointDown() {
        assertThat(mayImport("version", "port")).isFalse();
        assertThat(mayImport("replica", "coordinator")).isFalse();
        assertThat(mayImport("kernel", "rocks")).isFalse();
    }

    /** These packages of the engine, and the layers below all of them. */
    private static Set<String> rocksPackages(String... names) {
        Stream<String> below = Stream.of("version", "message", "port", "rollback", "kernel");
        return Stream.concat(Stream.of(names).map(name -> "rocks." + name), below)
                .collect(Collectors.toSet());
    }

    /** The first package with all inside it, and the others. */
    private static Set<String> named(String parent, String... others) {
        return Stream.concat(MAP.keySet().stream().filter(name -> name.startsWith(parent)), Stream.of(others))
                .collect(Collectors.toSet());
    }
}
