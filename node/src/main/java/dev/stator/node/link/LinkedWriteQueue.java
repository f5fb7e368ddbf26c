package dev.stator.node.link;

import dev.stator.node.message.LinkReply;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.port.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lets the states from linked stores take turns, so that they yield to clients. While clients are served, few states
 * are under way at a time; the sender sees slow answers, and sends less. Neighbouring states of a backlog go to their
 * owners as a run, which counts as one. If a run is not kept, its states go one by one.
 */
final class LinkedWriteQueue {
    private static final long BYTES_MAX = 16 << 20; // for all shards of a node together
    private static final int PER_STATE_BYTES = 512;
    private static final int UNDER_WAY_MAX = 128;
    private static final int UNDER_WAY_BESIDE_CLIENTS = 8;
    private static final long UNDER_WAY_BYTES_MAX = 1 << 20;

    private static final int RUN_RECORDS_BESIDE_CLIENTS = 32;
    private static final long RUN_BYTES_MAX = 256 << 10;

    private record Waiting(
            Reply.KeyRecord record, boolean mayJoinRun, Clock.Ticks deadline, Consumer<LinkReply.Outcome> then) {
        long bytes() {
            return PER_STATE_BYTES + record.state().valueBytes();
        }

        Waiting alone() {
            return new Waiting(record, false, deadline, then);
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
    void add(List<Reply.KeyRecord> records, boolean isBacklog, Clock.Ticks arrived, Consumer<LinkReply> then) {
        List<LinkReply.Outcome> outcomes =
                new ArrayList<>(Collections.nCopies(records.size(), LinkReply.Outcome.LATER));
        if (records.isEmpty() || waitingBytes > BYTES_MAX / context.settings.shards()) {
            context.ports.timers().after(0, () -> then.accept(new LinkReply.Outcomes(outcomes)));
            return;
        }
        int[] left = {records.size()};
        for (int i = 0; i < records.size(); i++) {
            int place = i;
            Waiting next = new Waiting(
                    records.get(i),
                    isBacklog && records.get(i).state().isWhole(),
                    arrived.plusMillis(LinkContext.OWNERS_MILLIS),
                    outcome -> {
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
        int most = !context.hasClients()
                ? UNDER_WAY_MAX
                : Math.min(UNDER_WAY_MAX, UNDER_WAY_BESIDE_CLIENTS + context.shard.clientRequestsUnderWay());
        int free = most - underWay;
        while (free > 0 && underWayBytes < UNDER_WAY_BYTES_MAX && !waiting.isEmpty()) {
            Waiting next = remove();
            long millis = context.ports.clock().monotonic().millisUntil(next.deadline());
            if (millis <= 0) {
                next.then().accept(LinkReply.Outcome.LATER);
            } else {
                free--;
                begin(runFrom(next), (int) millis);
            }
        }
    }

    private Waiting remove() {
        Waiting next = waiting.remove();
        waitingBytes -= next.bytes();
        return next;
    }

    /** Takes the states that follow this one in its partition and in its request. */
    private List<Waiting> runFrom(Waiting first) {
        int recordsMax = context.hasClients() ? RUN_RECORDS_BESIDE_CLIENTS : Request.WriteRun.RECORDS_MAX;
        List<Waiting> run = new ArrayList<>(List.of(first));
        long bytes = first.bytes();
        while (run.size() < recordsMax
                && !waiting.isEmpty()
                && bytes + waiting.element().bytes() <= RUN_BYTES_MAX
                && mayFollow(run.getLast(), waiting.element())) {
            bytes += waiting.element().bytes();
            run.add(remove());
        }
        return run;
    }

    private boolean mayFollow(Waiting last, Waiting next) {
        int partitions = context.settings.partitions();
        return last.mayJoinRun()
                && next.mayJoinRun()
                && next.deadline().equals(last.deadline())
                && next.record().follows(last.record())
                && next.record().key().partition(partitions)
                        == last.record().key().partition(partitions);
    }

    private void begin(List<Waiting> run, int timeoutMillis) {
        long bytes = run.stream().mapToLong(Waiting::bytes).sum();
        underWay++;
        underWayBytes += bytes;
        context.shard.arrive(run.stream().map(Waiting::record).toList(), timeoutMillis, outcome -> {
            underWay--;
            underWayBytes -= bytes;
            if (run.size() == 1 || outcome == LinkReply.Outcome.KEPT) {
                run.forEach(one -> one.then().accept(outcome));
            } else {
                run.forEach(one -> waiting.addFirst(one.alone()));
                waitingBytes += bytes;
            }
            resumeSoon();
        });
    }
}
