package dev.stator.spring;

import jakarta.servlet.DispatcherType;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.Locale;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.session.web.http.CookieSerializer;
import org.springframework.session.web.http.DefaultCookieSerializer;
import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.util.StringUtils;

/**
 * Registers the filter of Spring Session, applies the settings of the cookie and adds the actuator's endpoint, where
 * Spring Boot does not. Spring Boot 4 has moved that into spring-boot-session, which as a dependency would break Spring
 * Boot 3.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingClass({SessionFilterConfiguration.OF_BOOT_3, SessionFilterConfiguration.OF_BOOT_4})
final class SessionFilterConfiguration {
    static final String OF_BOOT_3 = "org.springframework.boot.autoconfigure.session.SessionAutoConfiguration";
    static final String OF_BOOT_4 = "org.springframework.boot.session.autoconfigure.SessionAutoConfiguration";

    private static final String COOKIE = "server.servlet.session.cookie.";

    /** SpringSessionRememberMeServices sets this attribute. That class cannot be loaded without Spring Security. */
    private static final String REMEMBER_ME =
            "org.springframework.session.security.web.authentication.SpringSessionRememberMeServices"
                    + "REMEMBER_ME_LOGIN_ATTR";

    @Bean
    DelegatingFilterProxyRegistrationBean sessionRepositoryFilterRegistration() {
        var registration = new DelegatingFilterProxyRegistrationBean(RequestSessionsFilter.BEAN);
        registration.setDispatcherTypes(EnumSet.of(DispatcherType.ASYNC, DispatcherType.ERROR, DispatcherType.REQUEST));
        registration.setOrder(SessionRepositoryFilter.DEFAULT_ORDER);
        return registration;
    }

    @Bean
    @ConditionalOnMissingBean(CookieSerializer.class)
    DefaultCookieSerializer cookieSerializer(Environment environment) {
        Binder settings = Binder.get(environment);
        DefaultCookieSerializer cookie = new DefaultCookieSerializer();
        settings.bind(COOKIE + "name", String.class).ifBound(cookie::setCookieName);
        settings.bind(COOKIE + "domain", String.class).ifBound(cookie::setDomainName);
        settings.bind(COOKIE + "path", String.class).ifBound(cookie::setCookiePath);
        settings.bind(COOKIE + "http-only", Boolean.class).ifBound(cookie::setUseHttpOnlyCookie);
        settings.bind(COOKIE + "secure", Boolean.class).ifBound(cookie::setUseSecureCookie);
        settings.bind(COOKIE + "partitioned", Boolean.class).ifBound(cookie::setPartitioned);
        settings.bind(COOKIE + "same-site", String.class)
                .map(value -> StringUtils.capitalize(value.toLowerCase(Locale.ROOT)))
                .ifBound(value -> cookie.setSameSite(value.isEmpty() || value.equals("Omitted") ? null : value));
        settings.bind(COOKIE + "max-age", String.class)
                .map(age -> DurationStyle.detectAndParse(age, ChronoUnit.SECONDS))
                .ifBound(age -> cookie.setCookieMaxAge((int) age.toSeconds()));
        cookie.setRememberMeRequestAttribute(REMEMBER_ME);
        return cookie;
    }

    @Bean
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
    SessionsEndpoint statorSessionsEndpoint(StatorSessionRepository repository) {
        return new SessionsEndpoint(repository);
    }
}
