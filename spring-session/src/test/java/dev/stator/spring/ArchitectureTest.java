package dev.stator.spring;

import dev.stator.testkit.ArchitectureRules;
import java.util.Map;
import java.util.Set;

/** Checks that the module has one package, and uses only the client and the ring of all other modules. */
class ArchitectureTest extends ArchitectureRules {
    ArchitectureTest() {
        super("dev.stator.spring", Set.of("dev.stator.client", "dev.stator.ring"), Map.of());
    }
}
