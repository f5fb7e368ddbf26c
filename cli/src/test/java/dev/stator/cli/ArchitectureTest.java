package dev.stator.cli;

import static java.util.Map.entry;

import dev.stator.testkit.ArchitectureRules;
import java.util.Map;
import java.util.Set;

/** Checks the package structure of the command. */
class ArchitectureTest extends ArchitectureRules {
    private static final Set<String> BELOW_COPY_AND_RESTORE = Set.of(
            "backup",
            "backup.catalog",
            "backup.destination",
            "backup.format",
            "backup.store",
            "data",
            "formats",
            "text");

    ArchitectureTest() {
        super(
                "dev.stator.cli",
                Set.of("dev.stator.ring", "dev.stator.client", "dev.stator.node", "dev.stator.operator"),
                Map.ofEntries(
                        entry("backup.destination", Set.of("files", "local")),
                        entry("backup.s3", Set.of("backup.destination", "local", "text")),
                        entry("backup", Set.of("backup.destination", "backup.s3", "files", "text")),
                        entry("backup.format", Set.of("backup", "backup.destination", "text")),
                        entry(
                                "backup.catalog",
                                Set.of("backup", "backup.destination", "backup.format", "formats", "text")),
                        entry("backup.store", Set.of("backup", "backup.format", "data", "text")),
                        entry("backup.copy", BELOW_COPY_AND_RESTORE),
                        entry("backup.restore", BELOW_COPY_AND_RESTORE),
                        entry("text", Set.of()),
                        entry("files", Set.of("text")),
                        entry("formats", Set.of("files", "text")),
                        entry("bench", Set.of()),
                        entry("data", Set.of("formats", "text")),
                        entry("local", Set.of()),
                        entry("command", Set.of("data", "files", "local", "text")),
                        entry("command.cluster", Set.of("command", "local")),
                        entry("command.key", Set.of("command", "data", "local", "text")),
                        entry(
                                "command.bulk",
                                Set.of(
                                        "backup",
                                        "backup.catalog",
                                        "backup.copy",
                                        "backup.destination",
                                        "backup.format",
                                        "backup.restore",
                                        "backup.s3",
                                        "backup.store",
                                        "command",
                                        "command.key",
                                        "data",
                                        "files",
                                        "formats",
                                        "local",
                                        "text")),
                        entry("command.sizing", Set.of("bench", "command", "data", "local", "text"))));
    }
}
