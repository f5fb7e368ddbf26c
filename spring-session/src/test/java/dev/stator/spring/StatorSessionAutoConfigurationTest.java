package dev.stator.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import dev.stator.testkit.TestPorts;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import java.time.Duration;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.SessionRepository;
import org.springframework.session.events.SessionCreatedEvent;

/** Starts contexts whose store is unreachable. SpringSessionsIT runs whole applications on a real store. */
@ExtendWith(OutputCaptureExtension.class)
class StatorSessionAutoConfigurationTest {
    private static final AutoConfigurations CONFIGURATIONS =
            AutoConfigurations.of(StatorSessionAutoConfiguration.class, UnusedStoreAutoConfiguration.class);
    private static final ApplicationContextInitializer<ConfigurableApplicationContext> LAZY =
            context -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor());
    private static final String UNUSED = "the sessions of this application are not in that store";

    private final WebApplicationContextRunner bare =
            new WebApplicationContextRunner().withConfiguration(CONFIGURATIONS);
    private final WebApplicationContextRunner application = bare.withBean(
            StatorClient.class,
            () -> StatorClient.open(ClientConfig.ofGateway(new Address("127.0.0.1", TestPorts.free()))
                    .withTimeout(Duration.ofMillis(20))));

    @Test
    void missingEndpointsFailTheStart() {
        bare.run(context -> assertThat(context).getFailure().hasMessageContaining("set stator.endpoints"));
    }

    @Test
    void repositoryOfTheApplicationTakesPrecedence() {
        bare.withBean(MapSessionRepository.class, () -> new MapSessionRepository(new HashMap<>()))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(StatorClient.class));
    }

    @Test
    void unreachableStoreAllowsTheStartAndFailsEachCall() {
        application.run(context -> {
            StatorSessionRepository sessions = context.getBean(StatorSessionRepository.class);

            assertThatThrownBy(() -> sessions.findById("a")).isInstanceOf(SessionStoreException.class);
            assertThatThrownBy(() -> sessions.deleteById("a")).isInstanceOf(SessionStoreException.class);
            assertThatThrownBy(() -> sessions.save(sessions.createSession())).isInstanceOf(SessionStoreException.class);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "other=1, other=2, 1800",
        "server.servlet.session.timeout=90, spring.session.timeout=, 90",
        "server.servlet.session.timeout=90, spring.session.timeout=2h, 7200"
    })
    void timeoutIsThatOfSpringBoot(String one, String other, long seconds) {
        application.withPropertyValues(one, other).run(context -> {
            StatorSession session =
                    context.getBean(StatorSessionRepository.class).createSession();

            assertThat(session.getMaxInactiveInterval()).hasSeconds(seconds);
        });
    }

    @Test
    void conversionServiceOfSpringSessionSerializesAttributes() {
        GenericConversionService text = new GenericConversionService();
        text.addConverter(Object.class, byte[].class, value -> value.toString().getBytes(UTF_8));

        application
                .withBean("springSessionConversionService", ConversionService.class, () -> text)
                .run(context -> assertThat(context.getBean(StatorSessionRepository.Settings.class)
                                .codec()
                                .encode("tea"))
                        .isEqualTo("dGVh"));
    }

    @Test
    void secretTurnsTheIndexOn() {
        application.run(context -> assertThat(context)
                .hasBean("sessionRepository")
                .doesNotHaveBean(FindByIndexNameSessionRepository.class));
        application
                .withPropertyValues("stator.session-index-secret=sixteen characters")
                .run(context -> assertThat(context)
                        .hasBean("sessionRepository")
                        .hasSingleBean(SessionRepository.class)
                        .hasSingleBean(FindByIndexNameSessionRepository.class));
    }

    @ParameterizedTest
    @CsvSource({
        "stator.session-index-secret=short, needs at least 16 characters",
        "stator.session-index-secret=, needs at least 16 characters",
        "stator.timeout=2000, stator.timeout must be from 1ms to 10s",
        "stator.timeout=soon, stator.timeout must be a time",
        "stator.timeout=0, stator.timeout must be from 1ms to 10s",
        "stator.ca=no-such-file.crt, no-such-file.crt"
    })
    void badPropertyFailsEvenALazyStart(String property, String message) {
        bare.withPropertyValues("stator.endpoints=127.0.0.1:" + TestPorts.free(), "stator.timeout=20ms", property)
                .withInitializer(LAZY)
                .run(context -> assertThat(context).getFailure().hasMessageContaining(message));
    }

    @Test
    void webFluxGetsAWarning(CapturedOutput log) {
        application
                .withPropertyValues("stator.endpoints=127.0.0.1")
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(log).doesNotContain(UNUSED);

        new ReactiveWebApplicationContextRunner()
                .withConfiguration(CONFIGURATIONS)
                .withInitializer(LAZY)
                .withPropertyValues("stator.endpoints[0]=127.0.0.1")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log).contains(UNUSED, "WebFlux");
    }

    @Test
    void listenerGetsAWarningAndItsFailureIsNotThatOfTheRequest(CapturedOutput log) {
        HttpSessionListener listener = new HttpSessionListener() {
            @Override
            public void sessionCreated(HttpSessionEvent event) {
                throw new IllegalStateException("a fault of the listener");
            }
        };

        application
                .withBean("counter", HttpSessionListener.class, () -> listener)
                .run(context -> {
                    StatorSession session =
                            context.getBean(StatorSessionRepository.class).createSession();
                    context.getBean(StatorSessionRepository.Settings.class)
                            .events()
                            .publishEvent(new SessionCreatedEvent(this, session));
                });

        assertThat(log).contains("not of their expiry", "beans=[counter]", "a fault of the listener");
    }

    @Test
    void healthIndicatorCanBeTurnedOff() {
        application.run(context -> assertThat(context).hasBean("statorHealthIndicator"));
        application
                .withPropertyValues("management.health.stator.enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("statorHealthIndicator"));
    }
}
