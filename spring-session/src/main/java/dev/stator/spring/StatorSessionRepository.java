package dev.stator.spring;

import static dev.stator.spring.StatorSession.ACCESSED;
import static dev.stator.spring.StatorSession.CREATED;
import static dev.stator.spring.StatorSession.MAX_IDLE;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.session.SessionIdGenerator;
import org.springframework.session.SessionRepository;

/**
 * Keeps each session as an object with the fields {@code created}, {@code accessed} and {@code maxIdle}, and one field
 * for each attribute.
 *
 * <p><b>{@code created} is written once, and an object without it is no session.</b> Every later save patches only what
 * its request has changed. So a save that races with a logout leaves fields that expire unseen, and requests that set
 * different attributes keep them all. Each method throws a {@link SessionStoreException} if the store fails.
 */
public final class StatorSessionRepository implements SessionRepository<StatorSession> {
    private static final Logger LOG = LoggerFactory.getLogger(StatorSessionRepository.class);
    private static final TypeDescriptor OBJECT = TypeDescriptor.valueOf(Object.class);
    private static final TypeDescriptor BYTES = TypeDescriptor.valueOf(byte[].class);

    private final SessionObjects objects;
    private final Duration maxIdle;
    private final ConversionService serializer;
    private final SessionIdGenerator ids;
    private final InstantSource clock;

    /** The stored ID of each session that a request has given a new ID. An entry goes when its request is over. */
    private final Map<String, String> formerIds = Collections.synchronizedMap(new WeakHashMap<>());

    StatorSessionRepository(
            SessionObjects objects,
            Duration maxIdle,
            ConversionService serializer,
            SessionIdGenerator ids,
            InstantSource clock) {
        this.objects = objects;
        this.maxIdle = maxIdle;
        this.serializer = serializer;
        this.ids = ids;
        this.clock = clock;
    }

    @Override
    public StatorSession createSession() {
        ObjectNode fields = JsonNodeFactory.instance.objectNode();
        fields.put(CREATED, clock.millis()).put(ACCESSED, clock.millis()).put(MAX_IDLE, maxIdle.toMillis());
        return new StatorSession(this, ids.generate(), fields);
    }

    /** Deletes a session that has been idle for too long. No logout finds it, and so a late save could revive it. */
    @Override
    public @Nullable StatorSession findById(String id) {
        ObjectNode fields = objects.read(id);
        if (!fields.has(CREATED)) {
            return null;
        }
        StatorSession session = new StatorSession(this, id, fields);
        if (!fields.has(ACCESSED) || session.isExpired()) {
            objects.delete(id);
            return null;
        }
        session.storedId = id;
        return session;
    }

    /** Records the time of the save as the access, so that a slow request does not set it back. */
    @Override
    public void save(StatorSession session) {
        String storedId = session.storedId;
        ObjectNode changes = session.changes();
        boolean isDue = !changes.isEmpty() || session.idleTime().isRecordDue(session.recordedAccess(), now());
        changes.put(ACCESSED, clock.millis());
        if (storedId == null) {
            create(session, session.fields().setAll(changes));
        } else if (!storedId.equals(session.getId())) {
            move(session, storedId, changes);
        } else if (isDue) {
            objects.patch(storedId, changes, session.idleTime().ttl());
            session.saved(storedId, changes);
        }
    }

    @Override
    public void deleteById(String id) {
        String formerId = formerIds.get(id);
        if (formerId != null) {
            objects.delete(formerId);
        }
        objects.delete(id);
    }

    /** Takes another ID after a failed attempt, whose {@code created} could otherwise arrive after a logout. */
    private void create(StatorSession session, ObjectNode fields) {
        if (session.isCreationUnknown) {
            session.changeSessionId();
        }
        session.isCreationUnknown = true;
        objects.patch(session.getId(), fields, session.idleTime().ttl());
        session.isCreationUnknown = false;
        session.saved(session.getId(), fields);
    }

    /**
     * Moves a session to its new ID, with what other requests have saved meanwhile. A session that has ended gets its
     * former ID back, so that the response replaces no cookie that the browser has got since.
     */
    private void move(StatorSession session, String formerId, ObjectNode changes) {
        ObjectNode fields = objects.read(formerId);
        if (fields.has(CREATED)) {
            create(session, fields.setAll(changes));
            objects.delete(formerId);
        } else {
            session.saved(formerId, changes);
        }
    }

    String nextId(@Nullable String storedId) {
        String id = ids.generate();
        if (storedId != null) {
            formerIds.put(id, storedId);
        }
        return id;
    }

    Instant now() {
        return clock.instant();
    }

    String encode(Object attribute) {
        return Base64.getEncoder().encodeToString((byte[]) serializer.convert(attribute, OBJECT, BYTES));
    }

    /** Takes an unreadable attribute as absent. An error would fail each request of its user, even the logout. */
    Optional<Object> decode(String name, String field) {
        try {
            return Optional.ofNullable(serializer.convert(Base64.getDecoder().decode(field), BYTES, OBJECT));
        } catch (ConversionException | IllegalArgumentException e) {
            String cause = NestedExceptionUtils.getMostSpecificCause(e).toString();
            LOG.warn("An attribute of a session cannot be read, and counts as absent. name={} cause={}", name, cause);
            return Optional.empty();
        }
    }
}
