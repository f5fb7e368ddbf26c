package dev.stator.node.version;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the live versions of a write that has been replaced under another dot (PROTOCOL rule 12). Their coordinator has
 * stalled, and clients do not see them. They follow from the state alone, so a merge stays a join. Pure.
 *
 * <ol>
 *   <li>A value counts if {@code recent} names its write, and it is at most a minute later than that attempt. A purge
 *       takes longer, and its write ID may be used again afterwards.
 *   <li>A renewed value does not count, since the other attempt may only have expired.
 *   <li>Nothing counts if several writes would, or if no other version is live. Plain writes may each have replaced an
 *       attempt of the next, and one of them must stay.
 *   <li>A patch counts only if the object has nothing else. The next patch replaces its version, but not its fields.
 * </ol>
 */
final class ReplacedAttempts {
    private static final long LATER_MILLIS_MAX = 60_000;

    private ReplacedAttempts() {}

    static Set<Dot> of(KeyState state) {
        if (state.live().size() < 2 || state.recent().isEmpty()) {
            return Set.of();
        }
        KnownWrites recent = KnownWrites.of(state.recent());
        List<Version> found =
                state.live().stream().filter(one -> isReplaced(one, recent)).toList();
        if (found.stream().map(one -> one.sibling().identity()).distinct().count() != 1) {
            return Set.of();
        }
        List<Version> attempts = found.get(0).sibling().role().isPatch() ? objectOf(found, state) : found;
        return attempts.size() < state.live().size()
                ? attempts.stream().map(Version::dot).collect(Collectors.toSet())
                : Set.of();
    }

    private static boolean isReplaced(Version version, KnownWrites recent) {
        Sibling own = version.sibling();
        return own.isValue()
                && version.isOfWholeWrite()
                && !own.isRenewed()
                && recent.of(own.identity()).stream().anyMatch(other -> own.time() <= other.time() + LATER_MILLIS_MAX);
    }

    /** Returns all values of the object if these attempts of a patch have written them, and otherwise none. */
    private static List<Version> objectOf(List<Version> attempts, KeyState state) {
        WriteIdentity patch = attempts.get(0).sibling().identity();
        Set<Actor> actors = attempts.stream().map(one -> one.dot().actor()).collect(Collectors.toSet());
        List<Version> object = state.live().stream()
                .filter(one -> one.sibling().isValue() && one.sibling().role() != FieldRole.NONE)
                .toList();
        boolean isTheirs = object.stream()
                .allMatch(one -> one.sibling().identity().equals(patch)
                        && actors.contains(one.dot().actor())
                        && !one.sibling().isRenewed());
        return isTheirs ? object : List.of();
    }
}
