package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceAction;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceEvent;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives a pass to each store for which the framework plans none. After the pass for a deletion, the framework forgets
 * all events of that name. That includes the creation of the next resource, as by {@code kubectl replace --force}.
 */
final class LostPasses extends AbstractEventSource<Void, KeyValueStore> {
    private static final long EVERY_SECONDS = 2;

    private final Set<ResourceID> planned;
    private final Supplier<Stream<KeyValueStore>> stores;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "lost-passes");
        thread.setDaemon(true);
        return thread;
    });

    /** @param planned the stores whose last pass was not for a deletion */
    LostPasses(Set<ResourceID> planned, Supplier<Stream<KeyValueStore>> stores) {
        super(Void.class, "lost-passes");
        this.planned = planned;
        this.stores = stores;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with the timer
    public void start() {
        super.start();
        timer.scheduleWithFixedDelay(this::askForPasses, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
    }

    private void askForPasses() {
        stores.get().forEach(store -> {
            ResourceID id = ResourceID.fromResource(store);
            if (!planned.contains(id)) {
                getEventHandler().handleEvent(new ResourceEvent(ResourceAction.ADDED, id, store));
            }
        });
    }

    @Override
    public Set<Void> getSecondaryResources(KeyValueStore store) {
        return Set.of();
    }

    @Override
    public void stop() {
        timer.shutdownNow();
        super.stop();
    }
}
