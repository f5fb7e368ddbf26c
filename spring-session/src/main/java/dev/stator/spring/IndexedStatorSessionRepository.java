package dev.stator.spring;

import static dev.stator.spring.StatorSession.INDEXED;
import static dev.stator.spring.StatorSession.MAX_IDLE;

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

    /** An entry outlasts its session by more than this time, so it covers a request that began as recently. */
    private static final Duration USER_KNOWN = Duration.ofMinutes(1);

    private final PrincipalNameIndexResolver<StatorSession> users = new PrincipalNameIndexResolver<>();
    private final UserIndex index;

    IndexedStatorSessionRepository(SessionObjects objects, Settings settings, IndexSecret secret) {
        super(objects, settings);
        this.index = new UserIndex(objects, secret, settings.clock());
    }

    /** Reads each session that the index names. An entry without a session stays, since a login may be under way. */
    @Override
    public Map<String, StatorSession> findByIndexNameAndIndexValue(String indexName, String user) {
        Map<String, StatorSession> sessions = new LinkedHashMap<>();
        if (PRINCIPAL_NAME_INDEX_NAME.equals(indexName)) {
            for (String id : index.idsOf(user)) {
                StatorSession session = findById(id);
                if (session != null && isOf(user, session)) {
                    sessions.put(id, session);
                }
            }
        }
        return sessions;
    }

    @Override
    boolean isRecordDue(StatorSession session) {
        if (super.isRecordDue(session)) {
            return true;
        }
        Optional<String> user = userOf(session);
        boolean isPrecise = now().isBefore(session.recordedAccess().plus(ACCESS_PRECISION));
        return user.isPresent()
                && !(isPrecise
                        && isIndexed(user.get(), session, session.idleTime().ttl()));
    }

    /** Reads again if the patch could outlast the entry of a user who has logged in since the session was read. */
    @Override
    void beforePatch(StatorSession session, ObjectNode fields, Duration ttl) {
        boolean isCovered = !fields.has(MAX_IDLE) && now().isBefore(session.readAt.plus(USER_KNOWN));
        StatorSession known = isCovered ? session : storedWith(session, fields).orElse(session);
        userOf(known)
                .filter(user -> !isIndexed(user, known, ttl))
                .ifPresent(user -> fields.put(INDEXED, index.add(user, known.getId(), ttl)));
    }

    @Override
    void afterDelete(ObjectNode fields) {
        index.remove(fields.path(INDEXED).asText());
    }

    /** Goes by the index if another version of the application has written a security context that this cannot read. */
    private boolean isOf(String user, StatorSession session) {
        return userOf(session)
                .map(user::equals)
                .orElseGet(() -> session.hasMetUnreadableAttribute() && isIndexed(user, session, Duration.ZERO));
    }

    private boolean isIndexed(String user, StatorSession session, Duration ttl) {
        return index.covers(session.indexEntry(), user, session.getId(), ttl);
    }

    private Optional<String> userOf(StatorSession session) {
        return Optional.ofNullable(users.resolveIndexValueFor(session));
    }
}
