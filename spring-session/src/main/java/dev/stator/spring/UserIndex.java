package dev.stator.spring;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the IDs of each user's sessions, and perhaps of some that have ended.
 *
 * <p>The page {@code user:HASH} is an object with an entry {@code SESSION/UNTIL} for each session, whose value is the
 * encrypted ID. An entry lasts twice as long as its session, so that few saves need a new one. It is never overwritten,
 * so a request that knows a shorter idle time cannot shorten it. The session records it as {@code PAGE/SESSION/UNTIL}.
 *
 * <p>An entry for which a page has no room goes to the page whose name is longer by the next digit of {@code SESSION}.
 * The directory {@code PAGE+} names these digits. So any number of sessions fits.
 */
final class UserIndex {
    private static final Logger LOG = LoggerFactory.getLogger(UserIndex.class);
    private static final Pattern RECORDED = Pattern.compile("(user:\\p{XDigit}+)/((\\p{XDigit}+)/(\\d{1,18}))");
    private static final String DIRECTORY = "+";
    private static final int SESSION_DIGITS = 16;
    private static final Duration TTL_MAX = Duration.ofDays(3_650);

    /** An entry outlasts its {@code UNTIL} by this time, since the clocks of the instances differ. */
    private static final Duration CLOCK_MARGIN = Duration.ofMinutes(5);

    private final SessionObjects objects;
    private final IndexSecret secret;
    private final InstantSource clock;

    UserIndex(SessionObjects objects, IndexSecret secret, InstantSource clock) {
        this.objects = objects;
        this.secret = secret;
        this.clock = clock;
    }

    /** Tells whether a recorded entry is of this user and ID, and outlasts a patch with this TTL. */
    boolean covers(String recorded, String user, String id, Duration ttl) {
        Matcher entry = RECORDED.matcher(recorded);
        return entry.matches()
                && entry.group(1).startsWith(firstPage(user))
                && entry.group(3).equals(digitsOf(id))
                && Long.parseLong(entry.group(4)) >= clock.millis() + ttl.toMillis();
    }

    /** Adds an entry for a session with this TTL, and returns what the session is to record. */
    String add(String user, String id, Duration sessionTtl) {
        Duration ttl = bounded(sessionTtl.multipliedBy(2).plus(CLOCK_MARGIN));
        String digits = digitsOf(id);
        String entry = digits + "/" + (clock.millis() + ttl.minus(CLOCK_MARGIN).toMillis());
        ObjectNode fields = object().put(entry, secret.encrypt(id));
        String page = firstPage(user);
        for (int depth = 0; depth < SESSION_DIGITS; depth++) {
            if (objects.patchWithoutRenewal(page, fields, ttl)) {
                return page + "/" + entry;
            }
            char digit = digits.charAt(depth);
            // The name has the TTL, so that no field is shortened. Powers of two keep the names below the limit.
            long seconds = Long.highestOneBit(ttl.toSeconds()) * 2;
            ObjectNode next = object().put(digit + "/" + seconds, true);
            if (!objects.patchWithoutRenewal(page + DIRECTORY, next, bounded(Duration.ofSeconds(seconds)))) {
                break;
            }
            page += digit;
        }
        throw new SessionStoreException("the store refuses the index " + page + " as too large: raise maxValueBytes");
    }

    /** Removes the entry that a deleted session had recorded. A failure is harmless, since the entry expires. */
    void remove(String recorded) {
        Matcher entry = RECORDED.matcher(recorded);
        try {
            if (entry.matches()) {
                objects.patchWithoutRenewal(entry.group(1), object().putNull(entry.group(2)), CLOCK_MARGIN);
            }
        } catch (SessionStoreException e) {
            LOG.debug("The index keeps the entry of a deleted session. cause={}", e.getMessage());
        }
    }

    Set<String> idsOf(String user) {
        Set<String> ids = new LinkedHashSet<>();
        collect(firstPage(user), ids);
        return ids;
    }

    private void collect(String page, Set<String> ids) {
        objects.read(page).forEach(value -> secret.decrypt(value.asText()).ifPresent(ids::add));
        objects.read(page + DIRECTORY).properties().stream()
                .map(field -> field.getKey().charAt(0))
                .distinct()
                .forEach(digit -> collect(page + digit, ids));
    }

    private String firstPage(String user) {
        return "user:" + secret.hash(user);
    }

    private static String digitsOf(String id) {
        return SessionKeys.nameOf(id).substring(0, SESSION_DIGITS);
    }

    private static Duration bounded(Duration ttl) {
        return Collections.min(List.of(ttl, TTL_MAX));
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
