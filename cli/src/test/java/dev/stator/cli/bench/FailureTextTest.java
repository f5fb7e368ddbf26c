package dev.stator.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.client.ReadResult;
import dev.stator.client.WriteResult;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FailureTextTest {
    @Test
    void mishapIsASentence() {
        assertThat(FailureText.of(new WriteResult.Refused(413, "too large"), null))
                .isEqualTo("413, too large");
        assertThat(FailureText.of(new WriteResult.NotApplied(503, "overloaded"), null))
                .isEqualTo("503, overloaded");
        assertThat(FailureText.of(new WriteResult.Unknown(0, "no answer in 5 s"), null))
                .isEqualTo("no answer in 5 s");
        assertThat(FailureText.of(new WriteResult.ConditionFalse("it is there"), null))
                .isEqualTo("it is there");
        assertThat(FailureText.of(new ReadResult.Failed(504, "too few"), null)).isEqualTo("504, too few");
        assertThat(FailureText.of(null, new IOException("broken"))).isEqualTo("broken");
    }
}
