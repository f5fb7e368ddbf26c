package dev.stator.node.handoff;

import dev.stator.node.message.Message;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Network;
import dev.stator.node.port.Timers;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Placement;
import dev.stator.ring.PreferenceList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Puts one question to the fallbacks of a partition (PROTOCOL rule 36):
 *
 * <ol>
 *   <li>All fallbacks in reach are asked at once.
 *   <li>The search ends when all have answered, or when its time is over.
 *   <li>From {@value #PATIENCE_MILLIS} ms on it also ends if the owners in reach can make up for the silent fallbacks.
 * </ol>
 *
 * Owners are asked afterwards, never at the same time: a hint could reach an owner after its answer, and be gone before
 * the fallback's.
 */
final class HintSearch {
    /** @param ownShard answers the questions to this node */
    record Context(
            Network network, Timers timers, Calls calls, BiConsumer<Message, Consumer<Reply>> ownShard, int overlap) {}

    private static final long PATIENCE_MILLIS = 200;

    /** Hints go to the first fallbacks with room. So many of the first are asked, and so many with ample room. */
    private static final int FALLBACKS_MAX = 16;

    private final Context context;
    private final ClusterView view;
    private final Placement placement;
    private final List<DiskId> fallbacks;
    private final Set<DiskId> witnesses;
    private final Consumer<HintAnswers> then;
    private final Map<RequestId, DiskId> awaited = new LinkedHashMap<>();
    private final Map<DiskId, Reply> replies = new LinkedHashMap<>();
    private Timers.Timer timer = Timers.Timer.NONE;
    private boolean isPatienceOver;
    private boolean isEnded;

    HintSearch(Context context, ClusterView view, int partition, Set<DiskId> witnesses, Consumer<HintAnswers> then) {
        this.context = context;
        this.view = view;
        this.placement = view.ring().placement(partition);
        this.fallbacks = fallbacks(view, partition);
        this.witnesses = witnesses;
        this.then = then;
    }

    /** Both nodes of a move may keep hints, also the one that reads ask. */
    private static List<DiskId> fallbacks(ClusterView view, int partition) {
        List<DiskId> fallbacks = new ArrayList<>();
        int withRoom = 0;
        for (DiskId diskId : PreferenceList.of(view.ring(), partition).fallbacks()) {
            if (fallbacks.size() < FALLBACKS_MAX || view.hasAmpleRoom(diskId)) {
                fallbacks.add(diskId);
            }
            if (view.hasAmpleRoom(diskId) && ++withRoom == FALLBACKS_MAX) {
                break;
            }
        }
        view.ring().placement(partition).move().ifPresent(move -> {
            for (DiskId diskId : List.of(move.from(), move.to())) {
                if (!fallbacks.contains(diskId) && !view.ring().removed().contains(diskId)) {
                    fallbacks.add(diskId);
                }
            }
        });
        return fallbacks;
    }

    void start(long waitMillis, Function<RequestId, Message> question) {
        for (DiskId diskId : fallbacks) {
            if (view.isReachable(diskId)) {
                awaited.put(context.calls().open(diskId, reply -> replied(diskId, reply)), diskId);
            }
        }
        long patience = Math.min(PATIENCE_MILLIS, waitMillis);
        timer = context.timers().after(patience, () -> {
            isPatienceOver = true;
            timer = context.timers().after(waitMillis - patience, this::end);
            endIfEnough();
        });
        new LinkedHashMap<>(awaited).forEach((id, diskId) -> { // this node may answer inside the call
            if (diskId.equals(view.self())) {
                context.ownShard()
                        .accept(question.apply(id), reply -> context.calls().reply(diskId, reply));
            } else {
                context.network().send(diskId, question.apply(id));
            }
        });
        endIfEnough();
    }

    private void replied(DiskId from, Reply reply) {
        awaited.remove(reply.id());
        if (reply instanceof Reply.State || reply instanceof Reply.Keys) {
            replies.put(from, reply);
        }
        endIfEnough();
    }

    private void endIfEnough() {
        if (awaited.isEmpty() || isPatienceOver && answers().isConclusiveWith(ownersInReach())) {
            end();
        }
    }

    private List<DiskId> ownersInReach() {
        return placement.readers().stream().filter(view::isReachable).toList();
    }

    private HintAnswers answers() {
        List<DiskId> silent = fallbacks.stream()
                .filter(diskId -> !replies.containsKey(diskId))
                .toList();
        return new HintAnswers(replies, silent, witnesses, context.overlap());
    }

    private void end() {
        if (!isEnded) {
            isEnded = true;
            timer.cancel();
            awaited.keySet().forEach(context.calls()::forget);
            then.accept(answers());
        }
    }
}
