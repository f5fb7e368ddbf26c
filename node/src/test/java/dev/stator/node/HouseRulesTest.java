package dev.stator.node;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.house.HouseRules;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Checks which packages of the node may import each other, and that protocol packages use no clocks, threads or
 * adapters. So the simulator runs the same code as a real node.
 */
class HouseRulesTest extends HouseRules {
    private static final Set<String> PROTOCOL_ROOMS = Set.of(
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
            Map.entry("kernel", PROTOCOL_ROOMS),
            Map.entry("wire", Set.of("version", "message", "port", "rollback", "kernel")),
            Map.entry("linkwire", Set.of("version", "message", "port", "kernel", "wire")),
            Map.entry("rocks", Set.of("version", "message", "port", "rollback", "kernel")),
            Map.entry("http", Set.of("version", "message", "port", "view", "kernel")),
            Map.entry("tls", Set.of("version", "message", "port", "kernel")));

    HouseRulesTest() {
        super("dev.stator.node", Set.of("dev.stator.ring"), MAP);
    }

    /** Checks only the main code, since some classes of the simulator are longer. */
    @Override
    protected Path sources() {
        return Path.of("src/main/java");
    }

    @Test
    void protocolPackagesUseNoClocksRandomNumbersOrThreads() {
        noThreads(areIn(PROTOCOL_ROOMS)).check(house());
        noClockOrDice(areIn(PROTOCOL_ROOMS)).check(house());
    }

    @Test
    void protocolPackagesUseNoFilesSocketsLogsOrAdapterLibraries() {
        noClasses()
                .that(areIn(PROTOCOL_ROOMS))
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
                .check(house());
    }

    @Test
    void librariesAreUsedOnlyInTheirPackages() {
        onlyIn(Set.of("rocks"), "org.rocksdb..").check(house());
        onlyIn(Set.of("wire", "linkwire", "http", "tls", ""), "io.netty..").check(house());
        onlyIn(Set.of("wire", "http", ""), "com.fasterxml..").check(house());
    }

    @Test
    void importsPointDown() {
        assertThat(mayImport("version", "port")).isFalse();
        assertThat(mayImport("replica", "coordinator")).isFalse();
        assertThat(mayImport("kernel", "rocks")).isFalse();
    }
}
