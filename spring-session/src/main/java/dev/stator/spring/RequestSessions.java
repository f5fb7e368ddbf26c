package dev.stator.spring;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.session.SessionRepository;
import org.springframework.session.web.http.CookieHttpSessionIdResolver;

/**
 * The repository as Spring's filter sees it during one request, in all its dispatches and threads.
 *
 * <p>The filter looks for its session again after each save, and sends the ID to the browser if it finds none. So this
 * class reads each ID once, and a session that has ended meanwhile replaces no newer cookie. After a failure of the
 * store it fails at once, so that the request waits for one timeout.
 */
final class RequestSessions implements SessionRepository<StatorSession> {
    /** The resolver sets no cookie with the ID in this attribute. It would do so if a request has several cookies. */
    private static final String KNOWN_TO_BROWSER =
            CookieHttpSessionIdResolver.class.getName() + ".WRITTEN_SESSION_ID_ATTR";

    private static final long DISPATCH_WAIT_MILLIS_MAX = 2_000;

    /** Is held by the thread of the container while it runs the filter. */
    final Lock dispatch = new ReentrantLock();

    private final StatorSessionRepository repository;
    private final HttpServletRequest request;
    private final Map<String, Optional<StatorSession>> found = new ConcurrentHashMap<>();
    private volatile @Nullable SessionStoreException failure;

    RequestSessions(StatorSessionRepository repository, HttpServletRequest request) {
        this.repository = repository;
        this.request = request;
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
                session.ifPresent(present -> request.setAttribute(KNOWN_TO_BROWSER, id));
            });
        }
        return found.getOrDefault(id, Optional.empty()).orElse(null);
    }

    @Override
    public void save(StatorSession session) {
        boolean hasNewId = !found.containsKey(session.getId());
        if (failure != null && !hasNewId && request.getDispatcherType() == DispatcherType.ERROR) {
            return; // the error page reports that failure
        }
        if (hasNewId && request.isAsyncStarted()) {
            awaitEndOfDispatch();
        }
        use(() -> repository.saveForRequest(session));
    }

    @Override
    public void deleteById(String id) {
        found.replaceAll(
                (requested, session) -> session.filter(kept -> !kept.getId().equals(id)));
        use(() -> repository.deleteById(id));
    }

    /**
     * Lets the container's thread set the cookie of a new ID first. A thread that streams the response would otherwise
     * take that cookie for written, and send the headers without it. The wait has a limit, since the container's thread
     * may itself wait for that other thread.
     */
    private void awaitEndOfDispatch() {
        try {
            if (dispatch.tryLock(DISPATCH_WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)) {
                dispatch.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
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
