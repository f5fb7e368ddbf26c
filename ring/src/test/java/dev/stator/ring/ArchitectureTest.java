package dev.stator.ring;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import dev.stator.testkit.ArchitectureRules;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks that the shared model is pure and uses only the JDK. */
class ArchitectureTest extends ArchitectureRules {
    ArchitectureTest() {
        super(
                "dev.stator.ring",
                Set.of("dev.stator.ring"),
                Map.of(
                        "plan",
                        Set.of(),
                        "change",
                        Set.of("plan"),
                        "link",
                        Set.of(),
                        "status",
                        Set.of("change", "link"),
                        "release",
                        Set.of(),
                        "text",
                        Set.of()));
    }

    @Test
    void modelUsesNoClockNoRandomnessAndNoThreads() {
        noThreads(DescribedPredicate.alwaysTrue()).check(moduleClasses());
        noClockOrRandomness(DescribedPredicate.alwaysTrue()).check(moduleClasses());
    }

    @Test
    void modelKnowsNoLibraries() {
        noClasses()
                .should()
                .dependOnClassesThat(resideOutsideOfPackages("java..", "org.jspecify..", "dev.stator.ring.."))
                .check(moduleClasses());
    }
}
