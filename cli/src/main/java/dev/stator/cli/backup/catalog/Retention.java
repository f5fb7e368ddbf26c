package dev.stator.cli.backup.catalog;

import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.Manifest;
import dev.stator.cli.text.PrintableText;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides what a backup does with earlier ones. All lists have the oldest first. It reads no file itself. */
public final class Retention {
    /** An incomplete backup that has not changed for this long is abandoned: a nightly run does not continue it. */
    static final Duration ABANDONED_AFTER = Duration.ofHours(12);

    /**
     * A share that runs again this soon after the end of its backup has nothing left to do. A later one is a mistake.
     */
    private static final Duration LATE_SHARE_MAX = Duration.ofMinutes(15);

    private Retention() {}

    /**
     * Returns why a run cannot take an existing backup of its name for its own: it would report old data as new.
     *
     * @param resumes whether the user knows that the backup may be old
     * @param now by the clock of the destination, here and below
     */
    public static Optional<String> reasonAgainstContinuing(
            Summary earlier, Header fresh, boolean isShare, boolean resumes, Instant now) {
        if (earlier.state() == Summary.State.UNREADABLE) {
            return Optional.of("exists already, and is unreadable");
        } else if (earlier.header().filter(fresh::hasOwnerOf).isEmpty()) {
            return Optional.of("exists already, and does not belong to this store");
        } else if (earlier.state() == Summary.State.INCOMPLETE) {
            return Optional.of("was abandoned at " + CountText.time(earlier.changed()))
                    .filter(reason -> !resumes && isAbandoned(earlier, now));
        }
        boolean isLateShare = isShare && !earlier.ended().plus(LATE_SHARE_MAX).isBefore(fresh.began());
        return Optional.of("exists already")
                .filter(reason -> earlier.state() != Summary.State.COMPLETE || !isLateShare);
    }

    /** Returns the owner's newest backup if it is incomplete, not abandoned, and not dated in the future. */
    public static Optional<String> resumable(List<Summary> all, Header fresh, Instant now) {
        return ofOwner(all, fresh).stream()
                .max(Summary.OLDEST_FIRST)
                .filter(newest -> newest.state() == Summary.State.INCOMPLETE && !isAbandoned(newest, now))
                .filter(newest ->
                        !fresh.follows().contains(newest.header().orElseThrow().asAncestor()))
                .map(Summary::name);
    }

    /** Returns the owner's newest backup that has ended, whatever its state is now. */
    public static Optional<Summary> newestEnded(List<Summary> all, Header fresh) {
        return ofOwner(all, fresh).stream()
                .filter(each -> each.state() != Summary.State.INCOMPLETE)
                .max(Summary.OLDEST_FIRST);
    }

    /** Numbers the name if a backup has it: stores of one name may begin theirs in the same second. */
    public static String unusedName(List<Summary> all, String wanted) {
        List<String> used = all.stream().map(Summary::name).toList();
        String name = wanted;
        for (int number = 2; used.contains(name); number++) {
            name = wanted + "-" + number;
        }
        return name;
    }

    /**
     * What happens to earlier backups.
     *
     * @param unwanted their names, the newest first
     * @param spared a sentence for each one that stays beyond the wanted number
     * @param ancestors how many more stay because others build on them
     * @param fuller their losses must be noted before any backup is deleted, since that one may be the only evidence
     */
    public record Plan(List<String> unwanted, List<String> spared, int ancestors, List<KeyComparison.Fuller> fuller) {}

