package dev.stator.node.version;

import static dev.stator.node.version.Notation.state;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a merge remembers of replaced versions (PROTOCOL §1). */
class MergeTest {
    @Test
    void mergeRemembersTheWriteBehindAReplacedVersion() {
        KeyState old = state("{A:1} | A1=v1");
        KeyState next = state("{A:1,B:1} | B1=v2");

        KeyState merged = old.merge(next);

        assertThat(merged).isEqualTo(state("{A:1,B:1} | B1=v2 | A1=v1"));
        assertThat(next.merge(old)).isEqualTo(merged);
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/plain", "text/plain;stator-import=incomplete"})
    void writesThatHaveEachReplacedAnAttemptOfTheOtherBothStay(String type) {
        Sibling one = Spelled.value(new WriteIdentity(1), Notation.TIME, type, 1, new byte[0]);
        Sibling two = Spelled.value(new WriteIdentity(2), Notation.TIME, type, 2, new byte[0]);

        KeyState merged = inTurn("A", one, two).merge(inTurn("B", two, one));

        assertThat(merged.values()).extracting(Version::sibling).containsExactlyInAnyOrder(one, two);

        Sibling third = Spelled.value(new WriteIdentity(3), Notation.TIME, "", 3, new byte[0]);
        KeyState concurrent = KeyState.EMPTY
                .put(CausalContext.EMPTY, third, Notation.actor("C"))
                .state();
        assertThat(merged.merge(concurrent).values())
                .extracting(Version::sibling)
                .containsExactlyInAnyOrder(one, two, third);
    }

    private static KeyState inTurn(String node, Sibling first, Sibling second) {
        KeyState.Put put = KeyState.EMPTY.put(CausalContext.EMPTY, first, Notation.actor(node));
        return put.state().put(put.ack(), second, Notation.actor(node)).state();
    }
}
