package dev.stator.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import jakarta.servlet.http.HttpSessionListener;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.env.Environment;
import org.springframework.core.io.Resource;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.SessionRepository;
import org.springframework.session.UuidSessionIdGenerator;
import org.springframework.session.config.annotation.web.http.EnableSpringHttpSession;

/** Puts the sessions of a servlet application into the store at {@code stator.endpoints}. */
@AutoConfiguration(beforeName = {SessionFilterConfiguration.OF_BOOT_3, SessionFilterConfiguration.OF_BOOT_4})
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnMissingBean(SessionRepository.class)
@EnableSpringHttpSession
@Import({SessionFilterConfiguration.class, HealthConfiguration.class})
public final class StatorSessionAutoConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(StatorSessionAutoConfiguration.class);
    private static final String INDEX_SECRET = "stator.session-index-secret";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MAX_IDLE = Duration.ofMinutes(30);
    private static final int CONNECTIONS_PER_NODE = 64;

    StatorSessionAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    StatorClient statorClient(Environment environment) throws IOException {
        List<String> endpoints = Binder.get(environment)
                .bind("stator.endpoints", Bindable.listOf(String.class))
                .orElseThrow(() -> new IllegalStateException(
                        "sessions need a store: set stator.endpoints to its address, such as https://sessions:8443"));
        List<Address> addresses = endpoints.stream().map(Address::parse).toList();
        Duration timeout = durationOf(environment, "stator.timeout").orElse(TIMEOUT);
        if (timeout.toMillis() < 1 || timeout.compareTo(ClientConfig.TIMEOUT_MAX) > 0) {
            throw new IllegalStateException("stator.timeout must be from 1ms to 10s, such as 500ms or 2s");
        }
        ClientConfig config = new ClientConfig(addresses, Optional.empty(), timeout, CONNECTIONS_PER_NODE, true);
        String ca = environment.getProperty("stator.ca", "");
        if (ca.isEmpty()) {
            return StatorClient.open(config);
        }
        Resource pem = ApplicationResourceLoader.get().getResource(ca);
        return StatorClient.open(
                pem.isFile()
                        ? config.withCaFile(pem.getFile().toPath())
                        : config.withCa(pem.getContentAsString(UTF_8)));
    }

    /** Lets the application start while the store is unreachable, so that it serves as soon as the store is back. */
    @Bean
    @Lazy(false)
    StoredObjects statorSessionObjects(StatorClient client, Environment environment) {
        StoredObjects objects =
                new StoredObjects(client, environment.getProperty("stator.session-prefix", "spring-session:"));
        try {
            objects.check();
        } catch (SessionStoreException e) {
            LOG.warn("Requests with a session fail until the store serves them. cause={}", e.getMessage());
        }
        return objects;
    }

    @Bean
    @Lazy(false)
    StatorSessionRepository.Settings statorSessionSettings(
            ApplicationContext context,
            @Qualifier("springSessionConversionService") ObjectProvider<ConversionService> serializer,
            ObjectProvider<SessionIdGenerator> ids) {
        Environment environment = context.getEnvironment();
        String[] listeners = context.getBeanNamesForType(HttpSessionListener.class, true, false);
        if (listeners.length > 0) {
            LOG.warn(
                    "A listener hears only of the sessions that this instance creates or deletes, and not of their"
                            + " expiry. For maximumSessions, set {} and use SpringSessionBackedSessionRegistry."
                            + " beans={}",
                    INDEX_SECRET,
                    List.of(listeners));
        }
        return new StatorSessionRepository.Settings(
                durationOf(environment, "spring.session.timeout")
                        .or(() -> durationOf(environment, "server.servlet.session.timeout"))
                        .orElse(MAX_IDLE),
                new AttributeCodec(
                        serializer.getIfAvailable(() -> AttributeCodec.javaSerialization(context.getClassLoader()))),
                ids.getIfAvailable(UuidSessionIdGenerator::getInstance),
                event -> publish(context, event),
                InstantSource.system());
    }

    @Bean("sessionRepository")
    @ConditionalOnProperty(INDEX_SECRET)
    @Lazy(false)
    IndexedStatorSessionRepository indexedSessionRepository(
            SessionObjects objects, StatorSessionRepository.Settings settings, Environment environment) {
        IndexSecret secret = new IndexSecret(environment.getRequiredProperty(INDEX_SECRET));
        return new IndexedStatorSessionRepository(objects, settings, secret);
    }

    @Bean("sessionRepository")
    @ConditionalOnMissingBean
    StatorSessionRepository plainSessionRepository(SessionObjects objects, StatorSessionRepository.Settings settings) {
        return new StatorSessionRepository(objects, settings);
    }

    @Bean
    static BeanPostProcessor statorSessionFilterReplacement(BeanFactory beans) {
        return RequestSessionsFilter.replacement(beans);
    }

    /** The session is already stored or deleted, so a listener's exception must not fail the request. */
    private static void publish(ApplicationContext context, Object event) {
        try {
            context.publishEvent(event);
        } catch (RuntimeException e) {
            LOG.error("A listener has failed. event={}", event.getClass().getSimpleName(), e);
        }
    }

    /** A number without a unit is seconds, and an empty property counts as absent. */
    private static Optional<Duration> durationOf(Environment environment, String property) {
        String text = environment.getProperty(property, "").strip();
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(DurationStyle.detectAndParse(text, ChronoUnit.SECONDS));
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(property + " must be a time such as 5s or 30m, and is '" + text + "'", e);
        }
    }
}
