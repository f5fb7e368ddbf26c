package dev.stator.spring;

import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.ring.Utf8;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.session.Session;

/**
 * A session as one request sees it: the fields of its object, and the attributes that the request has read or set.
 * Several threads may use it, also during a save.
 */
public final class StatorSession implements Session {
    static final String CREATED = "created";
    static final String ACCESSED = "accessed";
    static final String MAX_IDLE = "maxIdle";

    /** Names the session's entry in the {@link UserIndex}. */
    static final String INDEXED = "indexed";

    /** Begins the field of each attribute, so that no attribute collides with the fields above. */
    private static final String ATTRIBUTE = "attribute:";

    private static final int NAME_BYTES_MAX = 512 - ATTRIBUTE.length();

    /** Stands for the former content of an attribute that was replaced. It equals no encoded one. */
    private static final String REPLACED = "?";

    /** An attribute that the request has set, or only read. A removed or unreadable one has no value. */
    private record Attribute(@Nullable Object value, boolean isSet) {}

    /** Lets saves take turns, and guards {@link #storedId} and {@link #isCreationUnknown}. */
    final Lock saves = new ReentrantLock();

    /** When the fields were read or made. */
    final Instant readAt;

    private final StatorSessionRepository repository;
    private final AttributeCodec codec;

    /**
     * The object as this request has read or last saved it. An attribute that was read stands here as this JVM encodes
     * it, since equal content may have other bytes after a round trip.
     */
    private final ObjectNode fields;

    private final Map<String, Attribute> attributes = new HashMap<>();
    private volatile String id;
    private volatile Instant accessed;
    private volatile Duration maxIdle;

    /** The ID under which the store has the session; null until its first save. */
    @Nullable
    volatile String storedId;

    /** Whether a write of {@link #CREATED} under the present ID has failed, and may yet be applied. */
    boolean isCreationUnknown;

    StatorSession(StatorSessionRepository repository, AttributeCodec codec, String id, ObjectNode fields) {
        this.repository = repository;
        this.readAt = repository.now();
        this.codec = codec;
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
        String next = repository.nextId(storedId);
        id = next;
        return next;
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public synchronized <T> @Nullable T getAttribute(String name) {
        String field = ATTRIBUTE + name;
        if (!attributes.containsKey(name) && fields.has(field)) {
            Optional<Object> value = codec.decode(name, fields.path(field).asText());
            value.flatMap(read -> codec.encodeIfPossible(name, read)).ifPresent(text -> fields.put(field, text));
            attributes.put(name, new Attribute(value.orElse(null), false));
        }
        Attribute attribute = attributes.get(name);
        return attribute == null ? null : (T) attribute.value();
    }

    @Override
    public synchronized Set<String> getAttributeNames() {
        Set<String> names = new HashSet<>(attributes.keySet());
        fields.fieldNames().forEachRemaining(field -> {
            if (field.startsWith(ATTRIBUTE)) {
                names.add(field.substring(ATTRIBUTE.length()));
            }
        });
        return names.stream().filter(name -> getAttribute(name) != null).collect(toSet());
    }

    /**
     * Another object is always saved, since another request may have changed the attribute meanwhile. The object that
     * was read is saved only if its content has changed: Spring sets each session-scoped bean that a request has used.
     *
     * @throws IllegalArgumentException if the name is too long for a field, or has half of a surrogate pair
     */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public synchronized void setAttribute(String name, @Nullable Object value) {
        if (Utf8.bytes("the name of an attribute", name).length > NAME_BYTES_MAX) {
            throw new IllegalArgumentException("the name of an attribute has at most " + NAME_BYTES_MAX + " bytes");
        }
        Attribute former = attributes.put(name, new Attribute(value, true));
        if ((former == null || former.value() != value) && fields.has(ATTRIBUTE + name)) {
            fields.put(ATTRIBUTE + name, REPLACED);
        }
    }

    /** Writes nothing for an attribute that this request has not seen: Spring removes some in many requests. */
    @Override
    public synchronized void removeAttribute(String name) {
        attributes.put(name, new Attribute(null, true));
    }

    @Override
    public synchronized Instant getCreationTime() {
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
        Instant now = repository.now();
        return hasUnsavedAccess()
                ? idleTime().hasPassed(accessed, now)
                : idleTime().isOver(accessed, now);
    }

    IdleTime idleTime() {
        return new IdleTime(maxIdle);
    }

    synchronized Instant recordedAccess() {
        return Instant.ofEpochMilli(fields.path(ACCESSED).asLong());
    }

    boolean hasUnsavedAccess() {
        return accessed.toEpochMilli() != recordedAccess().toEpochMilli();
    }

    synchronized boolean hasMetUnreadableAttribute() {
        return attributes.containsValue(new Attribute(null, false));
    }

    synchronized String indexEntry() {
        return fields.path(INDEXED).asText();
    }

    synchronized ObjectNode fields() {
        return fields.deepCopy();
    }

    /**
     * Returns the attributes and the idle time whose content has changed since the last save, with null for a removed
     * attribute. It serializes without the session's lock, since an attribute may take a lock of its own for that.
     */
    ObjectNode changes() {
        Map<String, Attribute> used;
        ObjectNode known;
        synchronized (this) {
            used = new HashMap<>(attributes);
            known = fields();
        }
        ObjectNode changes = JsonNodeFactory.instance.objectNode();
        used.forEach((name, attribute) -> {
            String before = known.path(ATTRIBUTE + name).textValue();
            String after = encode(name, attribute, before);
            if (!Objects.equals(before, after)) {
                changes.put(ATTRIBUTE + name, after);
            }
        });
        long idleMillis = maxIdle.toMillis();
        if (idleMillis != known.path(MAX_IDLE).asLong()) {
            changes.put(MAX_IDLE, idleMillis);
        }
        return changes;
    }

    /** Takes note that these changes need no further save, and that the store knows the session under this ID. */
    synchronized void saved(String savedId, ObjectNode changes) {
        storedId = savedId;
        fields.setAll(changes);
        fields.properties().removeIf(field -> field.getValue().isNull());
    }

    void restoreId(String formerId) {
        id = formerId;
    }

    private @Nullable String encode(String name, Attribute attribute, @Nullable String before) {
        Object value = attribute.value();
        if (attribute.isSet()) {
            return value == null ? null : codec.encode(value);
        }
        return value == null ? before : codec.encodeIfPossible(name, value).orElse(before);
    }
}
