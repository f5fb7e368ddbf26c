package dev.stator.node.listing;

import dev.stator.node.handoff.FullOwners;
import dev.stator.node.handoff.HintAnswers;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.MerkleRequest;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.port.Calls;
import dev.stator.node.port.Ports;
import dev.stator.node.port.Timers;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.DiskId;
import dev.stator.ring.Member;
import dev.stator.ring.Placement;
import dev.stator.ring.RingState;
import dev.stator.ring.release.Addition;
import dev.stator.ring.release.ForReleasesWithout;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks R owners for a stretch of keys:
 *
 * <ol>
 *   <li>The stretch has the next partitions that the same owners have. In a small cluster, these are all.
 *   <li>If owners have been full, the stretch is one partition, and its fallbacks are asked for their hints first. If
 *       one of them is silent, all owners are asked. A stretch without conclusive answers says so (PROTOCOL rule 36).
 *   <li>This node comes first if it is an owner, then the nearest others. One more is asked after each refusal, and all
 *       others after {@value #HEDGE_MILLIS} ms.
 *   <li>A question for all owners goes to each reachable one at once, and waits until each has answered or failed.
 *   <li>If values are wanted, the first owner sends them, and the others send what they know without bytes. If a
 *       version then lacks its bytes, all are asked again for values.
 *   <li>If the question compares leaves, the stretch is one partition, and all reachable owners, at least R, send its
 *       leaves first. Then one owner is asked, and the others only if their leaves differ within its answer.
 * </ol>
 */
@ForReleasesWithout({Addition.LISTS_AND_MOVES, Addition.LIST_SEGMENTS, Addition.LIST_SUMS})
final class StretchOperation {
    record ListingContext(
            Ports ports,
            Calls calls,
            KeyServer server,
            FullOwners fullOwners,
            BiConsumer<MerkleRequest, Consumer<Reply>> ownLeaves,
            int readQuorum) {}

    private static final long HEDGE_MILLIS = 500;
    private static final int PARTITIONS_MAX = 4096;
    private static final int NAMES_MAX = 5;

    private final ListingContext context;
    private final ClusterView view;
    private final Placement placement;
    private final int end; // the partition behind the stretch
    private final Stretch.Question question;
    private final Consumer<Stretch> then;
    private StretchDecision decision;
    private List<DiskId> notAsked = List.of();
    private final Set<DiskId> ended = new HashSet<>(); // the owners that have answered or failed
    private HintAnswers hints = HintAnswers.NOT_NEEDED;
    private Optional<LeafAgreement> agreement = Optional.empty(); // while only the first owner is asked
    private boolean wantsAllValues;
    private boolean isAnyOlder;
    private int unanswered;
    private int round; // answers to earlier rounds are ignored
    private Timers.@Nullable Timer hedge;

    StretchOperation(ListingContext context, ClusterView view, Stretch.Question question, Consumer<Stretch> then) {
        this.context = context;
        this.view = view;
        this.placement = view.ring().placement(question.from().partition());
        int first = question.from().partition();
        boolean isOnePartition =
                question.comparesLeaves() || context.fullOwners().mayAnyBeBehind();
        this.end = endOfStretch(view.ring(), first, isOnePartition ? first + 1 : question.end());
        this.question = question;
        this.then = then;
        this.decision = new StretchDecision(context.readQuorum(), end);
    }

    private static int endOfStretch(RingState ring, int first, int endMax) {
        Set<DiskId> owners = Set.copyOf(ring.placement(first).readers());
        int limit = Math.min(endMax, first + PARTITIONS_MAX);
        int end = first + 1;
        while (end < limit
                && owners.containsAll(ring.placement(end).readers())
                && ring.placement(end).readers().size() == owners.size()) {
            end++;
        }
        return end;
    }

    void start() {
        context.fullOwners()
                .search(
                        view,
                        question.from().partition(),
                        KeysRequest.WAIT_MILLIS,
                        id -> request(id, question.withValues()).forHints(),
                        this::compareLeaves);
    }

    private void compareLeaves(HintAnswers found) {
        List<DiskId> owners = ownersByReach();
        List<DiskId> compared = owners.stream().filter(view::isReachable).toList();
        if (question.comparesLeaves()
                && !wantsAllValues
                && found.equals(HintAnswers.NOT_NEEDED)
                && compared.size() >= context.readQuorum()
                && compared.contains(owners.get(0))) {
            new LeafComparison(context, view, compared, agreed -> askOwners(found, owners, agreed))
                    .start(question.from().partition());
        } else {
            askOwners(found, owners, Optional.empty());
        }
    }

    private List<DiskId> ownersByReach() {
        List<DiskId> owners = new ArrayList<>();
        if (placement.readers().contains(view.self())) {
            owners.add(view.self());
        }
        owners.addAll(view.othersByReach(placement.readers(), context.ports().network()::roundTripMillis));
        return owners;
    }

    private void askOwners(HintAnswers found, List<DiskId> owners, Optional<LeafAgreement> agreed) {
        agreement = agreed;
        round++;
        unanswered = 0;
        ended.clear();
        decision = new StretchDecision(context.readQuorum(), end);
        hints = found;
        for (Reply reply : found.replies().values()) {
            if (reply instanceof Reply.Keys keys) {
                decision.addHints(keys);
            }
        }
        notAsked = new ArrayList<>(owners);
        hedge = context.ports().timers().after(HEDGE_MILLIS, () -> {
            agreement = Optional.empty();
            ask(notAsked.size());
        });
        ask(agreement.isPresent() ? 1 : ownersWanted());
    }

    private int ownersWanted() {
        boolean asksAll = question.asksAllOwners() || !hints.isComplete();
        return asksAll ? Math.max(context.readQuorum(), reachableOwners()) : context.readQuorum();
    }

    private int reachableOwners() {
        return (int) placement.readers().stream().filter(view::isReachable).count();
    }

    private void ask(int count) {
        for (int i = 0; i < count && !notAsked.isEmpty(); i++) {
            boolean withValues = question.withValues() && (wantsAllValues || unanswered + decision.answers() == 0);
            ask(notAsked.remove(0), withValues, withValues ? question.valuesSince() : 0);
        }
    }

    private void ask(DiskId owner, boolean withValues, long valuesSince) {
        int mine = round;
        unanswered++;
        RequestId id = context.calls().open(owner, KeysRequest.WAIT_MILLIS, reply -> {
            if (mine == round) {
                unanswered--;
                if (valuesSince > 0 && isOfOlderRelease(reply)) {
                    ask(owner, true, 0);
                } else {
                    ended.add(owner);
                    replied(owner, reply);
                }
            }
        });
        KeysRequest request = withValues ? request(id, true).withValuesSince(valuesSince) : request(id, false);
        if (owner.equals(view.self())) {
            context.server().serve(request, reply -> context.calls().reply(owner, reply));
        } else {
            context.ports().network().send(owner, request);
        }
    }

    private KeysRequest request(RequestId id, boolean withValues) {
        return new KeysRequest(
                id,
                view.fence(placement),
                question.from().partition(),
                end - question.from().partition(),
                question.from().after(),
                question.prefix(),
                question.recordsMax(),
                withValues);
    }

    private void replied(DiskId owner, Optional<Reply> reply) {
        int more = agreement.isPresent() ? ownersWanted() - 1 : 0;
        if (reply.orElse(null) instanceof Reply.Keys keys) {
            decision.add(owner, keys);
            if (agreement.isPresent() && agreement.get().covers(question.from().after(), keys.upTo())) {
                end(decision.merged(context.ports().clock().wall().millis()));
                return;
            }
        } else {
            isAnyOlder |= isOfOlderRelease(reply);
            more++;
        }
        agreement = Optional.empty();
        int mine = round;
        ask(more);
        if (mine != round) {
            return; // the operation has ended in that call
        }
        boolean isConclusive = hints.isConclusiveWith(decision.owners());
        if (decision.isEnough() && !((question.asksAllOwners() || !isConclusive) && isAnyReachableOwnerAwaited())) {
            Stretch.Known merged =
                    decision.merged(context.ports().clock().wall().millis());
            if (question.withValues() && !wantsAllValues && !isWhole(merged)) {
                end();
                wantsAllValues = true;
                start();
            } else {
                end(isConclusive ? merged : merged.incomplete(whyIncomplete()));
            }
        } else if (unanswered == 0) {
            end(new Stretch.Unknown(failure()));
        }
    }

    private boolean isAnyReachableOwnerAwaited() {
        return placement.readers().stream().anyMatch(owner -> view.isReachable(owner) && !ended.contains(owner));
    }

    private static boolean isOfOlderRelease(Optional<Reply> reply) {
        return reply.orElse(null) instanceof Reply.Refused refused && refused.reason() == Reply.Reason.UNKNOWN_REQUEST;
    }

    private boolean isWhole(Stretch.Known merged) {
        return merged.keys().stream()
                .map(Reply.KeyRecord::state)
                .allMatch(state -> state.isWhole() || !state.seemsChangedSince(question.valuesSince()));
    }

    private String whyIncomplete() {
        Stream<DiskId> full = placement.readers().stream().filter(Predicate.not(hints.witnesses()::contains));
        Stream<DiskId> silent = Stream.concat(
                hints.silent().stream(),
                placement.readers().stream().filter(Predicate.not(decision.owners()::contains)));
        return "keys may be missing: nodes that had no disk space may lack writes (" + names(full)
                + "), and nodes that may store those writes did not answer (" + names(silent)
                + "); start or upgrade the nodes that did not answer, free disk space, and list again";
    }

    private String names(Stream<DiskId> disks) {
        List<String> names = disks.distinct()
                .map(diskId -> view.ring().member(diskId).map(Member::name).orElse(diskId.toString()))
                .toList();
        return names.size() <= NAMES_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_MAX)) + " and " + (names.size() - NAMES_MAX) + " more";
    }

    private KeysOutcome failure() {
        return isAnyOlder
                ? new ReadOutcome.Unavailable(WriteOutcome.Why.OLDER_RELEASE)
                : new ReadOutcome.QuorumNotMet(decision.answers(), context.readQuorum());
    }

    private void end() {
        round++;
        if (hedge != null) {
            hedge.cancel();
        }
    }

    private void end(Stretch stretch) {
        end();
        then.accept(stretch);
    }
}
