package dev.stator.spring;

import static dev.stator.spring.StatorSession.INDEXED;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.PrincipalNameIndexResolver;

/**
 * Also finds the sessions of a user. A session gets its entry in the {@link UserIndex} <b>before</b> any patch that the
 * entry would not cover. So the index names every live session, and needs no compare-and-swap.
 */
public final class IndexedStatorSessionRepository extends StatorSessionRepository
        implements FindByIndexNameSessionRepository<StatorSession> {
    /** Spring Security ends the session of a user that was used least recently, and so needs a precise time. */
    private static final Duration ACCESS_PRECISION = Duration.ofSeconds(1);

    private final PrincipalNameIndexResolver<StatorSession> users = new PrincipalNameIndexResolver<>();
    private final UserIndex index;

    IndexedStatorSessionRepository(SessionObjects objects, Settings settings, IndexSecret secret) {
        super(objects, settings);
        this.index = new UserIndex(objects, secret, settings.clock());
    }

    /** Reads each session that the index names. It removes no entry, since a login may be under way. */
    @Override
    public Map<String, StatorSession> findByIndexNameAndIndexValue(String indexName, String user) {
        Map<String, StatorSession> sessions = new LinkedHashMap<>();
        if (PRINCIPAL_NAME_INDEX_NAME.equals(indexName)) {
            for (String id : index.idsOf(user)) {
                StatorSession session = findById(id);
                if (session != null && userOf(session).equals(Optional.of(user))) {
                    sessions.put(id, session);
                }
            }
        }
        return sessions;
    }

    @Override
    boolean isRecordDue(StatorSession session) {
        return super.isRecordDue(session)
                || userOf(session)
                        .filter(user -> !isIndexed(
                                        user, session, session.idleTime().ttl())
                                || !now().isBefore(session.recordedAccess().plus(ACCESS_PRECISION)))
                        .isPresent();
    }

    @Override
    void beforePatch(StatorSession session, ObjectNode fields, Duration ttl) {
        userOf(session)
                .filter(user -> !isIndexed(user, session, ttl))
                .ifPresent(user -> fields.put(INDEXED, index.add(user, session.getId(), ttl)));
    }

    @Override
    void afterDelete(ObjectNode fields) {
        index.remove(fields.path(INDEXED).asText());
    }

    private boolean isIndexed(String user, StatorSession session, Duration ttl) {
        return index.covers(session.indexEntry(), user, session.getId(), ttl);
    }

    private Optional<String> userOf(StatorSession session) {
        return Optional.ofNullable(users.resolveIndexValueFor(session));
    }
}
