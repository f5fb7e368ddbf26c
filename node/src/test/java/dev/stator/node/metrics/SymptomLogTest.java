package dev.stator.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.metrics.SymptomLog.Totals;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SymptomLogTest {
    private final List<String> warnings = new ArrayList<>();
    private final SymptomLog log = new SymptomLog(warnings::add);

    @Test
    void lastingOverloadIsLoggedEveryFiveMinutes() {
        for (int check = 1; check <= 60; check++) {
            log.check(new Totals(7L * check, 0, 0, 0));
        }

        assertThat(warnings)
                .hasSize(2)
                .containsOnly("the node is overloaded, and refuses requests refused=7 withinSeconds=10");
    }

    @Test
    void diskIsJudgedByItsRecentSyncs() {
        log.check(new Totals(0, 0, 1_000_000, 1_000_000_000));
        log.check(new Totals(0, 0, 1_000_000, 1_000_000_000));
        assertThat(warnings).isEmpty();

        log.check(new Totals(0, 2, 1_000_010, 4_000_000_000L));

        assertThat(warnings).hasSize(2);
        assertThat(warnings.get(0)).contains("requests fail", "failed=2");
        assertThat(warnings.get(1)).contains("the disk is slow meanFsyncMillis=300");
    }
}
