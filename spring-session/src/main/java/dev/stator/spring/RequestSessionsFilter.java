package dev.stator.spring;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.session.SessionRepository;
import org.springframework.session.config.annotation.web.http.SpringHttpSessionConfiguration;
import org.springframework.session.web.http.HttpSessionIdResolver;
import org.springframework.session.web.http.SessionRepositoryFilter;

/**
 * Runs each request through a filter of Spring Session that has {@link RequestSessions} of its own. That filter does
 * not tell a repository which request it serves, and may call it on any thread.
 */
final class RequestSessionsFilter extends SessionRepositoryFilter<StatorSession> {
    static final String BEAN = "springSessionRepositoryFilter";

    private static final String SESSIONS = RequestSessions.class.getName();

    private final StatorSessionRepository repository;
    private final SpringHttpSessionConfiguration configuration;
    private volatile @Nullable HttpSessionIdResolver resolver;

    private RequestSessionsFilter(StatorSessionRepository repository, SpringHttpSessionConfiguration configuration) {
        super(repository);
        this.repository = repository;
        this.configuration = configuration;
    }

    /** Replaces Spring's bean, unless the application has given it another repository or filter. */
    static BeanPostProcessor replacement(BeanFactory beans) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                return name.equals(BEAN)
                                && bean.getClass() == SessionRepositoryFilter.class
                                && beans.getBean(SessionRepository.class) instanceof StatorSessionRepository repository
                        ? new RequestSessionsFilter(repository, beans.getBean(SpringHttpSessionConfiguration.class))
                        : bean;
            }
        };
    }

    @Override
    public void setHttpSessionIdResolver(HttpSessionIdResolver ofTheApplication) {
        resolver = ofTheApplication;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        RequestSessions sessions = request.getAttribute(SESSIONS) instanceof RequestSessions ofEarlierDispatch
                ? ofEarlierDispatch
                : new RequestSessions(repository, request);
        request.setAttribute(SESSIONS, sessions);
        SessionRepositoryFilter<?> filter = configuration.springSessionRepositoryFilter(sessions);
        if (resolver != null) {
            filter.setHttpSessionIdResolver(resolver);
        }
        sessions.dispatch.lock();
        try {
            filter.doFilter(request, response, (wrappedRequest, wrappedResponse) -> {
                request.setAttribute(SESSION_REPOSITORY_ATTR, repository); // the application must get fresh reads
                chain.doFilter(wrappedRequest, wrappedResponse);
            });
        } finally {
            sessions.dispatch.unlock();
        }
    }
}
