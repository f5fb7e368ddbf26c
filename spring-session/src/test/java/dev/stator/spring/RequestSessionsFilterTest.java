package dev.stator.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.session.config.annotation.web.http.SpringHttpSessionConfiguration;
import org.springframework.session.web.http.HeaderHttpSessionIdResolver;
import org.springframework.session.web.http.SessionRepositoryFilter;

class RequestSessionsFilterTest {
    private final MemoryObjects store = new MemoryObjects();
    private final StatorSessionRepository sessions =
            new StatorSessionRepository(store, store.settings(Duration.ofMinutes(30)));
    private final MockHttpServletRequest request = new MockHttpServletRequest();
    private final MockHttpServletResponse response = new MockHttpServletResponse();
    private final StatorSession stored = sessions.createSession();

    @AutoClose
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

    @BeforeEach
    void start() {
        sessions.save(stored);
        request.setCookies(cookie(stored.getId()));
        context.registerBean(StatorSessionRepository.class, () -> sessions);
        context.registerBean(BeanPostProcessor.class, () -> RequestSessionsFilter.replacement(context));
        context.register(SpringHttpSessionConfiguration.class);
        context.refresh();
    }

    @Test
    void requestReadsItsSessionOnceInAllDispatches() throws ServletException, IOException {
        dispatch(HttpServletRequest::getSession);
        dispatch(HttpServletRequest::getSession);

        assertThat(store.reads).isOne();
    }

    @Test
    void laterDispatchSetsNoCookieOfAnEndedSessionAlsoBehindAnotherCookie() throws ServletException, IOException {
        request.setCookies(cookie("of another application"), cookie(stored.getId()));
        dispatch(HttpServletRequest::getSession);
        sessions.deleteById(stored.getId());

        dispatch(HttpServletRequest::getSession);

        assertThat(response.getHeaderNames()).isEmpty();
    }

    @Test
    void laterDispatchSetsNoHeaderOfAnEndedSession() throws ServletException, IOException {
        filter().setHttpSessionIdResolver(HeaderHttpSessionIdResolver.xAuthToken());
        request.setCookies();
        request.addHeader("X-Auth-Token", stored.getId());
        dispatch(HttpServletRequest::getSession);
        sessions.deleteById(stored.getId());

        dispatch(HttpServletRequest::getSession);

        assertThat(response.getHeaderNames()).isEmpty();
    }

    @Test
    void sessionAfterANewIdAndALogoutIsANewOne() throws ServletException, IOException {
        dispatch(handled -> {
            HttpSession former = handled.getSession();
            former.setAttribute("user", "ada");
            handled.changeSessionId();
            former.invalidate();
            assertThat(handled.getSession().getAttribute("user")).isNull();
        });

        assertThat(sessions.findById(stored.getId())).isNull();
        assertThat(Stream.of(response.getCookies()).map(Cookie::getValue))
                .singleElement()
                .isNotIn("", cookie(stored.getId()).getValue());
    }

    @Test
    void threadThatStreamsLeavesTheFirstSaveAndItsCookieToTheDispatch() throws Exception {
        request.setCookies();
        request.setAsyncStarted(true);
        CompletableFuture<ServletResponse> streamed = new CompletableFuture<>();
        FutureTask<Integer> flush = new FutureTask<>(() -> {
            streamed.get().flushBuffer();
            return response.getCookies().length;
        });
        Thread streamer = new Thread(flush);

        filter().doFilter(request, response, (handled, wrapped) -> {
            ((HttpServletRequest) handled).getSession();
            streamed.complete(wrapped);
            streamer.start();
            while (streamer.isAlive() && streamer.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            assertThat(streamer.isAlive())
                    .as("the thread that streams has waited")
                    .isTrue();
        });

        assertThat(flush.get()).isOne();
    }

    @Test
    void requestTriesAFailedStoreOnceAndGetsItsErrorPage() throws ServletException, IOException {
        store.failsPatchOf = name -> true;
        store.patches.clear();

        for (int dispatches = 0; dispatches < 2; dispatches++) {
            assertThatThrownBy(() -> dispatch(handled -> handled.getSession().setAttribute("cart", "tea")))
                    .isInstanceOf(SessionStoreException.class);
        }

        request.setDispatcherType(DispatcherType.ERROR);
        dispatch(HttpServletRequest::getSession);

        assertThat(store.patches).hasSize(1);
    }

    @Test
    void applicationFindsTheRealRepositoryInTheRequest() throws ServletException, IOException {
        dispatch(handled -> assertThat(handled.getAttribute(SessionRepositoryFilter.SESSION_REPOSITORY_ATTR))
                .isSameAs(sessions));
    }

    private void dispatch(Consumer<HttpServletRequest> handler) throws ServletException, IOException {
        filter().doFilter(request, response, (handled, _) -> handler.accept((HttpServletRequest) handled));
    }

    private SessionRepositoryFilter<?> filter() {
        return context.getBean(SessionRepositoryFilter.class);
    }

    private static Cookie cookie(String id) {
        return new Cookie("SESSION", Base64.getEncoder().encodeToString(id.getBytes(UTF_8)));
    }
}
