package dev.stator.operator.reconcile;

import dev.stator.operator.api.KeyValueStore;
import dev.stator.operator.api.KeyValueStoreStatus;
import dev.stator.operator.dependent.JobApi;
import dev.stator.operator.dependent.StoreApi;
import dev.stator.operator.desired.JobTemplate;
import dev.stator.operator.desired.Platform;
import dev.stator.operator.desired.StoreAddress;
import dev.stator.operator.plan.model.Hold;
import dev.stator.operator.plan.model.Observed;
import dev.stator.operator.plan.model.Reason;
import dev.stator.operator.plan.model.StoreEvent;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Joins the restore and the backups of a store in one pass: backups wait for the restore.
 *
 * <p>The operator does not watch Jobs, so it needs no right to them for stores without backups. It sees their pods
 * change, and checks a store often while a Job runs.
 */
final class StoreJobs {
    private static final Duration CHECK = Duration.ofSeconds(5);

    private final KeyValueStore store;
    private final StoreApi api;
    private final JobApi jobs;
    private final String image;
    private final Platform platform;
    private final Instant now;
    private final StoreBackups backups;

    /** Empty in a pass that refuses the store before it knows its data. */
    private Optional<StoreRestore> restore = Optional.empty();

    private boolean isNew;

    /** @param image the image of the command {@code stator} */
    StoreJobs(KeyValueStore store, StoreApi api, JobApi jobs, String image, Platform platform, Instant now) {
        this.store = store;
        this.api = api;
        this.jobs = jobs;
        this.image = image;
        this.platform = platform;
        this.now = now;
        this.backups = new StoreBackups(store, api, jobs, now);
        backups.read();
    }

    /** Hands over the objects that must exist before the store's first pod, each with its current version. */
    void want(Observed seen, BiConsumer<HasMetadata, Optional<? extends HasMetadata>> objects) {
        isNew = seen.ring().isEmpty();
        restore = Optional.of(new StoreRestore(store, api, jobs, seen, now));
        restore.get().want(objects);
    }

    void write(ReconcilePass.Running running, StoreAddress address, Consumer<StoreEvent> events) {
        JobTemplate template = new JobTemplate(store, image, platform, address, running.pods());
        boolean areNodesServing =
                !isNew && !store.getSpec().stopped() && running.seen().areMembersReady();
        restore.orElseThrow().write(template, areNodesServing, events);
        backups.write(template, isRestoring(), rest().isPresent(), events);
    }

    KeyValueStoreStatus addTo(KeyValueStoreStatus status) {
        KeyValueStoreStatus restored = restore.map(known -> known.addTo(status))
                .or(() -> Optional.ofNullable(store.getStatus())
                        .map(KeyValueStoreStatus::restore)
                        .map(status::with))
                .orElse(status);
        return backups.addTo(restored, rest());
    }

    /** Returns the time until the next check, given that of a store without Jobs. */
    Duration next(Duration usual) {
        return (isRestoring() || backups.isRunning()) && usual.compareTo(CHECK) > 0 ? CHECK : usual;
    }

    private boolean isRestoring() {
        return restore.filter(StoreRestore::isUnfinished).isPresent();
    }

    /** Returns why no backup is expected now. */
    private Optional<Hold> rest() {
        if (store.getSpec().stopped()) {
            return Optional.of(Hold.waiting(Reason.Stopped, "no backup begins while spec.stopped is true"));
        } else if (isRestoring()) {
            return Optional.of(Hold.waiting(Reason.Restoring, "backups begin when the restore has succeeded"));
        } else if (isNew) {
            return Optional.of(Hold.waiting(Reason.RingNotPublished, "backups begin when the store has its ring"));
        }
        return Optional.empty();
    }
}
