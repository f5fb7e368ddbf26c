package dev.stator.ring.status;

import dev.stator.ring.DiskId;
import dev.stator.ring.RingEpoch;
import dev.stator.ring.change.DiskReport;
import dev.stator.ring.change.TransferRate;
import dev.stator.ring.link.LinkReport;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The page {@code /status}. A node fills in the fields once, and leaves out those that are null. A reader keeps the
 * default of each field that the page lacks. A missing number is null wherever it must not count as zero.
 */
@ForReleasesWithout({Addition.LINKS, Addition.BRIEF_STATUS})
public final class StatusDocument {
    public record Hints(
            long count, long bestEffort, @Nullable Long bytes, long oldestSeconds) {}

    public record Transfer(int partition, String from, String to, long records, long bytes, double share) {}

    /** The brief page has only the state. */
    public static final class Disk {
        public String state = "";
        public @Nullable String path;
        public @Nullable Long totalBytes;
        public @Nullable Long freeBytes;
        public @Nullable Long dataBytes;
        public @Nullable Long usedBytes;
        public @Nullable Long capacityBytes;
        public @Nullable Double usedShare;
    }

    public String name = "";
    public String version = "";
    public String commit = "";
    public @Nullable String storeId;
    public @Nullable String clusterId;
    public String incarnation = "";
    public boolean ready;
    public @Nullable String inDoubt;
    public @Nullable String inDoubtAdvice;
    public @Nullable Long epoch;
    public String ringHash = "";
    public @Nullable Boolean hintsNeeded;
    public @Nullable Long hintsTotal;
    public @Nullable Long settled;
    public int unfilled;
    public @Nullable Collection<Integer> unfilledPartitions;
    public @Nullable Boolean sealed;
    public @Nullable Long treePairsDue;
    public long transferBytesLeft;
    public long transferBytesPerSecond;
    public double transferReplicasPerSecond;
    public @Nullable Long partitionBytes;
    /** Each in the form of {@link LinkReport}. */
    public @Nullable List<Map<String, Object>> links;

    public Disk disk = new Disk();

    // Only the whole page has these. Their size follows that of the store.
    public @Nullable Integer owned;
    /** By the disk ID that they are for. */
    public @Nullable Map<String, Hints> hints;

    public @Nullable List<Transfer> transfers;
    public @Nullable List<MemberStatus> members;

    // The brief page has these in their place.
    public @Nullable Long hintedBytes;
    public @Nullable List<String> unreachable;

    public static OptionalLong optional(@Nullable Long number) {
        return number == null ? OptionalLong.empty() : OptionalLong.of(number);
    }

    public List<MemberStatus> members() {
        return Objects.requireNonNullElse(members, List.of());
    }

    /** Returns why the node is quarantined, with its advice (PROTOCOL rule 20). */
    public Optional<String> quarantineAndAdvice() {
        return Optional.ofNullable(inDoubt).map(why -> inDoubtAdvice == null ? why : why + "; " + inDoubtAdvice);
    }

    /** Returns the size of the hints that the node stores for other nodes. */
    public OptionalLong hintedBytes() {
        if (hints == null) {
            return optional(hintedBytes);
        }
        List<Long> sizes = hints.values().stream()
                .map(Hints::bytes)
                .filter(Objects::nonNull)
                .toList();
        return sizes.size() < hints.size()
                ? OptionalLong.empty()
                : OptionalLong.of(sizes.stream().mapToLong(Long::longValue).sum());
    }

    /** For a node of an older release, each hint is needed until it is best-effort. */
    public boolean holdsNeededHints() {
        if (hintsNeeded != null) {
            return hintsNeeded;
        }
        return hints != null && hints.values().stream().anyMatch(kept -> kept.count() > kept.bestEffort());
    }

    /** @throws IllegalArgumentException if a disk ID is malformed */
    public Set<DiskId> unreachableMembers() {
        return Stream.concat(
                        Stream.ofNullable(unreachable).flatMap(List::stream),
                        members().stream().filter(member -> !member.reachable).map(member -> member.storeId))
                .map(DiskId::parse)
                .collect(Collectors.toUnmodifiableSet());
    }

    public TransferRate transferRate() {
        return new TransferRate(transferBytesPerSecond, transferReplicasPerSecond);
    }

    /** Returns the node's progress with changes of the ring; empty if a part of that is missing. */
    public Optional<DiskReport> diskReport() {
        Optional<DiskReport.Disk> space = Stream.of(DiskReport.Disk.values())
                .filter(state -> state.name().equalsIgnoreCase(disk.state))
                .findFirst();
        if (settled == null || unfilledPartitions == null || hintsTotal == null || sealed == null || space.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new DiskReport(
                new RingEpoch(settled),
                Set.copyOf(unfilledPartitions),
                sealed,
                hintsTotal,
                inDoubt != null,
                space.get()));
    }

    /** Returns the node's links to other stores; empty if its release knows no links. */
    public Optional<List<LinkReport>> linkReports() {
        return Optional.ofNullable(links)
                .map(all -> all.stream().map(LinkReport::fromMap).toList());
    }
}
