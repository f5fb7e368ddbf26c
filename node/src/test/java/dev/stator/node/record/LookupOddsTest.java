package dev.stator.node.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.port.Storage.Lookup;
import dev.stator.node.version.StoredRecord;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class LookupOddsTest {
    private final LookupOdds odds = new LookupOdds();

    @Test
    void everyReadTriesWhileHalfOfThemHit() {
        assertThat(triesOf(700, read -> read % 2 == 0)).isEqualTo(700);
    }

    @Test
    void fewReadsTryWhileTheyMissAndAllOnceTheyHitAgain() {
        triesOf(700, read -> false);
        assertThat(triesOf(700, read -> false)).isEqualTo(100);

        triesOf(100, read -> true);
        assertThat(triesOf(700, read -> true)).isEqualTo(700);
    }

    private int triesOf(int reads, IntPredicate isHit) {
        int tries = 0;
        for (int read = 0; read < reads; read++) {
            if (odds.shouldTry()) {
                odds.noted(isHit.test(read) ? new Lookup.Found(StoredRecord.ABSENT) : new Lookup.NotInMemory());
                tries++;
            }
        }
        return tries;
    }
}
