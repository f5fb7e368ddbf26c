package dev.stator.node.link;

import dev.stator.node.message.Feature;
import dev.stator.node.message.LinkDetails;
import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.Request;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.LinkNetwork;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Timers;
import dev.stator.node.version.WriteIdentity;
import dev.stator.node.view.ClusterView;
import dev.stator.node.view.LinkSeen;
import dev.stator.node.view.LinkedStore;
import dev.stator.node.view.SweepSeen;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The links of one shard to other stores (PROTOCOL §6). Without any it does nothing, and has no timer. */
@ForReleasesWithout({Addition.PATCHES, Addition.RENEWALS})
public final class Links {
    private static final long TICK_MILLIS = 1_000;
    /** An older report is that of a loop that stands still. */
    private static final long REPORT_MILLIS_MAX = 3_000;

    /**
     * @param shard partition p belongs to it if p mod {@code shards} is {@code shard}
     * @param keepsLastOnly whether the store is LastWriteWins
     */
    public record Settings(
            String clusterId,
            int shard,
            int shards,
            int partitions,
            int writeQuorum,
            boolean keepsLastOnly,
            int maxValueBytes,
            int maxSiblings) {
        IntStream partitionsOfShard() {
            return IntStream.iterate(shard, partition -> partition < partitions, partition -> partition + shards);
        }
    }

    private record Report(long at, List<LinkSeen> links) {}

    private final LinkContext context;
    private final OwnStore own;
    private final UnsendableWrites unsendable;
    private long linkSet;
    private Timers.@Nullable Timer timer;
    private volatile Report report = new Report(0, List.of()); // written on the loop alone

    public Links(Settings settings, Ports ports, Calls calls, LocalShard shard) {
        this.context = new LinkContext(settings, ports, calls, shard);
        this.own = new OwnStore(context);
        this.unsendable = new UnsendableWrites(context);
    }

    /** @param network answers on this shard's loop, and never inside the call */
    public void storesChanged(List<LinkedStore> stores, LinkNetwork network) {
        Map<String, Link> before = new LinkedHashMap<>(context.links);
        Map<String, Link> links = new LinkedHashMap<>();
        for (LinkedStore store : stores) {
            Link link = Objects.requireNonNullElseGet(before.remove(store.clusterId()), () -> open(store, network));
            link.storeChanged(store);
            links.put(store.clusterId(), link);
        }
        before.values().forEach(Link::close);
        boolean isFirst = context.links.isEmpty() && !links.isEmpty();
        context.links = links;
        Set<String> ids = new TreeSet<>(links.keySet());
        ids.add(context.settings.clusterId());
        linkSet = links.isEmpty() ? 0 : WriteIdentity.hash(String.join(" ", ids).getBytes(StandardCharsets.UTF_8)) | 1;
        if (isFirst && context.view != null) {
            review(null, context.view);
        }
        tick();
    }

    private Link open(LinkedStore store, LinkNetwork network) {
        Link link = new Link(context, network, store);
        link.open(this::tick);
        return link;
    }

    public void viewChanged(ClusterView next) {
        ClusterView before = context.view;
        context.view = next;
        if (linkSet != 0) {
            review(before, next);
        }
    }

    /** A former owner, an unreachable one, or an earlier process of this node may have had keys to send. */
    private void review(@Nullable ClusterView before, ClusterView next) {
        unsendable.viewChanged(next);
        context.settings.partitionsOfShard().forEach(partition -> {
            if (before == null || !ownersInReach(before, partition).equals(ownersInReach(next, partition))) {
                takeOver(partition);
                if (before == null
                        || ownersInReach(before, partition).contains(next.self()) && !context.sends(partition)) {
                    unsendable.handedOver();
                }
            }
        });
    }

    /** From now on this node answers for all that it holds of the partition (PROTOCOL rule 34). */
    private void takeOver(int partition) {
        context.links.values().forEach(link -> link.compare(partition));
        unsendable.countHints(partition);
    }

    private static List<DiskId> ownersInReach(ClusterView view, int partition) {
        return view.ring().placement(partition).readers().stream()
                .filter(view::isReachable)
                .toList();
    }

    public void sweepChanged(SweepSeen next) {
        context.drained = next.drained();
    }

