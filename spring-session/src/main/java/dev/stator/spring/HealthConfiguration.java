package dev.stator.spring;

import java.util.Optional;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Shows the store as the health indicator "stator", if the application has the actuator. Spring Boot 3 and 4 have the
 * same classes for that in different packages.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnExpression("${management.health.stator.enabled:${management.health.defaults.enabled:true}}")
final class HealthConfiguration {
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    static final class OfBoot3 {
        @Bean
        org.springframework.boot.actuate.health.HealthIndicator statorHealthIndicator(StoredObjects objects) {
            return () -> {
                var health = org.springframework.boot.actuate.health.Health.up();
                problemOf(objects).ifPresent(health::down);
                return health.build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static final class OfBoot4 {
        @Bean
        HealthIndicator statorHealthIndicator(StoredObjects objects) {
            return () ->
                    problemOf(objects).map(Health::down).orElseGet(Health::up).build();
        }
    }

    private static Optional<RuntimeException> problemOf(StoredObjects objects) {
        try {
            objects.check();
            return Optional.empty();
        } catch (SessionStoreException | IllegalStateException e) {
            return Optional.of(e);
        }
    }
}
