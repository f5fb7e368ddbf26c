package dev.stator.cli.backup.catalog;

import dev.stator.cli.backup.format.Header;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Puts backups into the order in which they were made. The store's clock dates a backup, but a node's clock may have
 * been wrong, and older releases take the clock of the command. So the stated times are corrected:
 *
 * <ol>
 *   <li>A backup is older than each one that {@link Header#follows} it.
 *   <li>A time of an older release that is known to be wrong gives way to that of the backup's files. If it is in the
 *       future, the backup is also older than those that build on it.
 *   <li>No backup is older than its ancestors.
 * </ol>
 *
 * The times of files decide nothing else, since a copy of a backup has new ones. Pure.
 */
@ForReleasesWithout(Addition.STORE_TIME)
public final class Timeline {
    /** Clocks that differ by less count as right. */
    private static final Duration CLOCKS_APART = Duration.ofMinutes(1);

    private Timeline() {}

    /** Returns the backups with their corrected times, the oldest first. */
    static List<Summary> of(List<Summary> stated, Instant now) {
        Map<Header.Ancestor, Instant> followers = earliest(stated, Header::follows);
        Map<Header.Ancestor, Instant> descendants = earliest(stated, Header::ancestors);
        List<Summary> lowered = stated.stream()
                .map(each -> lowered(each, followers, descendants, now))
                .toList();
        Ancestry ancestry = new Ancestry(lowered);
        return lowered.stream()
                .map(each -> raised(each, ancestry))
                .sorted(Summary.OLDEST_FIRST)
                .toList();
    }

    /** Returns the backups of a store's name that a new one follows, although they are dated later. */
    public static List<Header.Ancestor> datedAfter(Instant now, List<Summary> all, String store) {
        return all.stream()
                .flatMap(each -> each.header().stream())
                .filter(header -> header.store().equals(store) && header.began().isAfter(now))
                .map(Header::asAncestor)
                .toList();
    }

    public static boolean isInFuture(Summary backup, Instant now) {
        return backup.began().isAfter(now.plus(CLOCKS_APART));
    }

    /** Returns for each backup when the first of those began that name it. */
    private static Map<Header.Ancestor, Instant> earliest(
            List<Summary> all, Function<Header, List<Header.Ancestor>> named) {
        Map<Header.Ancestor, Instant> earliest = new HashMap<>();
        for (Summary each : all) {
            for (Header.Ancestor older : each.header().map(named).orElse(List.of())) {
                earliest.merge(older, each.began(), Timeline::min);
            }
        }
        return earliest;
    }

    private static Summary lowered(
            Summary backup,
            Map<Header.Ancestor, Instant> followers,
            Map<Header.Ancestor, Instant> descendants,
            Instant now) {
        if (backup.header().isEmpty()) {
            return backup;
        }
        Header header = backup.header().get();
        Instant follower = followers.getOrDefault(header.asAncestor(), Instant.MAX);
        Instant next = min(follower, descendants.getOrDefault(header.asAncestor(), Instant.MAX));
        boolean isInFuture = !header.hasStoreTime() && isInFuture(backup, now);
        Instant latest = (isInFuture ? next : follower).minusMillis(1);
        if (!header.hasStoreTime() && (isInFuture || next.isBefore(backup.began()))) {
            latest = min(latest, backup.changed());
        }
        return latest.isBefore(backup.began()) ? backup.dated(latest, latest) : backup;
    }

    /** A backup that was dated too early has ended when its manifest was written, or before. */
    private static Summary raised(Summary backup, Ancestry ancestry) {
        Instant began = backup.header().map(ancestry::of).orElse(List.of()).stream()
                .filter(ancestor -> ancestor.header().isPresent())
                .map(Summary::began)
                .reduce(backup.began(), Timeline::max);
        return began.equals(backup.began()) ? backup : backup.dated(began, max(began, backup.changed()));
    }

    private static Instant min(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static Instant max(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
