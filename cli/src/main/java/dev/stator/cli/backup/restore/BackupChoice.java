package dev.stator.cli.backup.restore;

import dev.stator.cli.backup.catalog.Ancestry;
import dev.stator.cli.backup.catalog.Catalog;
import dev.stator.cli.backup.catalog.KeyComparison;
import dev.stator.cli.backup.catalog.Summary;
import dev.stator.cli.backup.catalog.Timeline;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.RestoreMarker;
import dev.stator.cli.backup.store.Target;
import dev.stator.cli.text.PrintableText;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Which backup the user wants to restore. Without a name it is the newest one, unless that may be a mistake.
 *
 * @param before the backup must have ended before this time
 * @param target the store that is written to; empty if the backup is only verified
 */
public record BackupChoice(Optional<String> name, Optional<Instant> before, Optional<Target> target) {
    /**
     * Chooses the newest backup that has ended. One that is damaged or unreadable is not passed over: only the user can
     * decide that older data will do.
     *
     * @param all the oldest first
     * @param now by the clock of the target, if there is one
     * @throws IOException if there is none, or the choice is not clear
     */
    Summary newest(List<Summary> all, Destination destination, Instant now, Consumer<String> warn) throws IOException {
        String place = destination.shown("");
        List<Summary> ofStore = ofOneStore(all, destination);
        List<Summary> ended = ofStore.stream()
                .filter(each -> each.state() != Summary.State.INCOMPLETE)
                .filter(each -> before.isEmpty() || each.ended().isBefore(before.get()))
                .toList();
        if (ended.isEmpty()) {
            throw new IOException(
                    all.isEmpty()
                            ? "there is no backup in " + place
                            : "there is no complete backup in " + place
                                    + before.map(time -> " that ended before " + time)
                                            .orElse("") + "; " + Catalog.listAdvice(destination));
        }
        Summary newest = ended.getLast();
        requireReadable(ended.get(0).began().equals(Summary.UNKNOWN_TIME) ? ended.get(0) : newest);
        requireNoUnfinishedRestore(newest, all);
        Summary last = ofStore.getLast();
        Optional<String> doubt =
                lossOfKeys(ended, new KeyComparison(destination, all, now)).or(() -> unknownAge(last, ofStore, now));
        if (doubt.isPresent() && target.isPresent()) {
            throw new IOException(doubt.get() + "; choose one with --name");
        }
        doubt.ifPresent(warn);

        if (last.state() == Summary.State.INCOMPLETE && before.isEmpty()) {
            warn.accept("the newer backup " + PrintableText.all(last.name()) + " is incomplete, and is skipped");
        }
        return newest;
    }

    private static void requireReadable(Summary backup) throws IOException {
        if (backup.state() == Summary.State.UNREADABLE) {
            throw new IOException("the folder " + PrintableText.all(backup.name()) + " may hold the newest backup: "
                    + PrintableText.all(backup.problem().orElseThrow())
                    + "; make it readable, or choose a backup with --name");
        }
    }

    /** A backup that was made during a restore has only the keys that were restored until then. */
    private void requireNoUnfinishedRestore(Summary newest, List<Summary> all) throws IOException {
        if (target.isEmpty() || before.isPresent()) {
            return;
        }
        for (Summary other : all) {
            for (RestoreMarker restore : other.restores()) {
                if (!other.equals(newest) && restore.isInto(target.get().clusterId())) {
                    throw new IOException("a restore of " + described(other) + " into this store began at "
                            + CountText.time(restore.began()) + " and has not ended, but the newest backup is "
                            + described(newest) + "; add --name " + PrintableText.all(other.name())
                            + " to continue that restore, or name the backup that you want");
                }
            }
        }
    }

    private static String described(Summary backup) {
        return PrintableText.all(backup.name()) + " (" + CountText.of(backup.keys(), "key") + ")";
    }

    /** A store backs itself up after a mistaken delete too, and while it is still empty after a disaster. */
    private static Optional<String> lossOfKeys(List<Summary> ended, KeyComparison comparison) {
        Summary newest = ended.getLast();
        List<String> fuller = new ArrayList<>();
        for (KeyComparison.Fuller each :
                comparison.fullerThanLast(newest.contents().isEmpty() ? List.of() : ended)) {
            boolean isSameStore = each.backup()
                    .header()
                    .map(Header::clusterId)
                    .equals(newest.header().map(Header::clusterId));
            fuller.add(
                    PrintableText.all(each.backup().name()) + (isSameStore ? "" : " of an earlier store of that name")
                            + " has " + CountText.of(each.backup().keys(), "key")
                            + String.format(Locale.ROOT, " (%,d that it lacks)", each.lostKeys()));
        }
        return fuller.isEmpty()
                ? Optional.empty()
                : Optional.of("the newest backup " + PrintableText.all(newest.name()) + " has "
                        + CountText.of(newest.keys(), "key") + ", but " + String.join(", and ", fuller));
    }

    /**
     * A backup from the future is the newest for certain only if the store's clock has dated it, or all others are its
     * ancestors. It may have ended before any time.
     */
    private Optional<String> unknownAge(Summary last, List<Summary> all, Instant now) {
        if (last.contents().isEmpty() || !Timeline.isInFuture(last, now)) {
            return Optional.empty();
        }
        boolean hasStoreTime = last.header().orElseThrow().hasStoreTime();
        boolean isUnknown = before.isPresent()
                ? target.isPresent() || !hasStoreTime
                : !hasStoreTime && new Ancestry(all).chainOf(last).size() < all.size();
        return isUnknown
                ? Optional.of("the backup " + PrintableText.all(last.name()) + " is dated "
                        + CountText.time(last.began()) + ", which is in the future, so its real age is unknown")
                : Optional.empty();
    }

    /** A folder whose store is unknown may belong to any. */
    private List<Summary> ofOneStore(List<Summary> all, Destination destination) throws IOException {
        Optional<String> written = target.map(Target::name);
        Set<String> stores = all.stream()
                .filter(each -> each.header().isPresent() || each.store().equals(written))
                .flatMap(each -> each.store().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (stores.isEmpty()) {
            return all;
        }
        String wanted = stores.size() == 1
                ? stores.iterator().next()
                : written.filter(stores::contains)
                        .orElseThrow(() -> new IOException(destination.shown("") + " has backups of several stores ("
                                + PrintableText.all(String.join(", ", stores)) + "), so choose one with --name; "
                                + Catalog.listAdvice(destination)));
        return all.stream()
                .filter(each -> each.store().orElse(wanted).equals(wanted))
                .toList();
    }
}
