package dev.stator.e2e.soak;

import static dev.stator.e2e.soak.Operation.DELETE;
import static dev.stator.e2e.soak.Operation.DELETE_SEEN;
import static dev.stator.e2e.soak.Operation.GET;
import static dev.stator.e2e.soak.Operation.PATCH;
import static dev.stator.e2e.soak.Operation.PUT;
import static dev.stator.e2e.soak.Operation.PUT_FOR_A_DAY;
import static dev.stator.e2e.soak.Operation.PUT_WITH_TTL;
import static dev.stator.e2e.soak.Operation.TOUCH;
import static dev.stator.e2e.soak.Operation.UPDATE;

import dev.stator.e2e.large.DataSet;
import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The kinds of keys, each with its share of the operations and their weights. */
enum Family {
    /** The loaded keys, which hold nearly all data. */
    LOADED("key-", 29, Map.of(GET, 40, PUT, 38, UPDATE, 10, PUT_FOR_A_DAY, 4, TOUCH, 4, DELETE, 4)),

    /** A few keys that are written during every fault, and by every process of their owners. */
    HOT("hot-", 5, Map.of(GET, 30, PUT, 20, UPDATE, 25, PUT_WITH_TTL, 10, TOUCH, 5, DELETE, 5, DELETE_SEEN, 5)),

    /** Objects, of which some fields expire. */
    CART("cart-", 14, Map.of(GET, 35, PATCH, 50, TOUCH, 10, DELETE, 3, DELETE_SEEN, 2)),

    /** Keys that are used for half a minute and never again, so that only a purge frees their space. */
    SESSION("session-", 50, Map.of(GET, 25, PUT_WITH_TTL, 45, TOUCH, 20, DELETE, 6, DELETE_SEEN, 4)),

    /** Objects that clients of both stores patch at once. */
    SHARED_CART("shared-cart-", 1, Map.of(PATCH, 1)),

    /** Values that clients of both stores get, merge and put at once. */
    SHARED_VALUE("shared-value-", 1, Map.of(UPDATE, 1));

    private static final int DIGITS = 10;

    private final String prefix;
    private final int percent;

    @SuppressWarnings("ImmutableEnumChecker") // the list cannot be changed
    private final List<Operation> operations;

    Family(String prefix, int percent, Map<Operation, Integer> weights) {
        this.prefix = prefix;
        this.percent = percent;
        this.operations = Stream.of(Operation.values())
                .flatMap(operation -> Collections.nCopies(weights.getOrDefault(operation, 0), operation).stream())
                .toList();
    }

    static Family choose(SplittableRandom random) {
        int left = random.nextInt(100);
        for (Family family : values()) {
            left -= family.percent;
            if (left < 0) {
                return family;
            }
        }
        throw new IllegalStateException("the shares of the families are less than 100 %");
    }

    int shareOf(int requests) {
        return requests * percent / 100;
    }

    Operation chooseOperation(SplittableRandom random) {
        return operations.get(random.nextInt(operations.size()));
    }

    /** The loaded keys have the names that {@link DataSet} gives them. */
    Key key(long number) {
        String digits = Long.toString(number);
        return Key.of(prefix + "0".repeat(DIGITS - digits.length()) + digits);
    }

    /** Returns empty for a key of another family. */
    OptionalInt numberOf(Key key) {
        String name = new String(key.bytes(), StandardCharsets.UTF_8);
        return name.startsWith(prefix)
                ? OptionalInt.of(Integer.parseInt(name.substring(prefix.length())))
                : OptionalInt.empty();
    }
}
