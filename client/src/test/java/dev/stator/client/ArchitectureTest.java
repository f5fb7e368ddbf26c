package dev.stator.client;

import dev.stator.testkit.ArchitectureRules;
import java.util.Map;
import java.util.Set;

/** Checks that the client has one package, and uses only the ring of all other modules. */
class ArchitectureTest extends ArchitectureRules {
    ArchitectureTest() {
        super("dev.stator.client", Set.of("dev.stator.ring"), Map.of());
    }
}
