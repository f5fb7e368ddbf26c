package dev.stator.node.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures how a record grows with the starts of the nodes that write its key (docs/operate/SIZING.md). */
class RecordGrowthTest {
    private static final byte[] VALUE = new byte[100];

    /** @param keysBefore how many other keys the shard has written since its start */
    @ParameterizedTest
    @CsvSource({"0, 1, 11", "10000, 1, 12", "1000000, 1, 13", "1000000, 200, 14", "100000000, 200, 15"})
    void eachStartAddsOneEntryOfAFewBytes(long keysBefore, int putsPerStart, int bytesPerStart) {
        int grown = bytesAfter(120, keysBefore, putsPerStart) - bytesAfter(20, keysBefore, putsPerStart);

        assertThat(grown / 100.0).isCloseTo(bytesPerStart, within(0.1));
    }

    private static int bytesAfter(int starts, long keysBefore, int putsPerStart) {
        Random random = new Random(1);
        VersionType type = StoredType.parse("text/plain");
        StoredRecord record = StoredRecord.ABSENT;
        for (int start = 0; start < starts; start++) {
            Actor actor = new Actor(random.nextLong(), keysBefore + 1);
            for (int put = 0; put < putsPerStart; put++) {
                WriteIdentity identity = new WriteIdentity(random.nextLong());
                Sibling value = new Sibling(Sibling.Kind.VALUE, identity, 1, type, 0, VALUE.length, VALUE);
                KeyState state = record.state();
                record = new StoredRecord(
                        state.put(CausalContext.of(state), value, actor).state(), actor);
            }
        }
        return record.encoded().length;
    }
}
