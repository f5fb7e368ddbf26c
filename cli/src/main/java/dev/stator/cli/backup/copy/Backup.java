package dev.stator.cli.backup.copy;

import dev.stator.cli.backup.Messages;
import dev.stator.cli.backup.Share;
import dev.stator.cli.backup.catalog.Ancestry;
import dev.stator.cli.backup.catalog.Catalog;
import dev.stator.cli.backup.catalog.KeyComparison;
import dev.stator.cli.backup.catalog.Retention;
import dev.stator.cli.backup.catalog.Summary;
import dev.stator.cli.backup.catalog.Timeline;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.format.BackupFolder;
import dev.stator.cli.backup.format.BackupNames;
import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.format.KeyList;
import dev.stator.cli.backup.format.Manifest;
import dev.stator.cli.backup.format.Part;
import dev.stator.cli.backup.store.Source;
import dev.stator.cli.text.PrintableText;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Backs a running store up, alone or as one of several processes:
 *
 * <ol>
 *   <li>It continues the backup that is named or was interrupted, or writes the header of a new one. A new one is
 *       incremental if the chain of the newest backup is undamaged, not too long ({@link Ancestry}), and not much
 *       fuller than the store ({@link KeyComparison}).
 *   <li>It verifies the parts of earlier runs, and copies its share of the ranges, from their checkpoints on.
 *   <li>The last share waits for the other ranges. If none of them advances for a while, it copies them itself.
 *   <li>It checks that all parts and ancestors are at the destination, and writes the manifest.
 *   <li>Only then does it delete older backups.
 * </ol>
 *
 * So the last share ends well only if the backup is complete.
 */
@ForReleasesWithout({Addition.LIST_SEGMENTS, Addition.LIST_SUMS})
public final class Backup {

    /**
     * What the user asks for.
     *
     * @param owner empty for the store itself
     * @param keep how many complete backups stay, this one included; empty for all
     * @param share empty if this is the only process
     * @param resumes whether an incomplete backup of that name is continued however old it is
     * @param isFull whether all keys are copied even if an earlier backup has them
     */
    public record Order(
            Optional<String> name,
            Optional<String> owner,
            OptionalInt keep,
            Optional<Share> share,
            boolean resumes,
            boolean isFull) {}

    /**
     * @param partBytes a part ends with the page that reaches this length
     * @param partTime or this age: an interruption loses no more work
     * @param stallTime how long the last share waits for others that do not advance
     * @param pollTime how often it reads their checkpoints
     */
    public record Limits(long partBytes, Duration partTime, Duration stallTime, Duration pollTime) {
        public static final Limits USUAL =
                new Limits(64 << 20, Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofSeconds(2));
    }

    private final Source source;
    private final Destination destination;
    private final Catalog catalog;
    private final Order order;
    private final Limits limits;
    private final Messages messages;

    public Backup(Source source, Destination destination, Order order, Limits limits, Messages messages) {
        this.source = source;
        this.destination = destination;
        this.catalog = new Catalog(destination, source::now, messages);
        this.order = order;
        this.limits = limits;
        this.messages = messages;
    }

    /** @throws IOException with the cause for the user, whatever has failed */
    public void run() throws IOException, InterruptedException {

        if (catalog.top().isPresent()) {
            throw new IOException(destination.shown("") + " is itself a backup; name the location that holds it");
        }
        List<Summary> all = catalog.all();
        Instant now = source.now(); // after those backups have begun, and before any share can have read a key
        String newName = order.name().orElse(BackupNames.byDefault(source.name(), now));
        Header fresh = new Header(
                Header.FULL_FORMAT,
                newName,
                source.name(),
                source.clusterId(),
                order.owner().orElse(source.clusterId()),
                now,
                source.ranges(),
                List.of(),
                source.client().storeTime().isPresent(),
                Timeline.datedAfter(now, all, source.name()));
        BackupFolder folder = order.name().isPresent() ? new BackupFolder(destination, newName) : unnamed(all, fresh);
        Header header = begin(folder, all, fresh);
        boolean isComplete;
        try {
            isComplete = complete(folder, header);
        } catch (IOException e) {
            throw new IOException(
                    "the backup " + folder.name() + " is incomplete, and the same command continues it: "
                            + e.getMessage(),
                    e);
        }
        List<String> warnings = folder.warnings(folder.files());
        for (String reason : warnings) {
            messages.warn("the backup may lack writes"
                    + (order.keep().isPresent() ? ", so --keep does not count it and deletes nothing: " : ": ")
                    + reason);
        }
        if (isComplete) {
            deleteCheckpoints(folder);
            if (order.keep().isPresent() && warnings.isEmpty()) {
                deleteOlder(folder, header, order.keep().getAsInt());
            }
        }
    }

    private BackupFolder unnamed(List<Summary> all, Header fresh) {
        return new BackupFolder(
                destination,
                Retention.resumable(all, fresh, destination.now()).orElse(Retention.unusedName(all, fresh.name())));
    }

