package shop;

import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Uses the repository outside the requests of its sessions, as jobs and administrators do. */
@RestController
@RequestMapping("/jobs")
public class Jobs {
    private static final Queue<String> EVENTS = new ConcurrentLinkedQueue<>();

    @Configuration
    static class Events {
        @Bean
        HttpSessionListener listener() {
            return new HttpSessionListener() {
                @Override
                public void sessionCreated(HttpSessionEvent event) {
                    note("created", event);
                }

                @Override
                public void sessionDestroyed(HttpSessionEvent event) {
                    note("destroyed", event);
                }
            };
        }

        private static void note(String verb, HttpSessionEvent event) {
            if (event.getSession().getAttribute("mark") instanceof String mark) {
                EVENTS.add(verb + " " + mark);
            }
        }
    }

    private final SessionRepository<?> sessions;

    Jobs(SessionRepository<?> sessions) {
        this.sessions = sessions;
    }

    @GetMapping("/events")
    String events() {
        return String.join("\n", EVENTS);
    }

    @PostMapping("/change")
    boolean change(String id) {
        return save(sessions, id, session -> session.setAttribute("job", Long.toString(System.nanoTime())));
    }

    @PostMapping("/expire")
    boolean expire(String id) {
        return save(
                sessions,
                id,
                session -> session.setLastAccessedTime(
                        Instant.now().minus(session.getMaxInactiveInterval()).minusSeconds(1)));
    }

    @PostMapping("/delete")
    boolean delete(String id) {
        sessions.deleteById(id);
        return sessions.findById(id) == null;
    }

    @PostMapping("/logout")
    int logOutEverywhere(String user) {
        Set<String> ids = ((FindByIndexNameSessionRepository<?>) sessions).findByPrincipalName(user).keySet();
        ids.forEach(sessions::deleteById);
        return ids.size();
    }

    @PostMapping("/burst")
    int burst(String id, int reads) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(200);
        try {
            List<Boolean> found = new ArrayList<>();
            Callable<Boolean> read = () -> sessions.findById(id) != null;
            for (Future<Boolean> result : threads.invokeAll(Collections.nCopies(reads, read))) {
                found.add(result.get());
            }
            return Collections.frequency(found, true);
        } finally {
            threads.shutdownNow();
        }
    }

    private static <S extends Session> boolean save(
            SessionRepository<S> sessions, String id, Consumer<Session> change) {
        S session = sessions.findById(id);
        if (session != null) {
            change.accept(session);
            sessions.save(session);
        }
        return session != null;
    }
}
