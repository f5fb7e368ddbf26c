package dev.stator.node.version;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tries every history of a few attempts on one key (PROTOCOL rule 12). A story names its steps, which happen in any
 * order, each on the join of any earlier results. After each step, the join of all results must be the same in any
 * order, and must show each put unless a chain of replacements leads from it to a shown put or to a delete.
 *
 * <p>A letter that appears twice is a write with two attempts:
 *
 * <ul>
 *   <li>{@code A}, {@code B}, {@code C}: a put without a context; {@code D}: such a delete.
 *   <li>{@code S}: a put with an empty context; {@code M}: such a put that marks an import.
 *   <li>{@code X}: a put whose context names only the versions that its node shows.
 *   <li>{@code r}: a renewal; {@code e}: a filling disk replaces the versions that are not renewed, as expired.
 *   <li>{@code o}: a node of release 661c68f2 merges, and drops the replaced mark of an import.
 * </ul>
 */
class AttemptsModelTest {
    private static final long TIME = 1_000;
    private static final long TTL_MILLIS = 1_000;
    private static final long RENEWED_UNTIL = 9_000;

    @ParameterizedTest
    @ValueSource(strings = {"AABBS", "AABBD", "AABBX", "AADDS", "AABDr", "AASre", "MMXSo", "MMAAo"})
    void noWriteIsLostAndNoneReturns(String story) {
        assertThat(new Search(KeyState::withoutReplacedAttempts).firstFault(story))
                .isEmpty();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"AABBCC", "AABBSD", "AABBSX", "AABBSr", "AAXXSD", "MMAASo"})
    void noWriteIsLostInLongerStories(String story) {
        noWriteIsLostAndNoneReturns(story);
    }

    @Tag("long")
    @Test
    void noWriteIsLostIfThreeReplaceEachOtherBesideASibling() {
        noWriteIsLostAndNoneReturns("AABBCCS");
    }

    @Test
    void modelFindsTheReturnIfNothingIsHidden() {
        assertThat(new Search(state -> state).firstFault("AAD").orElseThrow()).startsWith("A returns");
    }

    @Test
    void modelFindsTheLossIfEveryReplacedWriteIsHidden() {
        Search search = new Search(state -> state.without(attemptsOfReplacedWrites(state)));

        assertThat(search.firstFault("AABBS").orElseThrow()).contains("is lost");
    }

    private static Set<Dot> attemptsOfReplacedWrites(KeyState state) {
        return state.live().stream()
                .filter(one -> state.dotsOf(one.sibling().identity()).stream()
                        .anyMatch(other -> state.version(other.dot()).isEmpty()))
                .map(Version::dot)
                .collect(Collectors.toSet());
    }

    /** @param replaces the writes that the step means to replace; kept apart from what the states say */
    private record Step(char letter, KeyState result, Set<Character> replaces) {}

    private static final class Search {
        private final UnaryOperator<KeyState> view;
        private final Set<Set<Step>> seen = new HashSet<>();

        Search(UnaryOperator<KeyState> view) {
            this.view = view;
        }

        Optional<String> firstFault(String story) {
            return firstFault(List.of(), Set.of(KeyState.EMPTY), story);
        }

        private Optional<String> firstFault(List<Step> done, Set<KeyState> joins, String left) {
            Optional<String> fault = fault(done);
            for (int i = 0; i < left.length(); i++) {
                String rest = left.substring(0, i) + left.substring(i + 1);
                for (KeyState base : left.indexOf(left.charAt(i)) == i ? joins : Set.<KeyState>of()) {
                    if (fault.isEmpty()) {
                        fault = step(left.charAt(i), base, rest).flatMap(step -> after(done, step, joins, rest));
                    }
                }
            }
            return fault;
        }

        private Optional<String> after(List<Step> done, Step step, Set<KeyState> joins, String rest) {
            List<Step> next = new ArrayList<>(done);
            next.add(step);
            if (!seen.add(Set.copyOf(next))) {
                return Optional.empty();
            }
            Set<KeyState> more = new LinkedHashSet<>(rest.isEmpty() ? Set.of() : joins);
            List.copyOf(more).forEach(join -> more.add(join.merge(step.result())));
            return firstFault(next, more, rest);
        }

        /** Returns nothing if the step changes nothing, as a retry that finds its first attempt. */
        private Optional<Step> step(char letter, KeyState base, String rest) {
            if (Character.isLowerCase(letter)) {
                KeyState result = background(letter, base);
                return result.equals(base) ? Optional.empty() : Optional.of(new Step(letter, result, Set.of()));
            }
            if (!base.dotsOf(new WriteIdentity(letter)).isEmpty()) {
                return Optional.empty();
            }
            List<Version> named = "SM".indexOf(letter) >= 0
                    ? List.of()
                    : letter == 'X' ? view.apply(base).live() : base.live();
            CausalContext context =
                    "SMX".indexOf(letter) >= 0 ? CausalContext.ofVersions(named) : CausalContext.of(base);
            Actor actor = new Actor(letter, rest.indexOf(letter) >= 0 ? 1 : 2);
            return Optional.of(
                    new Step(letter, base.put(context, sibling(letter), actor).state(), lettersOf(named)));
        }

        private static KeyState background(char letter, KeyState base) {
            return switch (letter) {
                case 'r' -> Renewal.of(base, TIME, RENEWED_UNTIL);
                case 'e' -> ExpiryTombstone.replacing(base, TIME + TTL_MILLIS, Set.of(), new AgeLimits(0, 0));
                default -> {
                    Set<Dot> marks = attemptsOfReplacedWrites(base);
                    marks.removeIf(dot -> dot.actor().incarnation() != 'M');
                    yield marks.size() < base.live().size() ? base.without(marks) : base;
                }
            };
        }

        private static Sibling sibling(char letter) {
            WriteIdentity identity = new WriteIdentity(letter);
            return letter == 'D'
                    ? Sibling.tombstone(identity, TIME)
                    : Spelled.value(identity, TIME, Spelled.withTtl("text/plain", TTL_MILLIS), letter, new byte[0]);
        }

        private Optional<String> fault(List<Step> done) {
            List<Step> reversed = new ArrayList<>(done);
            Collections.reverse(reversed);
            KeyState all = join(done);
            if (!all.equals(join(reversed))) {
                return Optional.of("replicas differ after " + done);
            }
            Set<Character> shown = lettersOf(view.apply(all).values());
            for (Step step : done) {
                char put = step.letter();
                if (Character.isUpperCase(put) && put != 'D' && !isAccountedFor(put, done, all, shown)) {
                    return Optional.of(put + " is lost after " + done);
                }
                if (shown.contains(put) && mustBeGone(put, done)) {
                    return Optional.of(put + " returns after " + done);
                }
            }
            return Optional.empty();
        }

        private static boolean isAccountedFor(char put, List<Step> done, KeyState all, Set<Character> shown) {
            Set<Character> chain = new HashSet<>(Set.of(put));
            for (int round = 0; round < done.size(); round++) {
                done.stream()
                        .filter(step -> !Collections.disjoint(step.replaces(), chain))
                        .forEach(step -> chain.add(step.letter()));
            }
            boolean hasExpired = has(done, 'e')
                    && all.live().stream()
                            .noneMatch(one -> one.sibling().isRenewed()
                                    && lettersOf(List.of(one)).contains(put));
            return chain.contains('D') || !Collections.disjoint(chain, shown) || hasExpired;
        }

        /** The promise holds while no other put has two attempts, and nothing is renewed. */
        private static boolean mustBeGone(char put, List<Step> done) {
            List<Character> others = done.stream()
                    .map(Step::letter)
                    .filter(letter -> letter != put && letter != 'D')
                    .toList();
            return done.stream().anyMatch(step -> step.replaces().contains(put))
                    && Set.copyOf(others).size() == others.size()
                    && !has(done, 'r');
        }

        private static boolean has(List<Step> done, char letter) {
            return done.stream().anyMatch(step -> step.letter() == letter);
        }

        private static KeyState join(List<Step> steps) {
            return steps.stream().map(Step::result).reduce(KeyState.EMPTY, KeyState::merge);
        }

        private static Set<Character> lettersOf(List<Version> versions) {
            return versions.stream()
                    .map(version -> (char) version.sibling().identity().bits())
                    .collect(Collectors.toSet());
        }
    }
}
