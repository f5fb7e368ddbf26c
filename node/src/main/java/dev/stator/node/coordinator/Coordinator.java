package dev.stator.node.coordinator;

import dev.stator.node.handoff.FullOwners;
import dev.stator.node.handoff.HintBook;
import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Feature;
import dev.stator.node.message.LinkReply;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.BackgroundPace;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import dev.stator.node.record.Records;
import dev.stator.node.record.TombstoneHorizon;
import dev.stator.node.record.Versioning;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Admits clients' requests for the keys of one shard, or sheds them, and starts an operation for each (PROTOCOL §2).
 * {@code Shard} calls it on its loop, also with the writes that other nodes forward:
 *
 * <ol>
 *   <li>Every node coordinates gets: {@link ReadOperation}.
 *   <li>A node coordinates a write if it is among the owners that reads ask: {@link WriteOperation}. Otherwise it
 *       forwards the write to the nearest of them in reach: {@link ForwardOperation} (PROTOCOL rule 8).
 *   <li>A nested patch goes to the key's first owner in reach: {@link NestedPatchOperation} (PROTOCOL rule 41).
 *   <li>If no owner is in reach and quorums are sloppy, the first fallback coordinates, and keeps the state as a hint.
 *   <li>If a replica has a newer ring, the operation starts again once that ring is here, within its deadline.
 * </ol>
 */
@ForReleasesWithout(Addition.CONFIRMED_FORWARDS)
public final class Coordinator {
    private static final int HEARD_MAX = 1024;
    private static final long FINISH_POLL_MILLIS = 5;

    private record Heard(DiskId from, RequestId id) {}

    private final OperationContext context;
    private final Set<Heard> heard = new LinkedHashSet<>();
    private final BackgroundPace pace;
    private boolean isStopping;

    /**
     * @param ownReplica the replica of this shard. A node that coordinates during its own move keeps two records of a
     *     key: one as an owner, and one as a hint.
     */
    public Coordinator(
            CoordinatorSettings settings,
            Ports ports,
            Records records,
            HintBook hints,
            FullOwners fullOwners,
            Versioning versioning,
            TombstoneHorizon horizon,
            Calls calls,
            BiConsumer<Request.ToReplica, Consumer<Reply>> ownReplica) {
        context = new OperationContext(
                settings, ports, records, hints, fullOwners, versioning, horizon, calls, ownReplica);
        pace = ports.pace();
    }

    public void viewChanged(ClusterView view) {
        context.viewChanged(view);
    }

    /** {@code to} learns the key of each write that may be applied, when the write ends. */
    public void reportWrites(Consumer<Key> to) {
        context.writeReport = to;
    }

    /**
     * @param renewalDelayMillis tells how old a linked store's renewal may be that has not arrived; 0 without links
     * @param hasOlderLink tells whether a linked store runs a release without a feature (PROTOCOL rule 40)
     */
    public void heedLinks(LongSupplier renewalDelayMillis, Predicate<Feature> hasOlderLink) {
        context.renewalDelayMillis = renewalDelayMillis;
        context.hasOlderLink = hasOlderLink;
    }

    /** @param missed tells whether this node may have missed writes of a partition that an owner has (rule 48) */
    public void heedMissedWrites(BiPredicate<Integer, DiskId> missed) {
        context.mayHaveMissedWritesOf = missed;
    }

    /** Brings a state, or a run of them, from a linked store to its owners. {@code then} may run inside the call. */
    public void arrive(List<Reply.KeyRecord> run, int timeoutMillis, Consumer<LinkReply.Outcome> then) {
        new LinkedWriteOperation(context, run, then).start(timeoutMillis);
    }

