package dev.stator.e2e.model;

import static net.jqwik.api.Arbitraries.frequency;
import static net.jqwik.api.Arbitraries.frequencyOf;
import static net.jqwik.api.Arbitraries.just;
import static net.jqwik.api.Combinators.combine;

import dev.stator.e2e.model.Calendar.Lifetime;
import dev.stator.e2e.model.Write.Condition;
import dev.stator.e2e.model.Write.Context;
import java.util.OptionalInt;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;

/**
 * Generates steps. They have few keys, names and values, so that they meet, and each mix gives the steps of one subject
 * more weight. A choice shrinks to its first alternative, which is therefore the plainest.
 */
final class Steps {
    private static final Arbitrary<String> ANY_KEY = Arbitraries.of("cart", "user/ada", "user//ü +%");
    private static final Arbitrary<String> KEYS = frequencyOf(Tuple.of(2, just("cart")), Tuple.of(1, ANY_KEY));
    private static final Arbitrary<String> PREFIXES =
            frequency(Tuple.of(3, ""), Tuple.of(1, "user/"), Tuple.of(1, "log/"));
    private static final Arbitrary<Integer> AGES = frequency(Tuple.of(3, 0), Tuple.of(2, 1), Tuple.of(1, 9));
    private static final Arbitrary<Boolean> OFTEN = Arbitraries.of(false, true);
    private static final Arbitrary<Boolean> SELDOM = frequency(Tuple.of(7, false), Tuple.of(1, true));

    private static final Arbitrary<Lifetime> LIFETIMES = frequency(
            Tuple.of(7, Lifetime.FOREVER),
            Tuple.of(1, Lifetime.HOUR),
            Tuple.of(1, Lifetime.DAY),
            Tuple.of(1, Lifetime.MOMENT));
    private static final Arbitrary<Condition> CONDITIONS =
            frequencyOf(Tuple.of(4, just(Condition.NONE)), Tuple.of(1, Arbitraries.of(Condition.class)));

    private static final Arbitrary<Write.Choice> CHANGES = frequencyOf(
            Tuple.of(6, Changes.PATCHES),
            Tuple.of(3, Changes.DELETES),
            Tuple.of(4, Changes.PUTS),
            Tuple.of(5, Changes.WHOLE_OBJECTS),
            Tuple.of(1, Changes.REWRITES),
            Tuple.of(1, Changes.AT_LIMITS));
    private static final Arbitrary<Write> WRITES = writesOf(KEYS, CHANGES);

    /** A plain value would turn most patches away. */
    private static final Arbitrary<Write> WRITES_OF_ONE_OBJECT = writesOf(
            just("cart"),
            frequencyOf(
                    Tuple.of(6, Changes.PATCHES), Tuple.of(2, Changes.DELETES), Tuple.of(2, Changes.WHOLE_OBJECTS)));

    /** The context of a key's first get seldom covers a version, so these writes pile up. */
    private static final Arbitrary<Write> STALE_WRITES = combine(
                    frequencyOf(Tuple.of(2, Changes.WHOLE_OBJECTS), Tuple.of(1, Changes.PUTS)), LIFETIMES)
            .as((change, lifetime) -> new Write("cart", change, Context.OF_FIRST_GET, Condition.NONE, lifetime, false));

    /** These replace a key by its own JSON, which a restore must not take for unchanged. */
    private static final Arbitrary<Write> REWRITES = combine(
                    Changes.REWRITES, Arbitraries.of(Lifetime.FOREVER, Lifetime.HOUR, Lifetime.DAY))
            .as((change, lifetime) -> new Write("cart", change, Context.NONE, Condition.NONE, lifetime, false));

    /** Most of what these write expires, and much of it soon enough for a renewal to matter. */
    private static final Arbitrary<Write> EXPIRING_WRITES = combine(
                    KEYS,
                    frequencyOf(
                            Tuple.of(6, Changes.TOUCHES),
                            Tuple.of(4, Changes.PATCHES),
                            Tuple.of(3, Changes.RENEWING_PATCHES),
                            Tuple.of(3, Changes.PATCHES_THAT_SET_NOTHING),
                            Tuple.of(2, Changes.WHOLE_OBJECTS),
                            Tuple.of(2, Changes.PUTS),
                            Tuple.of(2, Changes.DELETES)),
                    Arbitraries.of(Context.class),
                    CONDITIONS,
                    Arbitraries.of(Lifetime.class),
                    SELDOM)
            .as(Write::new);

