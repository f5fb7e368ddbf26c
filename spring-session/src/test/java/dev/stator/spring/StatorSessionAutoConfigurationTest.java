package dev.stator.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import dev.stator.testkit.TestPorts;
import java.time.Duration;
import java.util.HashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.session.MapSessionRepository;

/** Starts contexts whose store is unreachable. SpringSessionsIT runs whole applications on a real store. */
class StatorSessionAutoConfigurationTest {
    private final WebApplicationContextRunner bare = new WebApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(StatorSessionAutoConfiguration.class));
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
        "server.servlet.session.timeout=90, other=2, 90",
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
                .run(context -> assertThat(
                                context.getBean(StatorSessionRepository.class).encode("tea"))
                        .isEqualTo("dGVh"));
    }

    @Test
    void healthIndicatorCanBeTurnedOff() {
        application.run(context -> assertThat(context).hasBean("statorHealthIndicator"));
        application
                .withPropertyValues("management.health.stator.enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("statorHealthIndicator"));
    }
}
