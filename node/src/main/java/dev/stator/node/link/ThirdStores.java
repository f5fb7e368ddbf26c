package dev.stator.node.link;

import java.util.HashSet;
import java.util.Set;

/**
 * Has one link send the writes of a third store, where that store does not send them itself (PROTOCOL rule 35):
 *
 * <ol>
 *   <li>All partitions are compared when a third store stops answering, or says that its own link is not up.
 *   <li>While its writes may still arrive here, one comparison follows the other for as long as records change.
 * </ol>
 */
final class ThirdStores {
    private final LinkContext context;
    private final String clusterId;
    private final Comparisons comparison;
    private Set<String> direct = Set.of(); // cluster ids
    private Backlog uncompared = Backlog.NONE;
    private long recordWrites;

    /** @param clusterId of the store that the link leads to */
    ThirdStores(LinkContext context, String clusterId, Comparisons comparison) {
        this.context = context;
        this.clusterId = clusterId;
        this.comparison = comparison;
    }

    /** Called each second. */
    Backlog tick() {
        Set<String> wereDirect = direct;
        direct = new HashSet<>();
        long writes = context.shard.recordWrites();
        for (Link third : context.links.values()) {
            if (third.store().clusterId().equals(clusterId)) {
                continue;
            }
            if (third.isSendingTo(clusterId)) {
                direct.add(third.store().clusterId());
            } else if (writes != recordWrites && third.mayBeSendingHere()) {
                uncompared = uncompared.and(new Backlog(
                        context.unknownAge(),
                        "the writes of " + third.store().name() + " reach it only through this store"));
            }
        }
        recordWrites = writes;
        if (!direct.containsAll(wereDirect)) {
            comparison.wantAll(context.unknownAge());
        }
        Backlog backlog = uncompared;
        if (!backlog.equals(Backlog.NONE) && comparison.dueSince() == Long.MAX_VALUE) {
            comparison.wantAll(backlog.since());
            uncompared = Backlog.NONE;
        }
        return backlog;
    }
}
