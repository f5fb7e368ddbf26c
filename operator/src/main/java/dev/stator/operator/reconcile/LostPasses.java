package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.ResourceAction;
import io.javaoperatorsdk.operator.processing.event.source.controller.ResourceEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes up for two passes that the framework does not run:
 *
 * <ul>
 *   <li>After the pass for a deletion, it forgets all events of that name. That includes the creation of the next
 *       resource, as by {@code kubectl replace --force}.
 *   <li>If a pass fails because its store is deleted meanwhile, no pass for the deletion follows. The metrics would
 *       report that failure for ever.
 * </ul>
 */
final class LostPasses extends AbstractEventSource<Void, KeyValueStore> {
    private static final long EVERY_SECONDS = 2;

    private final Map<ResourceID, KeyValueStore> planned;
    private final Supplier<Stream<KeyValueStore>> stores;
    private final Consumer<KeyValueStore> forget;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "lost-passes");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * @param planned the stores whose last pass has failed, or was not for a deletion
     * @param stores those that exist
     * @param forget drops what the operator has in memory of a store
     */
    LostPasses(
            Map<ResourceID, KeyValueStore> planned,
            Supplier<Stream<KeyValueStore>> stores,
            Consumer<KeyValueStore> forget) {
        super(Void.class, "lost-passes");
        this.planned = planned;
        this.stores = stores;
        this.forget = forget;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with the timer
    public void start() {
        super.start();
        timer.scheduleWithFixedDelay(this::check, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
    }

    void check() {
        Map<ResourceID, KeyValueStore> deleted = new HashMap<>(planned); // first, so that no new store is among them
        stores.get().forEach(store -> {
            ResourceID id = ResourceID.fromResource(store);
            deleted.remove(id);
            if (!planned.containsKey(id)) {
                getEventHandler().handleEvent(new ResourceEvent(ResourceAction.ADDED, id, store));
            }
        });
        deleted.forEach((id, store) -> {
            planned.remove(id);
            forget.accept(store);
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
