package dev.stator.node.kernel;

import dev.stator.node.message.LinkProfile;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.LinkRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.port.Clock;
import dev.stator.node.port.LinkNetwork;
import dev.stator.node.view.LinkSeen;
import dev.stator.node.view.LinkedStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The links of a node: it passes the linked stores and their requests to the shards. A quarantined node neither sends
 * nor takes anything. Any thread; never blocks.
 */
public final class NodeLinks implements LinkInbox {
    private final List<Kernel.ShardOnLoop> shards;
    private final int partitions;
    private final Clock clock;
    private final BooleanSupplier isQuarantined;
    private volatile List<String> clusterIds = List.of();

    NodeLinks(List<Kernel.ShardOnLoop> shards, int partitions, Clock clock, BooleanSupplier isQuarantined) {
        this.shards = shards;
        this.partitions = partitions;
        this.clock = clock;
        this.isQuarantined = isQuarantined;
    }

    /** Sets the linked stores. The first call precedes the kernel's start: a shard without links purges by itself. */
    public void storesChanged(List<LinkedStore> stores, LinkNetwork network) {
        clusterIds = stores.stream().map(LinkedStore::clusterId).toList();
        for (Kernel.ShardOnLoop target : shards) {
            Kernel.on(target, () -> target.shard().links().storesChanged(stores, answeringOn(target.loop(), network)));
        }
    }

    List<String> clusterIds() {
        return clusterIds;
    }

    /** The links, up to a second ago. A link is left out until all shards have it. */
    public List<LinkSeen> seen() {
        Map<String, List<LinkSeen>> byDiskId = new LinkedHashMap<>();
        for (Kernel.ShardOnLoop target : shards) {
            for (LinkSeen link : target.shard().links().seen()) {
                byDiskId.computeIfAbsent(link.store().clusterId(), _ -> new ArrayList<>())
                        .add(link);
            }
        }
        return byDiskId.values().stream()
                .filter(seen -> seen.size() == shards.size())
                .flatMap(seen -> seen.stream().reduce(LinkSeen::and).stream())
                .toList();
    }

    @Override
    public void serve(String clusterId, LinkProfile other, LinkRequest request, Consumer<LinkReply> then) {
        int partition = request instanceof LinkRequest.OfPartition question ? question.partition() : 0;
        if (isQuarantined.getAsBoolean()) {
            then.accept(new LinkReply.Failed("the other store's node is quarantined"));
        } else if (partition >= partitions || !isOfPartition(request)) {
            then.accept(new LinkReply.Failed("the request does not fit " + partitions + " partitions"));
        } else if (request instanceof LinkRequest.States states
                && !states.records().isEmpty()) {
            split(clusterId, other, states, then);
        } else if (request instanceof LinkRequest.Chunk chunk) {
            serve(chunk.key().partition(partitions) % shards.size(), clusterId, other, request, then);
        } else {
            serve(partition % shards.size(), clusterId, other, request, then);
        }
    }

    private void serve(int shard, String clusterId, LinkProfile other, LinkRequest request, Consumer<LinkReply> then) {
        Clock.Ticks arrived = clock.monotonic();
        Kernel.ShardOnLoop target = shards.get(shard);
        Kernel.on(target, () -> target.shard().links().serve(clusterId, other, request, arrived, then));
    }

    private boolean isOfPartition(LinkRequest request) {
        return !(request instanceof LinkRequest.Tombstones question)
                || question.keys().stream().allMatch(key -> key.key().partition(partitions) == question.partition());
    }

    /** Gives each shard the states of its keys, and gathers the outcomes on shard 0's loop. */
    private void split(String clusterId, LinkProfile other, LinkRequest.States states, Consumer<LinkReply> then) {
        List<Reply.KeyRecord> records = states.records();
        Map<Integer, List<Integer>> placesByShard = new TreeMap<>();
        for (int i = 0; i < records.size(); i++) {
            int shard = records.get(i).key().partition(partitions) % shards.size();
            placesByShard.computeIfAbsent(shard, _ -> new ArrayList<>()).add(i);
        }
        List<LinkReply.Outcome> all = new ArrayList<>(Collections.nCopies(records.size(), LinkReply.Outcome.LATER));
        int[] waiting = {placesByShard.size()};
        placesByShard.forEach((shard, places) -> {
            LinkRequest part =
                    new LinkRequest.States(places.stream().map(records::get).toList(), states.isBacklog());
            serve(
                    shard,
                    clusterId,
                    other,
                    part,
                    reply -> Kernel.on(shards.get(0), () -> {
                        if (reply instanceof LinkReply.Outcomes some) {
                            for (int i = 0; i < places.size(); i++) {
                                all.set(places.get(i), some.outcomes().get(i));
                            }
                        }
                        if (--waiting[0] == 0) {
                            then.accept(new LinkReply.Outcomes(all));
                        }
                    }));
        });
    }

    private LinkNetwork answeringOn(Loop loop, LinkNetwork network) {
        return new LinkNetwork() {
            @Override
            public void ask(String clusterId, LinkProfile own, LinkRequest request, Consumer<LinkReply> then) {
                Consumer<LinkReply> later = reply -> loop.execute(() -> then.accept(reply));
                if (isQuarantined.getAsBoolean()) {
                    later.accept(new LinkReply.Failed("this node is quarantined"));
                } else {
                    network.ask(clusterId, own, request, later);
                }
            }

            @Override
            public void reconnect(String clusterId) {
                network.reconnect(clusterId);
            }
        };
    }
}
