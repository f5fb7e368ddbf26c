package dev.stator.node.coordinator;

import dev.stator.node.handoff.FullOwners;
import dev.stator.node.handoff.HintAnswers;
import dev.stator.node.handoff.HintBook;
import dev.stator.node.message.Feature;
import dev.stator.node.message.Operation;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.ByteBudget;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Network;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Requester;
import dev.stator.node.port.Telemetry;
import dev.stator.node.port.Timers;
import dev.stator.node.record.Records;
import dev.stator.node.record.TombstoneHorizon;
import dev.stator.node.record.Versioning;
import dev.stator.node.version.Renewal;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Key;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What every operation of a shard works with: ports, records, and the present view of the cluster. */
@ForReleasesWithout({Addition.PATCHES, Addition.RENEWALS})
final class OperationContext {
    /** Expired fields take little space, so a linked store keeps them much longer than a renewal needs to arrive. */
    private static final long LINKED_SETTLED_MILLIS = 86_400_000;

    final CoordinatorSettings settings;
    final WriteHolders holders;

    // The ports.
    final Clock clock;
    final Timers timers;
    final Network network;
    final Telemetry telemetry;
    final ByteBudget values;
    final ByteBudget siblings;

    // The data of the shard.
    final Records records;
    final HintBook hints;
    final FullOwners fullOwners;
    final Versioning versioning;
    final TombstoneHorizon horizon;

    // What the operations in progress share.
    final Calls calls;
    final BiConsumer<Request.ToReplica, Consumer<Reply>> ownReplica;
    final AdmissionLimit limit;
    final ReplicaWaits waits;
    final RingWaiters ringWaiters = new RingWaiters();
    final Map<RequestId, Requester> forwardedFor = new HashMap<>(); // the clients of forwards without an answer
    final ReturningNodes returning;

    // Parts of the shard that are made after its coordinator, which then sets these.
    Consumer<Key> writeReport = key -> {};
    Predicate<Feature> hasOlderLink = feature -> false;
    LongSupplier renewalDelayMillis = () -> 0;
    BiPredicate<Integer, DiskId> mayHaveMissedWritesOf = (partition, owner) -> false;

    private Clock.@Nullable Ticks fullUntil;
    private @Nullable ClusterView view;

    OperationContext(
            CoordinatorSettings settings,
            Ports ports,
            Records records,
            HintBook hints,
            FullOwners fullOwners,
            Versioning versioning,
            TombstoneHorizon horizon,
            Calls calls,
            BiConsumer<Request.ToReplica, Consumer<Reply>> ownReplica) {
        this.settings = settings;
        this.holders = new WriteHolders(settings);
        this.clock = ports.clock();
        this.timers = ports.timers();
        this.network = ports.network();
        this.telemetry = ports.telemetry();
        this.values = ports.values();
        this.siblings = ports.siblings();
        this.records = records;
        this.hints = hints;
        this.fullOwners = fullOwners;
        this.versioning = versioning;
        this.horizon = horizon;
        this.calls = calls;
        this.ownReplica = ownReplica;
        this.returning = new ReturningNodes(clock);
        this.limit =
                new AdmissionLimit(settings.operationsMax(), clock.monotonic().nanos());
        this.waits = new ReplicaWaits(clock, limit);
    }

    /** Did this node's disk get space so recently? Other owners have applied its nested patches until then. */
    boolean wasFullWithin(long millis) {
        return fullUntil != null && fullUntil.millisUntil(clock.monotonic()) < millis;
    }

    /** Takes a changed view. Operations that waited for a newer ring start again. */
    void viewChanged(ClusterView next) {
        if (view != null && !view.disk(self()).takesWrites()) {
            fullUntil = clock.monotonic();
        }
        view = next;
        ringWaiters.ringChanged(next.ring().epoch());
    }

    @Nullable
    ClusterView view() {
        return view;
    }

    Route route(Key key) {
        if (view == null) {
            throw new IllegalStateException("an operation was started without a ring");
        }
        return new Route(view, view.placementOf(key));
    }

    DiskId self() {
        return settings.self();
    }

    /** The time until {@code deadline}, and at least 1, as requests carry it. */
    int remainingMillis(Clock.Ticks deadline) {
        return (int) Math.max(1, clock.monotonic().millisUntil(deadline));
    }

    WriteOutcome.Rejected rejected(WriteOutcome.Why why) {
        return new WriteOutcome.Rejected(why, 0, settings.writeQuorum());
    }

    WriteOutcome indeterminate(int acks) {
        return new WriteOutcome.Indeterminate(acks, settings.writeQuorum());
    }

    /**
     * The target may be this node itself: during its own move it keeps a key as an owner of one set, and as a hint for
     * the other.
     */
    void send(DiskId diskId, Request.ToReplica request) {
        if (diskId.equals(self())) {
            ownReplica.accept(request, reply -> calls.reply(diskId, reply));
        } else {
            network.send(diskId, request);
        }
    }

    DecisionTime time(ClusterView now) {
        long delayMillis = renewalDelayMillis.getAsLong();
        long settledMillis = delayMillis == 0 ? Renewal.SETTLED_MILLIS : LINKED_SETTLED_MILLIS + delayMillis;
        return new DecisionTime(clock.wall().millis(), !now.isClockOff(), settledMillis);
    }

    /** Does a member or a linked store run a release without this operation (PROTOCOL rule 40)? */
    boolean hasOlderNodes(ClusterView now, Operation operation) {
        Optional<Feature> feature = operation.feature();
        return feature.isPresent()
                && (network.nodesWithout(feature.get()).stream().anyMatch(now::isAdmitted)
                        || hasOlderLink.test(feature.get()));
    }

    /** May owners lack writes of the key because their disks were full (PROTOCOL rule 36)? */
    boolean isBehind(Route route, Key key) {
        return fullOwners.isBehind(route.view().ring().partitionOf(key));
    }

    /**
     * Asks the fallbacks for their hints of the key, if its owners are behind. {@code then} may run inside the call.
     */
    void searchHints(Route route, Key key, boolean withValues, long waitMillis, Consumer<HintAnswers> then) {
        int timeout = (int) Math.max(1, waitMillis);
        fullOwners.search(
                route.view(),
                route.view().ring().partitionOf(key),
                waitMillis,
                id -> new Request.ReadHint(id, route.fence(), key, timeout, withValues),
                then);
    }

    /** The owners in reach that may be the only ones with an acknowledged write of the key (PROTOCOL rule 48). */
    List<DiskId> ownersAhead(Route route, Key key) {
        if (!settings.isSloppy() || !route.view().hasFallbacks()) {
            return List.of();
        }
        int partition = route.view().ring().partitionOf(key);
        return route.readers().stream()
                .filter(owner -> mayHaveMissedWritesOf.test(partition, owner))
                .toList();
    }

    /** The other owners that reads ask, the nearest first. */
    List<DiskId> otherReaders(Route route) {
        return route.view().othersByReach(route.readers(), network::roundTripMillis);
    }
}
