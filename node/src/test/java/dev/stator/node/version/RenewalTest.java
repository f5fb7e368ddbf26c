package dev.stator.node.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.ring.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Renewed versions in merges, leaves and records (PROTOCOL rule 42). */
class RenewalTest {
    private static final Key KEY = Key.of("k");
    private static final byte[] BYTES = {1, 2};
    private static final Sibling MILK = Sibling.value(
            new WriteIdentity(1), 1_000, VersionType.ofValue("a/b").withTtl(500), WriteIdentity.hash(BYTES), BYTES);
    private static final KeyState DOTTED =
            KeyState.EMPTY.put(CausalContext.EMPTY, MILK, new Actor(1, 1)).state();
    private static final KeyState REGISTER =
            KeyState.register(new Dot(Actor.ofRegisters(1), 7), MILK).state();

    @Test
    void mergeKeepsTheLaterExpiryAndTheBytesInAnyOrder() {
        for (KeyState first : List.of(DOTTED, REGISTER)) {
            KeyState earlier = Renewal.of(first, 1_000, 2_000).withoutBytes();
            KeyState later = Renewal.of(first, 1_000, 3_000).withoutBytes();

            assertThat(List.of(
                            first.merge(earlier).merge(later),
                            later.merge(first).merge(earlier),
                            earlier.merge(later.merge(first))))
                    .containsOnly(later)
                    .allMatch(merged -> merged.isWhole() && merged.isIntact());
        }
    }

    @Test
    void leafCoversARenewalAndRecordKeepsIt() {
        KeyState renewed = Renewal.of(DOTTED, 1_000, 2_000);

        KeyState read =
                StoredRecord.decoded(new StoredRecord(renewed, null).encoded()).state();

        assertThat(read).isEqualTo(renewed);
        assertThat(List.of(DOTTED, read, Renewal.of(read, 1_000, 3_000)))
                .map(state -> LeafSum.of(KEY, state))
                .doesNotHaveDuplicates();
    }

    @Test
    void renewedValueSeemsChangedWhileItLasts() {
        assertThat(DOTTED.seemsChangedSince(1_200)).isFalse();
        assertThat(Renewal.of(DOTTED, 1_300, 2_000).seemsChangedSince(1_200)).isTrue();
    }

    @Test
    void renewalEndsAtTheLongestTtlThatCanBeStored() {
        KeyState renewed = Renewal.of(DOTTED, 1_000, 5 * StoredType.TTL_MILLIS_MAX);

        KeyState read =
                StoredRecord.decoded(new StoredRecord(renewed, null).encoded()).state();

        assertThat(read.live().get(0).sibling().expires()).isEqualTo(1_000 + StoredType.TTL_MILLIS_MAX);
    }
}
