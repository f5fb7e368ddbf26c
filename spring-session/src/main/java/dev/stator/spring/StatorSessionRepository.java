package dev.stator.spring;

import static dev.stator.spring.SessionKeys.nameOf;
import static dev.stator.spring.StatorSession.ACCESSED;
import static dev.stator.spring.StatorSession.CREATED;
import static dev.stator.spring.StatorSession.MAX_IDLE;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.session.Session;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.SessionRepository;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionDeletedEvent;
import org.springframework.session.events.SessionDestroyedEvent;
import org.springframework.session.events.SessionExpiredEvent;

/**
 * Keeps each session as an object with the fields {@code created}, {@code accessed} and {@code maxIdle}, and one field
 * for each attribute.
 *
 * <p><b>{@code created} is written once, and an object without it is no session.</b> Every later save patches only what
 * its request has changed. So a save that races with a logout leaves fields that expire unseen, and requests that set
 * different attributes keep them all. Each method throws a {@link SessionStoreException} if the store fails.
 *
 * <p>The repository publishes an event for each session that it creates or deletes, and none for those of other
 * instances. The store does not report that a session has expired.
 */
public sealed class StatorSessionRepository implements SessionRepository<StatorSession>
        permits IndexedStatorSessionRepository {
    record Settings(
            Duration maxIdle,
            AttributeCodec codec,
            SessionIdGenerator ids,
            ApplicationEventPublisher events,
            InstantSource clock) {}

    private final SessionObjects objects;
    private final Settings settings;

    /** The stored ID of each session that a request has given a new ID. An entry goes when its request is over. */
    private final Map<String, String> formerIds = Collections.synchronizedMap(new WeakHashMap<>());

    StatorSessionRepository(SessionObjects objects, Settings settings) {
        this.objects = objects;
        this.settings = settings;
    }

    @Override
    public StatorSession createSession() {
        long now = now().toEpochMilli();
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        fields.put(CREATED, now)
                .put(ACCESSED, now)
                .put(MAX_IDLE, settings.maxIdle().toMillis());
        return sessionOf(settings.ids().generate(), fields);
    }

    /** Deletes a session that has been idle for too long. No logout finds it, and so a late save could revive it. */
    @Override
    public @Nullable StatorSession findById(String id) {
        ObjectNode fields = objects.read(nameOf(id));
        if (!fields.has(CREATED)) {
            return null;
        }
        StatorSession session = sessionOf(id, fields);
        if (!fields.has(ACCESSED) || session.isExpired()) {
            end(id, SessionExpiredEvent::new);
            return null;
        }
        session.storedId = id;
        return session;
    }

    /** Counts as an access only if the caller has set the time of one. A time that is too long ago ends the session. */
    @Override
    public void save(StatorSession session) {
        String storedId = session.storedId;
        if (!session.hasUnsavedAccess() || !session.isExpired()) {
            save(session, false);
        } else if (storedId != null) {
            end(storedId, SessionExpiredEvent::new);
        }
    }

    @Override
    public void deleteById(String id) {
        String formerId = formerIds.get(id);
        if (formerId != null) {
            end(formerId, SessionDeletedEvent::new);
        }
        end(id, SessionDeletedEvent::new);
    }

    /** Records the time of the save as the access, so that a slow request does not set it back. */
    void saveForRequest(StatorSession session) {
        save(session, true);
    }

    /** Tells whether a request that changes nothing is to be recorded. */
    boolean isRecordDue(StatorSession session) {
        return session.idleTime().isRecordDue(session.recordedAccess(), now());
    }

    /** Is called before each patch of a session, and may add fields to it. */
    void beforePatch(StatorSession session, ObjectNode fields, Duration ttl) {}

    /** Is called with the fields that a deleted object had. */
    void afterDelete(ObjectNode fields) {}

    /** Returns the session as the store will have it after these changes, unless it has ended. */
    Optional<StatorSession> storedWith(StatorSession session, ObjectNode changes) {
        ObjectNode fields = objects.read(nameOf(session.getId()));
        return fields.has(CREATED) ? Optional.of(sessionOf(session.getId(), fields.setAll(changes))) : Optional.empty();
    }

    String nextId(@Nullable String storedId) {
        String id = settings.ids().generate();
        if (storedId != null) {
            formerIds.put(id, storedId);
        }
        return id;
    }

    Instant now() {
        return settings.clock().instant();
    }

    private void save(StatorSession session, boolean isRequest) {
        boolean isNew;
        session.saves.lock();
        try {
            isNew = session.storedId == null;
            write(session, isRequest);
        } finally {
            session.saves.unlock();
        }
        if (isNew) {
            settings.events().publishEvent(new SessionCreatedEvent(this, session));
            save(session, isRequest); // a listener may have changed it
        }
    }

    private void write(StatorSession session, boolean isRequest) {
        String storedId = session.storedId;
        ObjectNode changes = session.changes();
        boolean isInPlace = session.getId().equals(storedId);
        if (isRequest) {
            if (changes.isEmpty() && isInPlace && !isRecordDue(session)) {
                return;
            }
            session.setLastAccessedTime(now());
        }
        if (isRequest || session.hasUnsavedAccess()) {
            changes.put(ACCESSED, session.getLastAccessedTime().toEpochMilli());
        }
        if (storedId == null) {
            create(session, session.fields().setAll(changes), changes);
        } else if (!isInPlace) {
            move(session, storedId, changes);
        } else if (!changes.isEmpty()) {
            Duration ttl = session.idleTime().ttl();
            beforePatch(session, changes, ttl);
            objects.patch(nameOf(storedId), changes, ttl);
            session.saved(storedId, changes);
        }
    }

    /** Takes another ID after a failed attempt, whose {@code created} could otherwise arrive after a logout. */
    private void create(StatorSession session, ObjectNode fields, ObjectNode changes) {
        String id = session.isCreationUnknown ? session.changeSessionId() : session.getId();
        StatorSession whole = sessionOf(id, fields.deepCopy());
        Duration ttl = whole.idleTime().ttl();
        ObjectNode added = fields.objectNode();
        beforePatch(whole, added, ttl);
        session.isCreationUnknown = true;
        objects.patch(nameOf(id), fields.setAll(added), ttl);
        session.isCreationUnknown = false;
        session.saved(id, changes.setAll(added));
    }

    /**
     * Moves a session to its new ID, with what other requests have saved meanwhile. A session that has ended gets its
     * former ID back, so that the response replaces no cookie that the browser has got since.
     */
    private void move(StatorSession session, String formerId, ObjectNode changes) {
        ObjectNode fields = objects.read(nameOf(formerId));
        if (fields.has(CREATED)) {
            fields.setAll(changes);
            create(session, fields, changes);
            afterDelete(objects.delete(nameOf(formerId)));
        } else {
            session.restoreId(formerId);
            session.saved(formerId, changes);
        }
    }

    private void end(String id, BiFunction<Object, Session, SessionDestroyedEvent> event) {
        ObjectNode fields = objects.delete(nameOf(id));
        afterDelete(fields);
        if (fields.has(CREATED)) {
            settings.events().publishEvent(event.apply(this, sessionOf(id, fields)));
        }
    }

    private StatorSession sessionOf(String id, ObjectNode fields) {
        fields.properties().removeIf(field -> field.getValue().isNull());
        return new StatorSession(this, settings.codec(), id, fields);
    }
}
