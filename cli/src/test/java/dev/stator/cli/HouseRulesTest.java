package dev.stator.cli;

import dev.stator.house.HouseRules;
import java.util.Map;
import java.util.Set;

/** Checks the package structure of the command. */
class HouseRulesTest extends HouseRules {
    HouseRulesTest() {
        super(
                "dev.stator.cli",
                Set.of("dev.stator.ring", "dev.stator.client", "dev.stator.node", "dev.stator.operator"),
                Map.of("backup", Set.of("data", "local"), "bench", Set.of(), "data", Set.of(), "local", Set.of()));
    }
}
