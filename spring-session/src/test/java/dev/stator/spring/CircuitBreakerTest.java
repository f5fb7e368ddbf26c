package dev.stator.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CircuitBreakerTest {
    private final List<CompletableFuture<Boolean>> probes = new ArrayList<>();
    private long nanos;
    private final CircuitBreaker breaker = new CircuitBreaker(this::probe, Runnable::run, () -> nanos);

    @Test
    void callsFailAtOnceFromATimeoutUntilAProbeSucceeds() {
        long first = breaker.admit();
        long second = breaker.admit();
        pass(Duration.ofSeconds(5));

        breaker.timedOut(first, "no answer");
        breaker.timedOut(second, "no answer");
        probes.get(0).complete(false);
        probes.get(1).completeExceptionally(new IllegalStateException());

        assertThatThrownBy(breaker::admit).hasMessage("the store is down: no answer");
        probes.get(2).complete(true);
        assertThatNoException().isThrownBy(breaker::admit);
        assertThat(probes).hasSize(3);
    }

    @Test
    void timeoutBesideASuccessOrAQuickFailureStopsNoOtherCall() {
        long unlucky = breaker.admit();
        pass(Duration.ofSeconds(1));
        breaker.succeeded();
        pass(Duration.ofSeconds(4));

        breaker.timedOut(unlucky, "two owners are down");
        breaker.timedOut(breaker.admit(), "busy");

        assertThatNoException().isThrownBy(breaker::admit);
        assertThat(probes).isEmpty();
    }

    @Test
    void probesEndWithTheApplication() {
        long begun = breaker.admit();
        pass(Duration.ofSeconds(5));
        breaker.timedOut(begun, "no answer");

        breaker.close();
        probes.get(0).complete(false);

        assertThat(probes).hasSize(1);
    }

    private CompletableFuture<Boolean> probe() {
        probes.add(new CompletableFuture<>());
        return probes.getLast();
    }

    private void pass(Duration time) {
        nanos += time.toNanos();
    }
}
