package dev.stator.node.link;

import dev.stator.node.view.ClusterView;
import dev.stator.ring.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Accounts for the writes that this shard cannot send, and that perhaps no owner is sending (PROTOCOL rule 34):
 *
 * <ol>
 *   <li>With W members unreachable, an acknowledged write may be on their disks alone.
 *   <li>A hint counts until W owners hold it, unless it came from an owner that has been reachable since.
 *   <li>Writes that have passed to other nodes count a little longer, until the reports of those nodes show them.
 * </ol>
 */
final class UnsendableWrites {
    private static final long HANDOVER_MILLIS = 4_000;
    private static final int NAMES_MAX = 5;

    private final LinkContext context;
    private final Map<Integer, Long> hinted = new HashMap<>(); // partitions, since when
    private long handedOverUntil = Long.MIN_VALUE;
    private List<String> reachable = List.of();
    private Backlog unreachable = Backlog.NONE;

    UnsendableWrites(LinkContext context) {
        this.context = context;
    }

    void viewChanged(ClusterView view) {
        List<String> others = new ArrayList<>();
        reachable = new ArrayList<>();
        for (Member member : view.ring().members().values()) {
            if (member.state() != Member.State.LEFT && !view.ring().removed().contains(member.id())) {
                (view.isReachable(member.id()) ? reachable : others).add(member.name());
            }
        }
        String names = others.stream().sorted().limit(NAMES_MAX).collect(Collectors.joining(", "));
        unreachable = others.size() < context.settings.writeQuorum()
                ? Backlog.NONE
                : new Backlog(
                        Math.min(unreachable.since(), context.unknownAge()),
                        "unreachable nodes of this store may hold writes that no other node has: " + names
                                + (others.size() > NAMES_MAX ? " and more" : ""));
    }

    /** The names of the members that must report their own backlog. */
    List<String> reachableMembers() {
        return reachable;
    }

    /** Counts the hints that this shard has of the partition, if any. */
    void countHints(int partition) {
        if (context.shard.mayHaveUndeliveredHints(partition)) {
            hinted.putIfAbsent(partition, context.unknownAge());
        }
    }

    void handedOver() {
        handedOverUntil = context.now() + HANDOVER_MILLIS;
    }

    /** Called each second. */
    Backlog tick() {
        if (hinted.keySet().removeIf(partition -> !context.shard.mayHaveUndeliveredHints(partition))) {
            handedOver();
        }
        Backlog hints = hinted.isEmpty()
                ? Backlog.NONE
                : new Backlog(
                        Collections.min(hinted.values()),
                        "writes wait for hinted handoff to their owners in this store");
        return unreachable
                .and(hints)
                .and(context.now() < handedOverUntil ? new Backlog(context.unknownAge(), "") : Backlog.NONE);
    }
}