    private static final Arbitrary<Step> BATCHES =
            writesOf(ANY_KEY, CHANGES).list().ofMinSize(1).ofMaxSize(3).map(Batch::new);
    private static final Arbitrary<Step> WAITS = just(new Reads.AwaitExpiry());

    private static final Arbitrary<Step> BACKUPS =
            combine(SELDOM, optional(Arbitraries.of(1, 2))).as(Commands.BackUp::new);
    private static final Arbitrary<Step> RESTORES =
            combine(optional(AGES), PREFIXES, OFTEN).as(Commands.Restore::new);
    private static final Arbitrary<Step> DRILLS = AGES.map(Commands.Drill::new);
    private static final Arbitrary<Step> FILLS = combine(
                    Arbitraries.of("log/", "user/", "log/new/"),
                    Arbitraries.of(10, 9, 45),
                    Arbitraries.of(Lifetime.class))
            .as(Fill::new);

    static final Arbitrary<Step> OF_ONE_OBJECT = frequencyOf(Tuple.of(30, WRITES_OF_ONE_OBJECT), Tuple.of(1, WAITS));

    static final Arbitrary<Step> REQUESTS = frequencyOf(
            Tuple.of(80, WRITES),
            Tuple.of(8, KEYS.map(Reads.Get::new)),
            Tuple.of(6, BATCHES),
            Tuple.of(2, combine(PREFIXES, Arbitraries.of(1_000, 1, 2)).as(Reads.ListKeys::new)),
            Tuple.of(2, WAITS),
            Tuple.of(
                    1,
                    combine(Arbitraries.of(RequestAtLimit.Limit.class), OFTEN).as(RequestAtLimit::new)));

    static final Arbitrary<Step> OF_SIBLINGS = frequencyOf(Tuple.of(1, STALE_WRITES), Tuple.of(1, REQUESTS));

    static final Arbitrary<Step> REQUESTS_AND_COMMANDS = frequencyOf(
            Tuple.of(24, REQUESTS),
            Tuple.of(6, STALE_WRITES),
            Tuple.of(4, REWRITES),
            Tuple.of(5, BACKUPS),
            Tuple.of(6, RESTORES),
            Tuple.of(1, DRILLS),
            Tuple.of(3, just(new Commands.Export())),
            Tuple.of(4, combine(AGES, OFTEN).as(Commands.Import::new)),
            Tuple.of(1, FILLS));

    static final Arbitrary<Step> OF_MISTAKES = frequencyOf(
            Tuple.of(5, REWRITES),
            Tuple.of(2, WRITES_OF_ONE_OBJECT),
            Tuple.of(2, BACKUPS),
            Tuple.of(3, just(new Commands.Restore(OptionalInt.of(0), "", true))));

    static final Arbitrary<Step> OF_RENEWALS = frequencyOf(
            Tuple.of(30, EXPIRING_WRITES),
            Tuple.of(2, STALE_WRITES),
            Tuple.of(2, EXPIRING_WRITES.list().ofMinSize(1).ofMaxSize(2).map(Batch::new)),
            Tuple.of(2, KEYS.map(Reads.Get::new)),
            Tuple.of(8, just(new Reads.ListAll())),
            Tuple.of(1, WAITS));

    static final Arbitrary<Step> OF_RENEWALS_AND_COMMANDS = frequencyOf(
            Tuple.of(12, EXPIRING_WRITES),
            Tuple.of(1, DRILLS),
            Tuple.of(4, BACKUPS),
            Tuple.of(2, RESTORES),
            Tuple.of(2, just(new Commands.Export())),
            Tuple.of(2, combine(AGES, OFTEN).as(Commands.Import::new)));

    static final Arbitrary<Step> OF_RETENTION = frequencyOf(
            Tuple.of(8, BACKUPS),
            Tuple.of(7, FILLS),
            Tuple.of(4, PREFIXES.map(Commands.DeletePrefix::new)),
            Tuple.of(2, WRITES),
            Tuple.of(2, RESTORES),
            Tuple.of(1, DRILLS),
            Tuple.of(2, AGES.map(Commands.DeleteBackup::new)),
            Tuple.of(1, WAITS));

    private Steps() {}

    private static Arbitrary<Write> writesOf(Arbitrary<String> keys, Arbitrary<Write.Choice> changes) {
        return combine(keys, changes, Arbitraries.of(Context.class), CONDITIONS, LIFETIMES, SELDOM)
                .as(Write::new);
    }

    private static Arbitrary<OptionalInt> optional(Arbitrary<Integer> numbers) {
        return frequencyOf(Tuple.of(1, just(OptionalInt.empty())), Tuple.of(2, numbers.map(OptionalInt::of)));
    }
}
