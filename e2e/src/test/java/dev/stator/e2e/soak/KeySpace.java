package dev.stator.e2e.soak;

import dev.stator.e2e.large.DataSet;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** All keys, and what the clients know of them. One thread chooses keys, and any thread may look them up. */
final class KeySpace {
    private static final int HOT_KEYS = 20;
    private static final int CARTS = 2_000;
    private static final int SESSION_SECONDS = 30;

    /** A new session begins after so many choices of one. */
    private static final int CHOICES_PER_SESSION = 4;

    /** One get of a session in so many is of any earlier session. */
    private static final int GETS_PER_ENDED_SESSION = 4;

    /** Each shared key has its turn about once in so many seconds, at any rate. */
    private static final int SHARED_TURN_SECONDS = 8;

    private final DataSet loaded;
    private final int requestsPerSecond;
    private final int sessionsInUse;
    private final Map<Family, Map<Integer, CheckedKey>> used = new EnumMap<>(Family.class);
    private final AtomicLong sessionChoices = new AtomicLong();

    KeySpace(DataSet loaded, int requestsPerSecond) {
        this.loaded = loaded;
        this.requestsPerSecond = requestsPerSecond;
        this.sessionsInUse =
                Math.max(HOT_KEYS, Family.SESSION.shareOf(requestsPerSecond * SESSION_SECONDS) / CHOICES_PER_SESSION);
        Stream.of(Family.values()).forEach(family -> used.put(family, new ConcurrentHashMap<>()));
    }

    /** Returns how many keys of this family may have been written. Their numbers begin at 0. */
    int count(Family family) {
        return switch (family) {
            case LOADED -> (int) loaded.keys();
            case HOT -> HOT_KEYS;
            case CART -> CARTS;
            case SESSION -> sessionsInUse + (int) (sessionChoices.get() / CHOICES_PER_SESSION);
            case SHARED_CART, SHARED_VALUE -> Math.max(1, family.shareOf(requestsPerSecond * SHARED_TURN_SECONDS));
        };
    }

    CheckedKey choose(Family family, Operation operation, SplittableRandom random) {
        int first = 0;
        if (family == Family.SESSION) {
            sessionChoices.incrementAndGet();
            boolean isAny = operation == Operation.GET && random.nextInt(GETS_PER_ENDED_SESSION) == 0;
            first = isAny ? 0 : count(family) - sessionsInUse;
        }
        return usedOf(family).computeIfAbsent(random.nextInt(first, count(family)), number -> unused(family, number));
    }

    /** A key that no client has used takes no memory after this call either. */
    CheckedKey lookUp(Family family, int number) {
        CheckedKey key = usedOf(family).get(number);
        return key == null ? unused(family, number) : key;
    }

    private CheckedKey unused(Family family, int number) {
        return switch (family) {
            case LOADED, HOT, CART, SESSION -> new KnownKey(family, number, loaded);
            case SHARED_CART -> new SharedCart(family.key(number));
            case SHARED_VALUE -> new SharedValue(family.key(number));
        };
    }

    private Map<Integer, CheckedKey> usedOf(Family family) {
        return Objects.requireNonNull(used.get(family));
    }
}
