package dev.stator.node.version;

import static dev.stator.node.version.Notation.state;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What a merge keeps of replaced versions (PROTOCOL §1). */
class MergeTest {
    @Test
    void mergeRemembersTheWriteBehindAReplacedVersion() {
        KeyState old = state("{A:1} | A1=v1");
        KeyState next = state("{A:1,B:1} | B1=v2");

        KeyState merged = old.merge(next);

        assertThat(merged).isEqualTo(state("{A:1,B:1} | B1=v2 | A1=v1"));
        assertThat(next.merge(old)).isEqualTo(merged);
    }

    @Test
    void laterAttemptOfARegisterKeepsTheRenewalOfTheEarlierOne() {
        Sibling write = Spelled.value(new WriteIdentity(1), 0, Spelled.withTtl("text/plain", 1_000), 1, new byte[0]);
        KeyState earlier =
                KeyState.register(new Dot(Actor.ofRegisters(1), 1), write).state();
        KeyState later =
                KeyState.register(new Dot(Actor.ofRegisters(2), 2), write).state();

        KeyState merged = later.merge(Renewal.of(earlier, 0, 9_000));

        assertThat(merged).isEqualTo(Renewal.of(later, 0, 9_000));
        assertThat(Renewal.of(earlier, 0, 9_000).merge(later)).isEqualTo(merged);
    }
}
