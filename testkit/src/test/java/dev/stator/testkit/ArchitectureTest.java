package dev.stator.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/** The rules hold for themselves, and would notice. */
class ArchitectureTest extends ArchitectureRules {
    ArchitectureTest() {
        super("dev.stator.testkit", Set.of(), Map.of("http", Set.of("kernel"), "http.batch", Set.of()));
    }

    @Test
    void rulesFindViolations() {
        JavaClasses careless = new ClassFileImporter().importClasses(Careless.class);

        assertThatThrownBy(() -> noThreads(DescribedPredicate.alwaysTrue()).check(careless))
                .isInstanceOf(AssertionError.class);
        assertThatThrownBy(() ->
                        noClockOrRandomness(DescribedPredicate.alwaysTrue()).check(careless))
                .isInstanceOf(AssertionError.class);
        assertThatThrownBy(
                        () -> onlyIn(Set.of("kernel"), "java.util.concurrent..").check(careless))
                .isInstanceOf(AssertionError.class);
    }

    @Test
    void importIsAllowedInOneDirection() {
        assertThat(mayImport("http", "kernel")).isTrue();
        assertThat(mayImport("kernel", "http")).isFalse();
        assertThat(mayImport("http", "http")).isTrue();
        assertThat(mayImport("", "http")).isTrue();
        assertThat(mayImport("unheard-of", "http")).isFalse();
    }

    @Test
    void packageThatTheMapDoesNotNameCountsAsItsParent() {
        assertThat(packageOf("dev.stator.testkit")).isEmpty();
        assertThat(packageOf("dev.stator.testkit.wire")).isEqualTo("wire");
        assertThat(packageOf("dev.stator.testkit.wire.frames")).isEqualTo("wire");
        assertThat(packageOf("dev.stator.testkit.http.batch.json")).isEqualTo("http.batch");
        assertThat(packageOf("dev.stator.testkits.wire")).isEmpty();
    }

    /** Does what pure packages must not: the rules are tried on it. */
    static final class Careless {
        private final Lock lock = new ReentrantLock();

        long hold() {
            lock.lock();
            return System.nanoTime();
        }
    }
}
