package dev.stator.cli;

import dev.stator.testkit.ArchitectureRules;
import java.util.Map;
import java.util.Set;

/** Checks the package structure of the command. */
class ArchitectureTest extends ArchitectureRules {
    ArchitectureTest() {
        super(
                "dev.stator.cli",
                Set.of("dev.stator.ring", "dev.stator.client", "dev.stator.node", "dev.stator.operator"),
                Map.of(
                        "backup",
                        Set.of("data", "local"),
                        "bench",
                        Set.of(),
                        "data",
                        Set.of(),
                        "local",
                        Set.of(),
                        "command",
                        Set.of("data", "local"),
                        "command.cluster",
                        Set.of("command", "local"),
                        "command.key",
                        Set.of("command", "data", "local"),
                        "command.bulk",
                        Set.of("backup", "command", "command.key", "data", "local"),
                        "command.sizing",
                        Set.of("bench", "command", "data", "local")));
    }
}
