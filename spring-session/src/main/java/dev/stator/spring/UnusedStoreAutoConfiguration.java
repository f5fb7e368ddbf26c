package dev.stator.spring;

import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Warns if an application names a store, but keeps its sessions elsewhere. */
@AutoConfiguration(afterName = "dev.stator.spring.StatorSessionAutoConfiguration")
@ConditionalOnMissingBean(StatorSessionRepository.class)
@Lazy(false)
public final class UnusedStoreAutoConfiguration {
    UnusedStoreAutoConfiguration(Environment environment) {
        if (Binder.get(environment)
                .bind("stator.endpoints", Bindable.listOf(String.class))
                .isBound()) {
            LoggerFactory.getLogger(UnusedStoreAutoConfiguration.class)
                    .warn("stator.endpoints is set, but the sessions of this application are not in that store."
                            + " stator-spring-session serves servlet applications only, and not WebFlux."
                            + " It is also off if it is excluded, or if there is another SessionRepository.");
        }
    }
}
