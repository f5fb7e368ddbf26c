package dev.stator.testkit;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleNameEndingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The architecture rules of all modules. The test of each module passes the map of its packages, and adds its own
 * rules. Packages are named from the module's root, as "http" or "http.batch". A package that the map does not name
 * counts as part of its parent. A new import between packages is a design decision, and gets a commit of its own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ArchitectureRules {
    private final String root;
    private final Set<String> others;
    private final Map<String, Set<String>> imports;
    private final JavaClasses moduleClasses;

    /**
     * @param root the module's first package
     * @param others first packages of other modules that all of its packages may import
     * @param imports for each package, those that it may import besides itself; the root may import all
     */
    protected ArchitectureRules(String root, Set<String> others, Map<String, Set<String>> imports) {
        this.root = root;
        this.others = others;
        this.imports = imports;
        this.moduleClasses = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(root);
    }

    /** Returns the module's classes, without its tests. */
    protected final JavaClasses moduleClasses() {
        return moduleClasses;
    }

    @Test
    final void moduleHasClasses() {
        assertThat(moduleClasses).isNotEmpty();
    }

    @Test
    final void packagesImportOnlyWhatTheMapAllows() {
        classes().should(importOnlyWhatIsAllowed()).check(moduleClasses);
        assertThat(mayImport("unheard-of", "version")).isFalse();
    }

    @Test
    final void noNameIsGeneric() {
        noClasses()
                .should()
                .haveSimpleNameEndingWith("Impl")
                .orShould()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameContaining("Util")
                .orShould()
                .haveSimpleNameContaining("Helper")
                .orShould()
                .haveSimpleNameContaining("Common")
                .orShould()
                .resideInAnyPackage("..util..", "..common..", "..helper..", "..manager..", "..impl..")
                .check(moduleClasses);
    }

    @Test
    final void noStaticFieldIsMutable() {
        fields().that().areStatic().should().beFinal().check(moduleClasses);
        fields().that()
                .areStatic()
                .should()
                .notHaveRawType(resideInAPackage("java.util.concurrent..")
                        .or(simpleNameEndingWith("HashMap"))
                        .or(simpleNameEndingWith("ArrayList"))
                        .or(simpleNameEndingWith("HashSet"))
                        .as("mutable"))
                .check(moduleClasses);
    }

    @Test
    final void everyPackageIsNullMarked() {
        List<String> silent = new ArrayList<>();
        for (JavaClass type : moduleClasses) {
            JavaPackage parent = type.getPackage();
            boolean isMarked = parent.tryGetPackageInfo()
                    .map(info -> info.isAnnotatedWith(NullMarked.class))
                    .orElse(false);
            if (!isMarked && !silent.contains(parent.getName())) {
                silent.add(parent.getName());
            }
        }

        assertThat(silent).as("packages without a @NullMarked package-info").isEmpty();
    }

    /** Returns whether a package may import another one. */
    protected final boolean mayImport(String importer, String other) {
        return importer.isEmpty()
                || importer.equals(other)
                || imports.getOrDefault(importer, Set.of()).contains(other);
    }

    protected final DescribedPredicate<JavaClass> areIn(Set<String> packages) {
        return DescribedPredicate.describe(
                "are in " + packages, type -> packages.contains(packageOf(type.getPackageName())));
    }

    /** Only these packages may use the packages of a library. */
    protected final ArchRule onlyIn(Set<String> packages, String library) {
        return noClasses()
                .that(DescribedPredicate.not(areIn(packages)))
                .should()
                .dependOnClassesThat(resideInAPackage(library));
    }

    /** Forbids threads, locks and thread-safe classes. */
    protected static ArchRule noThreads(DescribedPredicate<? super JavaClass> subject) {
        return noClasses()
                .that(subject)
                .should()
                .dependOnClassesThat(resideInAPackage("java.util.concurrent.."))
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.lang.Thread")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.Timer");
    }

    /** Forbids clocks and random numbers that are not passed in. */
    protected static ArchRule noClockOrRandomness(DescribedPredicate<? super JavaClass> subject) {
        return noClasses()
                .that(subject)
                .should()
                .callMethodWhere(isOneOf(Set.of(
                        "java.lang.System.currentTimeMillis",
                        "java.lang.System.nanoTime",
                        "java.lang.System.identityHashCode",
                        "java.lang.Math.random",
                        "java.time.Instant.now",
                        "java.util.UUID.randomUUID")))
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(java.util.random.RandomGenerator.class)
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.time.Clock");
    }

    private static DescribedPredicate<JavaCall<?>> isOneOf(Set<String> methods) {
        return DescribedPredicate.describe(
                "reads a clock or draws a random number",
                call -> methods.contains(call.getTargetOwner().getFullName() + "." + call.getName()));
    }

    private ArchCondition<JavaClass> importOnlyWhatIsAllowed() {
        return new ArchCondition<>("import only what the map of packages allows") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                    String name =
                            dependency.getTargetClass().getBaseComponentType().getPackageName();
                    if (isIn("dev.stator", name)
                            && others.stream().noneMatch(other -> isIn(other, name))
                            && !(isIn(root, name) && mayImport(packageOf(type.getPackageName()), packageOf(name)))) {
                        events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
                    }
                }
            }
        };
    }

    private static boolean isIn(String parent, String name) {
        return name.equals(parent) || name.startsWith(parent + ".");
    }

    /** Returns the name in the map that a package counts as; empty for the root itself. */
    final String packageOf(String name) {
        if (!name.startsWith(root + ".")) {
            return "";
        }
        String below = name.substring(root.length() + 1);
        while (below.contains(".") && !imports.containsKey(below)) {
            below = below.substring(0, below.lastIndexOf('.'));
        }
        return below;
    }
}
