package dev.stator.spring;

import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.ring.Utf8;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.session.Session;

/** A session as one request sees it: the fields of its object, and what the request has changed. Not thread-safe. */
public final class StatorSession implements Session {
    static final String CREATED = "created";
    static final String ACCESSED = "accessed";
    static final String MAX_IDLE = "maxIdle";

    /** Begins the field of each attribute, so that no attribute collides with the fields above. */
    private static final String ATTRIBUTE = "attribute:";

    private static final int NAME_BYTES_MAX = 512 - ATTRIBUTE.length();

    private final StatorSessionRepository repository;

    /** The object as this request has read or last saved it. */
    private final ObjectNode fields;

    /** The attributes that were read or set. A removed or unreadable one is empty. */
    private final Map<String, Optional<Object>> attributes = new HashMap<>();

    private final Set<String> changedNames = new HashSet<>();
    private String id;
    private Instant accessed;
    private Duration maxIdle;

    /** The ID under which the store has the session; null until its first save. */
    @Nullable
    String storedId;

    /** Whether a write of {@link #CREATED} under the present ID has failed, and may yet be applied. */
    boolean isCreationUnknown;

    StatorSession(StatorSessionRepository repository, String id, ObjectNode fields) {
        this.repository = repository;
        this.id = id;
        this.fields = fields;
        this.accessed = recordedAccess();
        this.maxIdle = Duration.ofMillis(fields.path(MAX_IDLE).asLong());
    }

    @Override
    public String getId() {
        return id;
    }

    @Override
    public String changeSessionId() {
        id = repository.nextId(storedId);
        return id;
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public <T> @Nullable T getAttribute(String name) {
        if (!attributes.containsKey(name) && fields.has(ATTRIBUTE + name)) {
            attributes.put(
                    name, repository.decode(name, fields.path(ATTRIBUTE + name).asText()));
        }
        return (T) attributes.getOrDefault(name, Optional.empty()).orElse(null);
    }

    @Override
    public Set<String> getAttributeNames() {
        Set<String> names = new HashSet<>(attributes.keySet());
        fields.fieldNames().forEachRemaining(field -> {
            if (field.startsWith(ATTRIBUTE)) {
                names.add(field.substring(ATTRIBUTE.length()));
            }
        });
        return names.stream().filter(name -> getAttribute(name) != null).collect(toSet());
    }

    /** @throws IllegalArgumentException if the name is too long for a field, or has half of a surrogate pair */
    @Override
    public void setAttribute(String name, @Nullable Object value) {
        if (Utf8.bytes("the name of an attribute", name).length > NAME_BYTES_MAX) {
            throw new IllegalArgumentException("the name of an attribute has at most " + NAME_BYTES_MAX + " bytes");
        }
        attributes.put(name, Optional.ofNullable(value));
        changedNames.add(name);
    }

    /** Writes nothing for an attribute that this request has not seen: Spring removes some in many requests. */
    @Override
    public void removeAttribute(String name) {
        if (attributes.containsKey(name) || fields.has(ATTRIBUTE + name)) {
            setAttribute(name, null);
        }
    }

    @Override
    public Instant getCreationTime() {
        return Instant.ofEpochMilli(fields.path(CREATED).asLong());
    }

    @Override
    public void setLastAccessedTime(Instant time) {
        accessed = time;
    }

    @Override
    public Instant getLastAccessedTime() {
        return accessed;
    }

    @Override
    public void setMaxInactiveInterval(Duration interval) {
        maxIdle = interval;
    }

    @Override
    public Duration getMaxInactiveInterval() {
        return maxIdle;
    }

    @Override
    public boolean isExpired() {
        return idleTime().isOver(accessed, repository.now());
    }

    IdleTime idleTime() {
        return new IdleTime(maxIdle);
    }

    Instant recordedAccess() {
        return Instant.ofEpochMilli(fields.path(ACCESSED).asLong());
    }

    ObjectNode fields() {
        return fields.deepCopy();
    }

    /** Returns the fields that this request has changed since its last save, with null for a removed one. */
    ObjectNode changes() {
        ObjectNode changes = fields.objectNode();
        for (String name : changedNames) {
            Object value = getAttribute(name);
            changes.put(ATTRIBUTE + name, value == null ? null : repository.encode(value));
        }
        if (maxIdle.toMillis() != fields.path(MAX_IDLE).asLong()) {
            changes.put(MAX_IDLE, maxIdle.toMillis());
        }
        return changes;
    }

    /** Takes note that these changes need no further save, and that the store knows the session under this ID. */
    void saved(String savedId, ObjectNode changes) {
        id = savedId;
        storedId = savedId;
        fields.setAll(changes);
        changedNames.clear();
    }
}
