package dev.stator.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.io.ApplicationResourceLoader;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.env.Environment;
import org.springframework.core.serializer.support.DeserializingConverter;
import org.springframework.core.serializer.support.SerializingConverter;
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
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int CONNECTIONS_PER_NODE = 64;

    StatorSessionAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    StatorClient statorClient(Environment environment) throws IOException {
        List<String> endpoints = Binder.get(environment)
                .bind("stator.endpoints", Bindable.listOf(String.class))
                .orElseThrow(() -> new IllegalStateException(
                        "sessions need a store: set stator.endpoints to its address, such as https://sessions:8443"));
        String ca = environment.getProperty("stator.ca", "");
        Optional<String> pem = ca.isEmpty()
                ? Optional.empty()
                : Optional.of(ApplicationResourceLoader.get().getResource(ca).getContentAsString(UTF_8));
        List<Address> addresses = endpoints.stream().map(Address::parse).toList();
        return StatorClient.open(new ClientConfig(addresses, pem, TIMEOUT, CONNECTIONS_PER_NODE, true));
    }

    /** Lets the application start while the store is unreachable, so that it serves as soon as the store is back. */
    @Bean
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
    StatorSessionRepository sessionRepository(
            SessionObjects objects,
            ApplicationContext context,
            @Qualifier("springSessionConversionService") ObjectProvider<ConversionService> serializer,
            ObjectProvider<SessionIdGenerator> ids) {
        Environment environment = context.getEnvironment();
        String timeout = environment.getProperty(
                "spring.session.timeout", environment.getProperty("server.servlet.session.timeout", "30m"));
        return new StatorSessionRepository(
                objects,
                DurationStyle.detectAndParse(timeout, ChronoUnit.SECONDS),
                serializer.getIfAvailable(() -> javaSerialization(context.getClassLoader())),
                ids.getIfAvailable(UuidSessionIdGenerator::getInstance),
                InstantSource.system());
    }

    static ConversionService javaSerialization(@Nullable ClassLoader classes) {
        GenericConversionService service = new GenericConversionService();
        service.addConverter(Object.class, byte[].class, new SerializingConverter());
        service.addConverter(byte[].class, Object.class, new DeserializingConverter(classes));
        return service;
    }
}