    /**
     * Decides about the backups of its owner that began before one that was completed, so two backups that end at once
     * cannot delete each other. From the newest to the oldest, a backup stays if:
     *
     * <ol>
     *   <li>it is incomplete and not abandoned, or unreadable;
     *   <li>fewer than {@code keep} later ones are sound;
     *   <li>its folder is a symbolic link;
     *   <li>a restore reads it;
     *   <li>or it is {@link Losses#since much fuller} than the later ones that are at least as sound.
     * </ol>
     *
     * The ancestors of all backups that stay also stay. Nothing is deleted unless the completed backup is sound.
     *
     * @param deletion the command that deletes backups, up to their names
     */
    public static Plan plan(List<Summary> all, Header completed, int keep, Instant now, Losses losses, String deletion)
            throws IOException {
        List<Summary> own = ofOwner(all, completed);
        List<Summary> kept = own.stream()
                .filter(each -> each.name().equals(completed.name()) && each.isSound())
                .collect(Collectors.toCollection(ArrayList::new));
        List<String> unwanted = new ArrayList<>();
        List<String> spared = new ArrayList<>();
        List<KeyComparison.Fuller> fuller = new ArrayList<>();
        for (int i = own.size() - 1; i >= 0 && !kept.isEmpty(); i--) {
            Summary each = own.get(i);
            if (!each.began().isBefore(kept.get(0).began()) || each.state() == Summary.State.UNREADABLE) {
                continue;
            }
            if (each.state() == Summary.State.INCOMPLETE) {
                if (isAbandoned(each, now) && !each.isLink()) {
                    unwanted.add(each.name());
                }
            } else if (kept.stream().filter(Summary::isSound).count() < keep) {
                kept.add(each);
            } else if (each.isLink()) {
                spared.add(spares(each) + "its folder is a symbolic link");
            } else {
                long lost = lostKeys(each, own.subList(i + 1, own.size()), kept, losses);
                if (lost > 0) {
                    fuller.add(new KeyComparison.Fuller(each, lost));
                    kept.add(each);
                }
                if (!each.restores().isEmpty()) {
                    spared.add(spares(each) + "a restore of it began at "
                            + CountText.time(each.restores().get(0).began()) + ", and has not ended");
                } else if (lost == 0) {
                    unwanted.add(each.name());
                }
            }
        }
        Set<String> beyond = Set.copyOf(unwanted);
        unwanted.removeAll(ancestors(all, name -> !beyond.contains(name)));
        fuller.stream()
                .filter(each -> each.backup().restores().isEmpty())
                .forEach(each -> spared.add(advice(each, all, beyond, deletion)));
        return new Plan(unwanted, spared, beyond.size() - unwanted.size(), fuller);
    }

    /** A backup that may lack keys is no substitute for a sound one. */
    private static long lostKeys(Summary earlier, List<Summary> later, List<Summary> kept, Losses losses)
            throws IOException {
        Predicate<Summary> isSubstitute =
                each -> each.isSound() || (!earlier.isSound() && each.contents().isPresent());
        List<Summary> substitutes = kept.stream().filter(isSubstitute).toList();
        long keysMax = substitutes.stream().mapToLong(Summary::keys).max().orElseThrow();
        Summary next = later.stream().filter(isSubstitute).findFirst().orElseThrow();
        return losses.since(earlier, new Losses.Successors(next, kept.get(0), substitutes, keysMax));
    }

    /** The command also names the ancestors that only this backup needs, since each would be spared in its place. */
    private static String advice(KeyComparison.Fuller fuller, List<Summary> all, Set<String> beyond, String deletion) {
        Summary backup = fuller.backup();
        Set<String> needed = ancestors(all, name -> !beyond.contains(name) && !name.equals(backup.name()));
        String names = new Ancestry(all)
                .chainOf(backup).stream()
                        .map(Summary::name)
                        .filter(name -> name.equals(backup.name()) || (beyond.contains(name) && !needed.contains(name)))
                        .map(name -> " --delete " + PrintableText.all(name))
                        .reduce("", (older, newer) -> newer + older);
        return spares(backup) + "it has " + CountText.of(backup.keys(), "key") + ", and the newest lacks "
                + String.format(Locale.ROOT, "%,d", fuller.lostKeys())
                + " of them; if they were deleted by mistake, restore it with --name"
                + (needed.contains(backup.name())
                        ? "; later backups still need it"
                        : ", and otherwise run " + deletion + names);
    }

    /**
     * Returns the folders that the chosen ones build on. An unreadable folder may build on the newest backup with a key
     * list before it.
     */
    public static Set<String> ancestors(List<Summary> all, Predicate<String> isChosen) {
        Ancestry ancestry = new Ancestry(all);
        Set<String> needed = new HashSet<>();
        Optional<Summary> previous = Optional.empty();
        for (Summary each : all) {
            if (isChosen.test(each.name())) {
                Optional<Summary> guessed =
                        previous.filter(_ -> each.header().isEmpty() && each.state() == Summary.State.UNREADABLE);
                guessed.map(Summary::name).ifPresent(needed::add);
                guessed.orElse(each)
                        .header()
                        .map(ancestry::of)
                        .orElse(List.of())
                        .forEach(found -> needed.add(found.name()));
            }
            previous = each.contents().filter(Manifest.Contents::hasKeyList).isPresent() ? Optional.of(each) : previous;
        }
        return needed;
    }

    private static String spares(Summary backup) {
        return "--keep spares the backup " + PrintableText.all(backup.name()) + ": ";
    }

    /** A backup whose folder the user has renamed or copied is left alone. */
    private static List<Summary> ofOwner(List<Summary> all, Header other) {
        return all.stream()
                .filter(each -> each.header()
                        .filter(header ->
                                header.hasOwnerOf(other) && header.name().equals(each.name()))
                        .isPresent())
                .toList();
    }

    /** A file from the future was written before the destination's clock was corrected. */
    private static boolean isAbandoned(Summary backup, Instant now) {
        return Duration.between(backup.changed(), now).abs().compareTo(ABANDONED_AFTER) > 0;
    }
}
