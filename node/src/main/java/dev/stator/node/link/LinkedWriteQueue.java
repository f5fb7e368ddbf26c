package dev.stator.node.link;

import dev.stator.node.message.LinkReply;
import dev.stator.node.message.Reply;
import dev.stator.node.port.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lets the states from linked stores take turns, so that they yield to users. While users are served, few states are
 * under way at a time; the sender sees slow answers, and sends less.
 */
final class LinkedWriteQueue {
    private static final long BYTES_MAX = 16 << 20; // for all shards of a node together
    private static final int PER_STATE_BYTES = 512;
    private static final int UNDER_WAY_MAX = 128;
    private static final int UNDER_WAY_BESIDE_USERS = 8;
    private static final long UNDER_WAY_BYTES_MAX = 1 << 20;

    private record Waiting(Reply.KeyRecord record, Clock.Ticks deadline, Consumer<LinkReply.Outcome> then) {
        long bytes() {
            return PER_STATE_BYTES + record.state().valueBytes();
        }
    }

    private final LinkContext context;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long underWayBytes;
    private int underWay;
    private boolean isResuming;

    LinkedWriteQueue(LinkContext context) {
        this.context = context;
    }

    /** A state reaches no owner later than {@value LinkContext#OWNERS_MILLIS} ms after it has arrived at the node. */
    void add(List<Reply.KeyRecord> records, Clock.Ticks arrived, Consumer<LinkReply> then) {
        List<LinkReply.Outcome> outcomes =
                new ArrayList<>(Collections.nCopies(records.size(), LinkReply.Outcome.LATER));
        if (records.isEmpty() || waitingBytes > BYTES_MAX / context.settings.shards()) {
            context.ports.timers().after(0, () -> then.accept(new LinkReply.Outcomes(outcomes)));
            return;
        }
        int[] left = {records.size()};
        for (int i = 0; i < records.size(); i++) {
            int place = i;
            Waiting next = new Waiting(records.get(i), arrived.plusMillis(LinkContext.OWNERS_MILLIS), outcome -> {
                outcomes.set(place, outcome);
                if (--left[0] == 0) {
                    then.accept(new LinkReply.Outcomes(outcomes));
                }
            });
            waiting.add(next);
            waitingBytes += next.bytes();
        }
        resumeSoon();
    }

    private void resumeSoon() {
        if (!isResuming && !waiting.isEmpty()) {
            isResuming = true;
            context.pace.next(this::resume);
        }
    }

    private void resume() {
        isResuming = false;
        int most = !context.hasUsers()
                ? UNDER_WAY_MAX
                : Math.min(UNDER_WAY_MAX, UNDER_WAY_BESIDE_USERS + context.shard.usersUnderWay());
        int free = most - underWay;
        while (free > 0 && underWayBytes < UNDER_WAY_BYTES_MAX && !waiting.isEmpty()) {
            Waiting next = waiting.remove();
            waitingBytes -= next.bytes();
            long millis = context.ports.clock().monotonic().millisUntil(next.deadline());
            if (millis <= 0) {
                next.then().accept(LinkReply.Outcome.LATER);
            } else {
                free--;
                begin(next, (int) millis);
            }
        }
    }

    private void begin(Waiting one, int timeoutMillis) {
        underWay++;
        underWayBytes += one.bytes();
        context.shard.arrive(one.record(), timeoutMillis, outcome -> {
            underWay--;
            underWayBytes -= one.bytes();
            one.then().accept(outcome);
            resumeSoon();
        });
    }
}
