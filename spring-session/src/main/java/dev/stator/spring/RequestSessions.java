package dev.stator.spring;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.session.SessionRepository;

/**
 * The repository as Spring's filter sees it during one request, in all its dispatches and threads.
 *
 * <p>The filter looks for its session again after each save, and sends the ID to the browser if it finds none. So this
 * class reads each ID once, and a session that has ended meanwhile replaces no newer cookie. After a failure of the
 * store it fails at once, so that the request waits for one timeout.
 */
final class RequestSessions implements SessionRepository<StatorSession> {
    private final StatorSessionRepository repository;
    private final Consumer<String> onFound;
    private final Map<String, Optional<StatorSession>> found = new ConcurrentHashMap<>();
    private volatile @Nullable SessionStoreException failure;

    RequestSessions(StatorSessionRepository repository, Consumer<String> onFound) {
        this.repository = repository;
        this.onFound = onFound;
    }

    @Override
    public StatorSession createSession() {
        return repository.createSession();
    }

    @Override
    public @Nullable StatorSession findById(String id) {
        if (!found.containsKey(id)) {
            use(() -> {
                Optional<StatorSession> session = Optional.ofNullable(repository.findById(id));
                found.putIfAbsent(id, session);
                session.ifPresent(present -> onFound.accept(id));
            });
        }
        return found.getOrDefault(id, Optional.empty()).orElse(null);
    }

    @Override
    public void save(StatorSession session) {
        use(() -> repository.saveForRequest(session));
    }

    @Override
    public void deleteById(String id) {
        found.replaceAll(
                (requested, session) -> session.filter(kept -> !kept.getId().equals(id)));
        use(() -> repository.deleteById(id));
    }

    private void use(Runnable call) {
        SessionStoreException earlier = failure;
        if (earlier != null) {
            throw new SessionStoreException(String.valueOf(earlier.getMessage()));
        }
        try {
            call.run();
        } catch (SessionStoreException e) {
            failure = e;
            throw e;
        }
    }
}