    private Header begin(BackupFolder folder, List<Summary> all, Header fresh) throws IOException {
        boolean isNew = all.stream().noneMatch(each -> each.name().equals(folder.name()));
        Header named = fresh.named(folder.name());
        Header own = isNew ? withBase(all, named) : named;
        Optional<Summary> found = catalog.find(folder.name()); // Another share may have begun meanwhile.
        if (found.isEmpty()) {
            try {
                folder.writeJson(BackupFolder.HEADER, own);
                messages.say("backing up " + PrintableText.all(source.name()) + " to " + folder.shown());
                if (own.ranges() == 1) {
                    messages.warn("the store runs an older release: it is read in one range, and from R replicas only");
                }
                return own;
            } catch (IOException e) { // A write-once bucket refuses the header if another share has just written it.
                found = Optional.of(catalog.find(folder.name()).orElseThrow(() -> e));
            }
        }
        Optional<String> reason = Retention.reasonAgainstContinuing(
                found.get(), fresh, order.share().isPresent(), order.resumes(), destination.now());
        if (reason.isPresent()) {
            throw new IOException("the backup " + folder.shown() + " " + reason.get()
                    + new Ancestry(all)
                            .dependents(folder.name(), all)
                            .map(needed -> ", and " + needed
                                    + "; choose another --name, and to use names again, add --full to"
                                    + " every backup, so that --keep can delete each one")
                            .orElse("; choose another --name"));
        }
        Header header = found.get().header().orElseThrow();
        if (found.get().state() == Summary.State.COMPLETE) {
            messages.say(folder.shown() + " was completed at "
                    + CountText.time(found.get().ended())
                    + ", so this share copies nothing; another --name begins a new backup");
            return header;
        }
        messages.say("continuing " + folder.shown() + ", which began at " + CountText.time(header.began())
                + (order.name().isEmpty() ? "; --name begins a new backup" : ""));
        if (header.base().isEmpty()) {
            return header;
        }
        Optional<String> damage = damageOfAncestors(header);
        damage.ifPresent(fault -> messages.warn("this backup begins again as a full one, since " + fault));
        return order.isFull() || damage.isPresent() ? header.asFull() : header;
    }

    /** Makes a new backup incremental if it can build on the newest one, and otherwise says why it cannot. */
    private Header withBase(List<Summary> all, Header full) {
        Optional<Summary> newest = Retention.newestEnded(all, full);
        if (order.isFull() || newest.isEmpty()) {
            return full;
        } else if (newest.get().state() != Summary.State.COMPLETE
                || newest.get().flaw().isPresent()) {
            messages.warn("this backup is a full one, since the backup " + Ancestry.described(newest.get()));
            return full;
        }
        Optional<String> reason = source.hasSums()
                ? new Ancestry(all).reasonForNewChain(newest.get()).or(() -> lossOfKeys(all, newest.get()))
                : Optional.of("a node runs an older release");
        reason.ifPresent(why -> messages.say("this backup is a full one, since " + why));
        return reason.isPresent() ? full : full.basedOn(newest.get().header().orElseThrow());
    }

    /** A much fuller backup stays until the user deletes it, which is possible only if no later one builds on it. */
    private Optional<String> lossOfKeys(List<Summary> all, Summary newest) {
        KeyComparison comparison = new KeyComparison(destination, all, source.now());
        try {
            Optional<Summary> fuller = comparison.lackedBy(source::forEachKey, newest) > 0
                    ? Optional.of(newest)
                    : comparison.fullerThanLast(new Ancestry(all).chainOf(newest)).stream()
                            .map(KeyComparison.Fuller::backup)
                            .findFirst();
            return fuller.map(backup -> "the store lacks many keys of the backup " + PrintableText.all(backup.name()));
        } catch (IOException e) { // The copy meets the same failure, and reports it.
            return Optional.empty();
        }
    }

    private Optional<String> damageOfAncestors(Header header) throws IOException {
        Ancestry ancestry = new Ancestry(catalog.folders());
        return ancestry.damage(header).or(() -> ancestry.flaw(header));
    }

    private Optional<Base> base(Header header) throws IOException {
        if (header.base().isEmpty()) {
            return Optional.empty();
        }
        Header.Ancestor base = header.base().get();
        Summary found = new Ancestry(catalog.folders())
                .find(base)
                .orElseThrow(() -> new IOException("its ancestor " + PrintableText.all(base.name()) + " is missing"));
        return Optional.of(new Base(new BackupFolder(destination, found.name()), messages));
    }

