package dev.stator.node.coordinator;

import dev.stator.node.handoff.HintAnswers;
import dev.stator.node.message.Reply;
import dev.stator.node.version.KeyState;
import dev.stator.node.version.KnownWrite;
import dev.stator.node.version.WriteIdentity;
import dev.stator.ring.DiskId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what other owners know, before a put without a context or with a condition (PROTOCOL §1, rule 18), and
 * the hints for full owners (rule 36). The coordinator's own record is not among the answers, since it is read when the
 * key is taken. Pure.
 */
final class ReadBeforeWriteDecision {
    private final int wanted;
    private final Map<DiskId, KeyState> answers = new LinkedHashMap<>();
    private final Map<DiskId, KeyState> hints = new LinkedHashMap<>(0);
    private final Set<DiskId> fallbacks = new HashSet<>(0); // that have answered in the place of silent owners
    private final Set<DiskId> awaitedOwners = new LinkedHashSet<>(0);
    private HintAnswers searched = HintAnswers.NOT_NEEDED;
    private List<DiskId> ownersHere = List.of();
    private @Nullable KeyState ownBefore;
    private @Nullable List<DiskId> awaited; // by a cleanup
    private boolean isEveryOwnerAwaited;

    /** @param wanted how many other owners must answer */
    ReadBeforeWriteDecision(int wanted) {
        this.wanted = wanted;
    }

    /**
     * A second attempt replaces only what this node knew before it asked: later, the first attempt may have been
     * acknowledged, and other writes may have followed it.
     */
    void begin(KeyState own) {
        ownBefore = own;
    }

    /** What a second attempt without a context has seen here. Empty if the present record counts. */
    Optional<KeyState> ownBefore() {
        return Optional.ofNullable(ownBefore);
    }

    /**
     * A cleanup asks all other owners in reach, although fewer answers are enough (PROTOCOL rules 39 and 43).
     *
     * @param isEveryOwner whether no owner is out of reach, and none is joining
     */
    void askAll(List<DiskId> inReach, boolean isEveryOwner) {
        awaited = inReach;
        isEveryOwnerAwaited = isEveryOwner;
    }

    boolean awaitsFurtherOwners() {
        return awaited != null && !answers.keySet().containsAll(awaited);
    }

    /** Were all owners in reach asked, and have they answered? */
    boolean hasAllInReach() {
        return awaited != null && !awaitsFurtherOwners();
    }

    /** The states of all owners; empty unless all were asked and have answered. */
    List<KeyState> ofAllOwners(KeyState own) {
        return isEveryOwnerAwaited && hasAllInReach()
                ? Stream.concat(Stream.of(own), answers.values().stream()).toList()
                : List.of();
    }

    void add(DiskId owner, KeyState state) {
        answers.put(owner, state);
    }

    /** Such an answer counts for no quorum of owners, but shows that the node could keep the write (rule 44). */
    void addOfFallback(DiskId fallback, KeyState state) {
        fallbacks.add(fallback);
        if (!state.isAbsent()) {
            hints.put(fallback, state);
        }
    }

    boolean hasAnswered(DiskId node) {
        return answers.containsKey(node) || fallbacks.contains(node);
    }

    /** How many other owners and fallbacks have answered. */
    int answeringNodes() {
        return answers.size() + fallbacks.size();
    }

    /** The write needs a reply of this owner, although other answers are enough (rules 41 and 48). */
    void await(DiskId owner) {
        awaitedOwners.add(owner);
    }

    List<DiskId> awaitedOwners() {
        return List.copyOf(awaitedOwners);
    }

    /** The node has answered or refused. */
    void replied(DiskId node) {
        awaitedOwners.remove(node);
    }

    /** @param self this node, if it is an owner */
    void addHints(HintAnswers found, List<DiskId> self) {
        searched = found;
        ownersHere = self;
        found.replies().forEach((fallback, reply) -> {
            if (reply instanceof Reply.State hint
                    && !hint.state().isAbsent()
                    && hint.state().isIntact()) {
                hints.put(fallback, hint.state());
            }
        });
    }

    /** The fallbacks that keep a hint of the key. */
    Set<DiskId> hintHolders() {
        return hints.keySet();
    }

    /** Can no write be hidden by a full disk? */
    boolean isConclusive() {
        return searched.isComplete()
                || searched.isConclusiveWith(Stream.concat(ownersHere.stream(), answers.keySet().stream())
                        .toList());
    }

    boolean isEnough() {
        return answers.size() >= wanted;
    }

    int wanted() {
        return wanted;
    }

    int answered() {
        return answers.size();
    }

    /** All answers and the own record, merged. Answers have bytes only if the {@link ReadPlan} needs them. */
    KeyState mergedWith(KeyState own) {
        KeyState merged = own;
        for (KeyState answer : states()) {
            merged = merged.merge(answer);
        }
        return merged;
    }

    Iterable<KeyState> states() {
        return hints.isEmpty()
                ? answers.values()
                : Stream.concat(answers.values().stream(), hints.values().stream())
                        .toList();
    }

    Optional<DiskId> ownerThatKnows(WriteIdentity write) {
        return thatKnows(write, answers);
    }

    Optional<DiskId> fallbackThatKnows(WriteIdentity write) {
        return thatKnows(write, hints);
    }

    private static Optional<DiskId> thatKnows(WriteIdentity write, Map<DiskId, KeyState> states) {
        for (Map.Entry<DiskId, KeyState> answer : states.entrySet()) {
            List<KnownWrite> found = answer.getValue().dotsOf(write);
            if (!found.isEmpty()) {
                return Optional.of(answer.getKey());
            }
        }
        return Optional.empty();
    }
}
