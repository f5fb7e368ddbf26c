package shop;

import jakarta.servlet.http.HttpSession;
import java.security.Principal;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.crypto.password.NoOpPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.HttpStatusEntryPoint;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.security.SpringSessionBackedSessionRegistry;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves what the session tests expect of an application. It does not know where its sessions are. */
@SpringBootApplication
@RestController
public class Shop {
    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    /** With an index of sessions, a user whose name begins with "single" may have one session. */
    @Bean
    SecurityFilterChain security(HttpSecurity http, ObjectProvider<FindByIndexNameSessionRepository<?>> indexed)
            throws Exception {
        FindByIndexNameSessionRepository<?> sessions = indexed.getIfAvailable();
        if (sessions != null) {
            http.sessionManagement(management -> management.sessionConcurrency(limit -> limit.maximumSessions(
                            user -> user.getName().startsWith("single") ? 1 : -1)
                    .maxSessionsPreventsLogin(true)
                    .sessionRegistry(new SpringSessionBackedSessionRegistry<>(sessions))));
        }
        String[] open = {"/error", "/actuator/**", "/open/**", "/jobs/**"};
        return http.authorizeHttpRequests(paths -> paths.requestMatchers(open)
                        .permitAll()
                        .anyRequest()
                        .authenticated())
                .formLogin(login -> login.failureHandler((request, response, e) -> response.setStatus(403)))
                .exceptionHandling(
                        errors -> errors.authenticationEntryPoint(new HttpStatusEntryPoint(HttpStatus.UNAUTHORIZED)))
                .csrf(csrf -> csrf.disable())
                .build();
    }

    @Bean
    UserDetailsService users() {
        return name -> User.withUsername(name).password("secret").roles("USER").build();
    }

    /** A real encoder would take most of the processor time of a test. */
    @Bean
    @SuppressWarnings("deprecation")
    PasswordEncoder passwords() {
        return NoOpPasswordEncoder.getInstance();
    }

    @GetMapping("/me")
    String me(Principal user) {
        return user.getName();
    }

    @PostMapping("/slow")
    void slow(HttpSession session, String name, String value, long millis) throws InterruptedException {
        Thread.sleep(millis);
        session.setAttribute(name, value);
    }

    @GetMapping("/attributes")
    Map<String, String> attributes(HttpSession session) {
        Map<String, String> texts = new TreeMap<>();
        for (String name : Collections.list(session.getAttributeNames())) {
            if (session.getAttribute(name) instanceof String text) {
                texts.put(name, text);
            }
        }
        return texts;
    }

    /** Returns the idle time in seconds, after setting it if the request names one. */
    @PostMapping("/idle")
    int idle(HttpSession session, Integer seconds) {
        if (seconds != null) {
            session.setMaxInactiveInterval(seconds);
        }
        return session.getMaxInactiveInterval();
    }
}