    public void get(Key key, int timeoutMillis, Consumer<ReadOutcome> then) {
        if (context.view() == null) {
            then.accept(new ReadOutcome.Unavailable(WriteOutcome.Why.NOT_READY));
            return;
        }
        long began = nowNanos();
        if (!context.limit.admits(began)) {
            context.telemetry.count(Telemetry.Counter.SHED);
            then.accept(new ReadOutcome.Unavailable(WriteOutcome.Why.OVERLOADED));
            return;
        }
        context.limit.begun();
        new ReadOperation(context, key, timeoutMillis, outcome -> {
                    if (outcome instanceof ReadOutcome.Unavailable) {
                        context.limit.refused();
                    } else {
                        ended(AdmissionLimit.Kind.GET, began);
                    }
                    then.accept(outcome);
                })
                .start();
    }

    private void ended(AdmissionLimit.Kind kind, long began) {
        long now = nowNanos();
        pace.served(now - began, now);
        context.limit.ended(kind, began, now);
    }

    private long nowNanos() {
        return context.clock.monotonic().nanos();
    }

    private void ended(WriteOutcome outcome, long began) {
        if (outcome instanceof WriteOutcome.Rejected) {
            context.limit.refused();
        } else {
            ended(AdmissionLimit.Kind.WRITE, began);
        }
    }

    public int underWay() {
        return context.limit.underWay();
    }

    public int underWayMax() {
        return context.limit.limit();
    }

    public void write(ClientWrite request, int timeoutMillis, Requester client, Consumer<WriteOutcome> then) {
        ClusterView view = context.view();
        if (view == null) {
            then.accept(context.rejected(WriteOutcome.Why.NOT_READY));
            return;
        }
        if (request.isPatch() && context.settings.keepsLastOnly()) {
            then.accept(new WriteOutcome.NoPatches());
            return;
        }
        if (context.hasOlderNodes(view, request.operation())) {
            then.accept(context.rejected(WriteOutcome.Why.OLDER_RELEASE));
            return;
        }
        long began = nowNanos();
        if (!context.limit.admits(began)) {
            context.telemetry.count(Telemetry.Counter.SHED);
            then.accept(context.rejected(WriteOutcome.Why.OVERLOADED));
            return;
        }
        ClientWrite write = takenIn(request, view);
        context.limit.begun();
        Consumer<WriteOutcome> done = outcome -> {
            ended(outcome, began);
            then.accept(outcome);
        };
        Clock.Ticks deadline = context.clock.monotonic().plusMillis(timeoutMillis);
        if (write.isNestedPatch()) {
            new NestedPatchOperation(context, write, client, deadline, done).start();
        } else {
            ForwardOperation.begin(context, write, client, deadline, done);
        }
    }

    /**
     * Takes no further forwarded writes, and runs {@code then} once all operations have ended. So the next owner never
     * coordinates a key's nested patches while this node still does (PROTOCOL rule 41).
     */
    public void finish(Runnable then) {
        isStopping = true;
        if (underWay() == 0) {
            then.run();
        } else {
            context.timers.after(FINISH_POLL_MILLIS, () -> finish(then));
        }
    }

    /** Stamps need this time. If this node's clock is off, the coordinator's counts (PROTOCOL rule 17). */
    private ClientWrite takenIn(ClientWrite request, ClusterView view) {
        if (!context.settings.keepsLastOnly()) {
            return request;
        }
        return request.takenInAt(
                view.isClockOff() ? 0 : request.timeOr(context.clock.wall().millis()));
    }

