package dev.stator.spring;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.session.Session;

/** Serves {@code /actuator/sessions} as Spring Boot does, where that has no such endpoint. Null gives a 404. */
@Endpoint(id = "sessions")
final class SessionsEndpoint {
    private final StatorSessionRepository repository;

    SessionsEndpoint(StatorSessionRepository repository) {
        this.repository = repository;
    }

    @ReadOperation
    @Nullable
    Map<String, List<Map<String, Object>>> sessionsOf(String username) {
        return repository instanceof IndexedStatorSessionRepository indexed
                ? Map.of(
                        "sessions",
                        indexed.findByPrincipalName(username).values().stream()
                                .map(SessionsEndpoint::describe)
                                .toList())
                : null;
    }

    @ReadOperation
    @Nullable
    Map<String, Object> session(@Selector String sessionId) {
        Session session = repository.findById(sessionId);
        return session == null ? null : describe(session);
    }

    @DeleteOperation
    void delete(@Selector String sessionId) {
        repository.deleteById(sessionId);
    }

    private static Map<String, Object> describe(Session session) {
        return Map.of(
                "id", session.getId(),
                "attributeNames", session.getAttributeNames(),
                "creationTime", session.getCreationTime().toString(),
                "lastAccessedTime", session.getLastAccessedTime().toString(),
                "maxInactiveInterval", session.getMaxInactiveInterval().toSeconds(),
                "expired", session.isExpired());
    }
}
