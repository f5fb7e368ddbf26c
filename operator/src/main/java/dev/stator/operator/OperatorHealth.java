package dev.stator.operator;

import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.RegisteredController;
import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks whether the operator receives changes of stores. It has one informer for each kind and watched namespace. An
 * informer retries failed requests; an informer that has stopped never starts again.
 */
final class OperatorHealth {
    private final Operator operator;

    OperatorHealth(Operator operator) {
        this.operator = operator;
    }

    /**
     * Returns whether all informers run. An informer that cannot read its namespace at the moment does not count as
     * stopped.
     */
    boolean isHealthy() {
        return !operator.getRuntimeInfo().isStarted()
                || informers().stream().flatMap(Collection::stream).allMatch(InformerHealthIndicator::isRunning);
    }

    /** Returns whether the operator has started and has read each kind in at least one namespace. */
    boolean isReady() {
        return operator.getRuntimeInfo().isStarted()
                && informers().stream().allMatch(kind -> kind.stream().anyMatch(InformerHealthIndicator::hasSynced));
    }

    /** Returns the informers of each kind, one per namespace. */
    @SuppressWarnings({"rawtypes", "unchecked"}) // the framework's own signatures
    private Collection<List<InformerHealthIndicator>> informers() {
        Map<Class<?>, List<InformerHealthIndicator>> byKind = new HashMap<>();
        operator.getRuntimeInfo().getRegisteredControllers().stream()
                .map(RegisteredController::getControllerHealthInfo)
                .flatMap(health -> health.informerEventSourceHealthIndicators().values().stream())
                .forEach(source -> byKind.computeIfAbsent(
                                ((EventSource<?, ?>) source).resourceType(), kind -> new ArrayList<>())
                        .addAll(source.informerHealthIndicators().values()));
        return byKind.values();
    }
}