    public void adopt(long sweep) {
        context.adopted = sweep;
    }

    /** A client's write of this key has ended at its coordinator (PROTOCOL rule 23). */
    public void written(Key key) {
        if (linkSet != 0) {
            int partition = partitionOf(key);
            if (context.sends(partition)) {
                context.links.values().forEach(link -> link.send(key));
            } else {
                unsendable.handedOver();
            }
            unsendable.countHints(partition);
        }
    }

    /** A node that is no owner has changed this key's record here, as by hinted handoff. */
    public void handedOff(Key key) {
        if (linkSet != 0) {
            takeOver(partitionOf(key));
        }
    }

    /** This node has kept another node's write or hint. Only a reachable owner is relied on to send it. */
    public void kept(DiskId from, Request request) {
        if (linkSet == 0) {
            return;
        }
        ClusterView view = context.view();
        if (!view.isReachable(from)
                || request instanceof Request.Hint
                        && !view.placementOf(request.key()).readers().contains(from)) {
            takeOver(partitionOf(request.key()));
        }
    }

    private int partitionOf(Key key) {
        return key.partition(context.settings.partitions());
    }

    /** Is a link up to a node of a release without this feature (PROTOCOL rule 40)? */
    public boolean isAnyWithout(Feature feature) {
        int level = LinkDetails.levelOf(feature);
        return context.links.values().stream().anyMatch(link -> link.isUp() && link.level() < level);
    }

    /** How old a renewal of a linked store may be that has not arrived yet; 0 without links (PROTOCOL rule 43). */
    public long renewalDelayMillis() {
        long millis = 0;
        for (Link link : context.links.values()) {
            millis = Math.max(millis, link.arrivalDelayMillis());
        }
        return millis;
    }

    /** The hash of the ids of this store and all linked ones, paused ones too; 0 without links. */
    public long linkSet() {
        return linkSet;
    }

    /** Runs a {@link PurgeRound} for old tombstones of one partition. */
    public void agree(List<MerkleRequest.KeySum> keys, Runnable asked, IntConsumer ended) {
        List<Destination> stores = new ArrayList<>(context.links.values());
        stores.add(own);
        new PurgeRound(context.ports.timers(), stores, linkSet, ended).start(keys, asked);
    }

    /** Serves a request whose keys or partition belong to this shard. */
    public void serve(
            String clusterId, LinkProfile other, LinkRequest request, Clock.Ticks arrived, Consumer<LinkReply> then) {
        Link link = context.links.get(clusterId);
        if (link == null) {
            then.accept(new LinkReply.Refused("the other store does not name this one in its links"));
            return;
        }
        objection(link, other).ifPresentOrElse(then, () -> {
            link.heard();
            own.serve(request, arrived, then);
        });
    }

    private Optional<LinkReply> objection(Link link, LinkProfile other) {
        if (link.store().isPaused()) {
            return Optional.of(LinkReply.Refused.PAUSED);
        }
        if (context.view == null) {
            return Optional.of(new LinkReply.Failed("the other store's node is not ready"));
        }
        Optional<String> refusal = LinkDecision.refusal(link.store(), context.profile(), other);
        if (refusal.isEmpty() && LinkDecision.isBehind(link.store(), other)) {
            return Optional.of(new LinkReply.Failed("this node is new, or its disk was rolled back"));
        }
        return refusal.map(LinkReply.Refused::new);
    }

    /** The links as of the last tick. From a second on, a lag includes the time since. Any thread. */
    public List<LinkSeen> seen() {
        Report last = report;
        long ageMillis = context.now() - last.at();
        return last.links().stream()
                .map(link -> link.lagMillis() + ageMillis < TICK_MILLIS
                        ? link
                        : link.later(ageMillis, ageMillis > REPORT_MILLIS_MAX))
                .toList();
    }

    private void tick() {
        if (timer != null) {
            timer.cancel();
        }
        timer = context.links.isEmpty() ? null : context.ports.timers().after(TICK_MILLIS, this::tick);
        Backlog backlog = unsendable.tick();
        report = new Report(
                context.now(),
                context.links.values().stream()
                        .filter(Link::isOpen)
                        .map(link -> link.tick(backlog, unsendable.reachableMembers()))
                        .toList());
        own.tick();
    }
}