    /**
     * Coordinates a write that another node has forwarded, or answers NOT_ME. A repeated message is ignored, so that no
     * attempt is done twice.
     */
    public void forwarded(DiskId from, Request.Forward request, Clock.Ticks arrived, Consumer<Reply> answer) {
        if (!heard.add(new Heard(from, request.id()))) {
            return;
        }
        if (heard.size() > HEARD_MAX) {
            heard.remove(heard.iterator().next());
        }
        ClusterView view = context.view();
        if (view == null || isStopping) {
            answer.accept(new Reply.NotMe(request.id(), Reply.Reason.NOT_READY, 0));
            return;
        }
        long epoch = view.ring().epoch().number();
        if (!request.write().isIntact()) { // the sender still has what the client sent
            context.telemetry.count(Telemetry.Counter.CORRUPT);
            answer.accept(new Reply.NotMe(request.id(), Reply.Reason.DAMAGED, epoch));
            return;
        }
        boolean isOwner = view.placementOf(request.key()).readers().contains(context.self());
        if (!isOwner && !(request.asFallback() && context.settings.isSloppy())) {
            Reply.Reason reason = request.epoch() > epoch ? Reply.Reason.BEHIND : Reply.Reason.NOT_OWNER;
            answer.accept(new Reply.NotMe(request.id(), reason, epoch));
            return;
        }
        long began = nowNanos();
        if (!context.limit.admits(began)) {
            context.telemetry.count(Telemetry.Counter.SHED);
            answer.accept(new Reply.NotMe(request.id(), Reply.Reason.BUSY, epoch));
            return;
        }
        context.limit.begun();
        WriteOperation.Ending ending = new WriteOperation.Ending(
                outcome -> {
                    ended(outcome, began);
                    answer.accept(new Reply.Outcome(request.id(), outcome));
                },
                reason -> {
                    context.limit.refused();
                    answer.accept(new Reply.NotMe(request.id(), reason, epoch));
                });
        new WriteOperation(
                        context,
                        request.write(),
                        new Forwarder(context, from, request, arrived),
                        new Attempt(
                                arrived.plusMillis(request.timeoutMillis()),
                                arrived.plusMillis(request.startByMillis()),
                                request.askFirst(),
                                request.asFallback(),
                                request.last()),
                        ending)
                .start();
    }

    /** Another node reads a record here, as it does before it decides a patch. */
    public void readBy(DiskId node) {
        ClusterView view = context.view();
        if (view != null && !view.isReachable(node)) {
            context.returning.add(node);
        }
    }

    /** Tells the coordinator of a write that this node has forwarded whether its client still waits. */
    public void confirm(Request.Confirm question, Consumer<Reply> answer) {
        Reply refused = new Reply.Refused(question.id(), Reply.Reason.LATE, 0);
        Requester client = context.forwardedFor.get(question.forward());
        if (client == null) {
            answer.accept(refused);
        } else {
            client.check(
                    () -> answer.accept(client.unseenMillis().isPresent() ? new Reply.Same(question.id()) : refused));
        }
    }

    /** The node that has forwarded a write, as the coordinator sees it: it waits as long as its client does. */
    private static final class Forwarder implements Requester {
        private final OperationContext context;
        private final DiskId diskId;
        private final Request.Forward forward;
        private Clock.Ticks seen;
        private boolean hasGivenUp;

        Forwarder(OperationContext context, DiskId diskId, Request.Forward forward, Clock.Ticks arrived) {
            this.context = context;
            this.diskId = diskId;
            this.forward = forward;
            this.seen = arrived.plusMillis(-forward.waitedMillis());
        }

        /** Without the time of one round trip, since no check could be quicker. */
        @Override
        public OptionalLong unseenMillis() {
            return hasGivenUp
                    ? OptionalLong.empty()
                    : OptionalLong.of(
                            seen.millisUntil(context.clock.monotonic()) - context.network.roundTripMillis(diskId));
        }

        @Override
        public void check(Runnable then) {
            Clock.Ticks asked = context.clock.monotonic();
            int timeout = forward.timeoutMillis();
            RequestId id = context.calls.open(
                    diskId,
                    timeout,
                    answer -> answer.ifPresent(reply -> {
                        seen = asked;
                        // a node of an older release cannot tell: its write is limited by the time to start alone
                        hasGivenUp = reply instanceof Reply.Refused refused
                                && refused.reason() != Reply.Reason.UNKNOWN_REQUEST;
                        then.run();
                    }));
            context.network.send(
                    diskId, new Request.Confirm(id, forward.epoch(), forward.key(), timeout, forward.id()));
        }
    }
}
