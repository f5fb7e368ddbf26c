package dev.stator.cli.backup;

import dev.stator.cli.data.Shown;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which backup the user wants to restore.
 *
 * @param before the backup must have ended before this time
 * @param store the name of the store that is written to; it decides where a place has backups of several
 */
public record Choice(Optional<String> name, Optional<Instant> before, Optional<String> store) {
    /**
     * Chooses the newest backup that has ended. One that is damaged is not passed over: only the user can decide that
     * older data will do. Pure.
     *
     * @param all the oldest first
     * @param place names the destination in messages
     * @throws IOException if there is none, or the choice is not clear
     */
    Summary newest(List<Summary> all, String place) throws IOException {
        List<Summary> ended = ofOneStore(all, place).stream()
                .filter(each -> each.state() != Summary.State.INCOMPLETE)
                .filter(each -> before.isEmpty() || each.ended().isBefore(before.get()))
                .toList();
        if (ended.isEmpty()) {
            throw new IOException(
                    all.isEmpty()
                            ? "there is no backup in " + place
                            : "there is no complete backup in " + place
                                    + before.map(time -> " that ended before " + time)
                                            .orElse("") + "; 'stator backup --list' shows what is there");
        }
        Summary newest = ended.get(ended.size() - 1);
        requireNoFullerPredecessor(newest, ended);
        return newest;
    }

    /** A store that is created anew after a disaster may back itself up while it is still empty. */
    private static void requireNoFullerPredecessor(Summary newest, List<Summary> ended) throws IOException {
        Optional<Summary> predecessor = ended.stream()
                .filter(each -> !each.header()
                        .map(Header::clusterId)
                        .equals(newest.header().map(Header::clusterId)))
                .max(Summary.OLDEST_FIRST);
        if (newest.contents().isPresent() && predecessor.isPresent() && 10 * keys(newest) < keys(predecessor.get())) {
            throw new IOException(
                    "the newest backup " + Shown.all(newest.name()) + " has " + Counts.of(keys(newest), "key")
                            + ", but " + Shown.all(predecessor.get().name()) + " of an earlier store of that name has "
                            + Counts.of(keys(predecessor.get()), "key") + "; name the one that you want");
        }
    }

    private static long keys(Summary backup) {
        return backup.contents().map(Summary.Contents::keys).orElse(0L);
    }

    private List<Summary> ofOneStore(List<Summary> all, String place) throws IOException {
        Set<String> stores = all.stream()
                .flatMap(each -> each.header().stream())
                .map(Header::store)
                .collect(Collectors.toCollection(TreeSet::new));
        if (stores.size() <= 1) {
            return all;
        }
        String wanted = store.filter(stores::contains)
                .orElseThrow(() -> new IOException(
                        place + " has backups of several stores (" + Shown.all(String.join(", ", stores))
                                + "); name one of those that 'stator backup --list' shows"));
        return all.stream()
                .filter(each -> each.header().map(Header::store).orElse(wanted).equals(wanted))
                .toList();
    }
}