    /** Returns false if the backup is left to the last share. */
    private boolean complete(BackupFolder folder, Header header) throws IOException, InterruptedException {
        Share share = order.share().orElse(Share.ALL);
        Optional<Manifest> manifest = folder.manifest();
        if (manifest.isEmpty()) {
            List<Integer> all = IntStream.range(0, header.ranges()).boxed().toList();
            Checkpoints checkpoints = new Checkpoints(folder, header);
            RangeCopies copies = new RangeCopies(source, folder, checkpoints, header, base(header), limits, messages);
            List<Integer> answeredFor = share.isLast() ? all : share.of(all);
            checkpoints.refresh(answeredFor);
            copies.verify(answeredFor);
            List<Integer> own = all.stream()
                    .filter(range -> share.of(all).contains(range) || checkpoints.isDamaged(range))
                    .toList();
            long keysBefore = checkpoints.keys(own);
            if (keysBefore > 0) {
                messages.say("an earlier run has copied " + CountText.of(keysBefore, "key"));
            }
            copy(copies, own, folder);
            if (!share.isLast()) {
                messages.say("share " + share + " has copied "
                        + CountText.of(checkpoints.keys(own), "key")
                        + "; the last share completes the backup");
                return false;
            }
            manifest = awaitOthers(copies, checkpoints, all, folder);
            if (manifest.isEmpty()) {
                manifest = Optional.of(writeManifest(folder, header, checkpoints.parts(all), checkpoints.keyList(all)));
            }
        }
        messages.say("the backup " + folder.name() + " is complete: "
                + manifest.get().text());
        return share.isLast();
    }

    /** Another process that completes the same backup deletes the drafts of this one. */
    private static void copy(RangeCopies copies, List<Integer> ranges, BackupFolder folder)
            throws IOException, InterruptedException {
        try {
            copies.copy(ranges);
        } catch (IOException e) {
            if (!(e.getCause() instanceof NoSuchFileException)
                    || folder.manifest().isEmpty()) {
                throw e;
            }
        }
    }

    /** Returns the manifest if another process has written it, and has deleted the checkpoints. */
    private Optional<Manifest> awaitOthers(
            RangeCopies copies, Checkpoints checkpoints, List<Integer> all, BackupFolder folder)
            throws IOException, InterruptedException {
        long advancedNanos = System.nanoTime();
        Optional<Manifest> manifest = folder.manifest();
        while (manifest.isEmpty() && !checkpoints.unfinished(all).isEmpty()) {
            if (checkpoints.refresh(checkpoints.unfinished(all))) {
                advancedNanos = System.nanoTime();
            }
            List<Integer> left = checkpoints.unfinished(all);
            if (System.nanoTime() - advancedNanos > limits.stallTime().toNanos()) {
                messages.warn("the other shares make no progress, so this one copies their "
                        + CountText.of(left.size(), "range"));
                copy(copies, left, folder);
            } else if (!left.isEmpty()) {
                messages.progress("waiting for " + CountText.of(left.size(), "range") + " of other shares");
                Thread.sleep(limits.pollTime().toMillis());
            }
            manifest = folder.manifest();
        }
        return manifest;
    }

    private Manifest writeManifest(BackupFolder folder, Header header, List<Part> parts, List<KeyList.Piece> keyList)
            throws IOException {
        Manifest manifest = Manifest.of(header, source.now(), parts, keyList);
        Optional<String> damage = BackupFolder.damage(manifest.needed(), folder.files());
        if (damage.isEmpty() && header.base().isPresent()) {
            damage = new Ancestry(catalog.folders()).damage(header);
        }
        if (damage.isPresent()) {
            throw new IOException(damage.get());
        }
        try {
            folder.writeJson(BackupFolder.MANIFEST, manifest);
            return manifest;
        } catch (IOException e) { // A write-once bucket refuses the manifest if another process has just written one.
            return folder.manifest().filter(found -> !found.equals(manifest)).orElseThrow(() -> e);
        }
    }

    private void deleteCheckpoints(BackupFolder folder) throws InterruptedException {
        try {
            folder.deleteCheckpoints();
        } catch (IOException e) { // credentials may lack the right to delete on purpose
            messages.warn("the checkpoints stay in the backup: " + e.getMessage());
        }
    }

    /** A backup that cannot be deleted may be locked on purpose. It is named, and keeps its ancestors. */
    private void deleteOlder(BackupFolder folder, Header header, int keep) throws IOException, InterruptedException {
        List<Summary> all;
        Retention.Plan plan;
        try {
            all = catalog.all();
            plan = Retention.plan(
                    all,
                    header,
                    keep,
                    destination.now(),
                    new KeyComparison(destination, all, source.now()),
                    Catalog.command(destination));
            for (KeyComparison.Fuller each : plan.fuller()) {
                new BackupFolder(destination, each.backup().name()).noteLoss(each.lostKeys());
            }
        } catch (IOException e) {
            throw new IOException(
                    "the backup " + folder.name() + " is complete, but --keep has failed: " + e.getMessage(), e);
        }

        plan.spared().forEach(messages::warn);
        if (plan.ancestors() > 0) {
            messages.say(
                    "--keep spares " + CountText.of(plan.ancestors(), "older backup") + " that later ones build on");
        }
        Set<String> needed = new HashSet<>();
        for (String name : plan.unwanted()) {
            if (needed.contains(name)) {
                continue;
            }
            try {
                new BackupFolder(destination, name).delete();
                messages.say("deleted the older backup " + PrintableText.all(name));
            } catch (IOException e) {
                messages.warn("--keep cannot delete the backup " + PrintableText.all(name) + ": " + e.getMessage());
                needed.addAll(Retention.ancestors(all, name::equals));
            }
        }
    }
}
