package dev.stator.e2e.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.e2e.model.Calendar.Lifetime;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One kind of write: its request, what it does to a key, and when the store refuses it. */
interface Change {
    Request request(String key);

    Key applyTo(Key key, Set<Key.Version> context, Instant expires);

    /** Returns the status of each rule that the write breaks. The store may answer with any of them. */
    Set<Integer> refusals(Key key, Set<Key.Version> context);

    default boolean takesContext() {
        return true;
    }

    /** Returns the lifetime that the request names in place of this one. */
    default Lifetime lifetimeFor(Lifetime chosen) {
        return chosen;
    }

    /** Returns what the context of the answer covers. */
    default Set<Key.Version> acknowledged(Key after) {
        return after.lastWritten();
    }

    /** Returns the expiry that the answer names if the request has one, or {@link Value#NEVER} for none. */
    default Instant reportedExpiry(Key after) {
        return after.lastWrittenExpires();
    }

    private static Set<Integer> broken(Map<Integer, Boolean> rules) {
        Set<Integer> statuses = new TreeSet<>(rules.keySet());
        statuses.removeIf(status -> !rules.getOrDefault(status, false));
        return statuses;
    }

    private static boolean isTooLong(String body) {
        return Json.bytes(body) > Limits.VALUE_BYTES;
    }

    private static boolean isMalformed(JsonNode object) {
        return Json.depth(object) > Limits.NESTING
                || object.propertyStream().anyMatch(field -> Json.bytes(field.getKey()) > Limits.NAME_BYTES);
    }

    /** An object that is over a limit may change, as long as that excess does not grow. */
    private static boolean growsTooLarge(JsonNode before, JsonNode after) {
        return Json.bytes(Json.text(after)) > Math.max(Limits.VALUE_BYTES, Json.bytes(Json.text(before)))
                || after.size() > Math.max(Limits.FIELDS, before.size());
    }

    record Put(String type, String text) implements Change {
        @Override
        public Request request(String key) {
            return Request.of("put", key).withBody(type, text);
        }

        @Override
        public Key applyTo(Key key, Set<Key.Version> context, Instant expires) {
            return key.put(new Value.Plain(type.strip(), text, expires), context);
        }

        @Override
        public Set<Integer> refusals(Key key, Set<Key.Version> context) {
            return broken(Map.of(413, isTooLong(text), 428, key.isTooCrowdedFor(context)));
        }
    }

    /** @param hasObjectScope whether it has {@code Stator-Ttl-Scope: object} */
    record Patch(JsonNode patch, boolean hasObjectScope) implements Change {
        @Override
        public Request request(String key) {
            Request request = Request.of("patch", key).withBody("application/merge-patch+json", Json.text(patch));
            return hasObjectScope ? request.with("ttlScope", "object") : request;
        }

        @Override
        public Key applyTo(Key key, Set<Key.Version> context, Instant expires) {
            return (renews() && !expires.equals(Value.NEVER) ? key.renew(expires) : key).patch(patch, expires);
        }

        @Override
        public Lifetime lifetimeFor(Lifetime chosen) {
            return hasObjectScope ? chosen.orFinite() : chosen;
        }

        @Override
        public Instant reportedExpiry(Key after) {
            if (renews()) {
                return after.expires();
            }
            return patch.valueStream().allMatch(JsonNode::isNull) ? Value.NEVER : after.lastWrittenExpires();
        }

        private boolean renews() {
            return hasObjectScope || patch.isEmpty();
        }

        @Override
        public Set<Integer> refusals(Key key, Set<Key.Version> context) {
            return broken(Map.of(
                    400, isMalformed(patch),
                    409, key.hasPlainValue(),
                    413,
                            isTooLong(Json.text(patch))
                                    || growsTooLarge(key.fields(), Json.patched(key.fields(), patch))));
        }

        @Override
        public boolean takesContext() {
            return false;
        }
    }

    record WholeObject(JsonNode object, Map<String, Instant> fieldExpires) implements Change {
        @Override
        public Request request(String key) {
            ObjectNode body = Json.object(Map.of("value", object));
            fieldExpires.forEach(
                    (name, time) -> body.withObjectProperty("fieldExpires").put(name, time.toString()));
            return Request.of("patch", key).withBody("application/vnd.stator.fields+json", Json.text(body));
        }

        /** A field expires at its own time, unless the whole value expires earlier. */
        @Override
        public Key applyTo(Key key, Set<Key.Version> context, Instant expires) {
            Map<String, Instant> times = new HashMap<>(fieldExpires);
            object.fieldNames().forEachRemaining(name -> times.merge(name, expires, (a, b) -> a.isBefore(b) ? a : b));
            return key.put(new Value.Fields(object, times, expires), context);
        }

        @Override
        public Set<Integer> refusals(Key key, Set<Key.Version> context) {
            return broken(Map.of(
                    400, isMalformed(object),
                    413, isTooLong(Json.text(object)),
                    428, key.isTooCrowdedFor(context)));
        }
    }

    record Delete() implements Change {
        @Override
        public Request request(String key) {
            return Request.of("delete", key);
        }

        @Override
        public Key applyTo(Key key, Set<Key.Version> context, Instant expires) {
            return key.delete(context);
        }

        @Override
        public Set<Integer> refusals(Key key, Set<Key.Version> context) {
            return Set.of();
        }

        @Override
        public Lifetime lifetimeFor(Lifetime chosen) {
            return Lifetime.FOREVER;
        }
    }

    record Touch() implements Change {
        @Override
        public Request request(String key) {
            return Request.of("touch", key);
        }

        @Override
        public Key applyTo(Key key, Set<Key.Version> context, Instant expires) {
            return key.renew(expires);
        }

        @Override
        public Set<Integer> refusals(Key key, Set<Key.Version> context) {
            return broken(Map.of(404, !key.exists()));
        }

        @Override
        public boolean takesContext() {
            return false;
        }

        @Override
        public Lifetime lifetimeFor(Lifetime chosen) {
            return chosen.orFinite();
        }

        @Override
        public Set<Key.Version> acknowledged(Key after) {
            return Set.of();
        }

        @Override
        public Instant reportedExpiry(Key after) {
            return after.expires();
        }
    }
}
