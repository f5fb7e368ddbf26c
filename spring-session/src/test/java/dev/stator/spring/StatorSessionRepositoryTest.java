package dev.stator.spring;

import static dev.stator.spring.SessionKeys.nameOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.stator.testkit.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.session.events.AbstractSessionEvent;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionDeletedEvent;
import org.springframework.session.events.SessionExpiredEvent;

class StatorSessionRepositoryTest {
    private static final Duration IDLE = Duration.ofMinutes(30);

    private final MemoryObjects store = new MemoryObjects();
    private final StatorSessionRepository sessions = new StatorSessionRepository(store, store.settings(IDLE));
    private final String id = logIn();

    @Test
    void saveAfterALogoutBringsNoSessionBack() {
        StatorSession slow = load(id);
        sessions.deleteById(id);

        slow.setAttribute("cart", "tea");
        slow.setMaxInactiveInterval(Duration.ofDays(1));
        sessions.saveForRequest(slow);

        assertThat(sessions.findById(id)).isNull();
    }

    @Test
    void createdIsWrittenOnceAlsoByTheRequestThatMadeTheSession() {
        StatorSession session = sessions.createSession();
        sessions.saveForRequest(session);
        sessions.deleteById(session.getId());

        session.setAttribute("cart", "tea");
        sessions.saveForRequest(session);

        assertThat(sessions.findById(session.getId())).isNull();
    }

    @Test
    void failedFirstSaveIsRepeatedUnderAnotherId() {
        StatorSession session = sessions.createSession();
        session.setAttribute("cart", "tea");
        String first = session.getId();
        failToSave(session);

        sessions.saveForRequest(session);

        assertThat(session.getId()).isNotEqualTo(first);
        assertThat(load(session.getId()).<String>getAttribute("cart")).isEqualTo("tea");
    }

    @Test
    void failedSaveKeepsItsChangesForTheNextOne() {
        StatorSession session = load(id);
        session.setAttribute("cart", "tea");
        failToSave(session);

        sessions.saveForRequest(session);

        assertThat(load(id).<String>getAttribute("cart")).isEqualTo("tea");
    }

    @Test
    void tabsKeepEachOthersChanges() {
        StatorSession left = load(id);
        StatorSession right = load(id);

        left.setAttribute("cart", "tea");
        left.removeAttribute("user");
        right.getAttribute("user");
        right.removeAttribute("cart");
        right.setAttribute("theme", "dark");
        sessions.saveForRequest(left);
        sessions.saveForRequest(right);

        assertThat(load(id).getAttributeNames()).containsOnly("cart", "theme");
    }

    @Test
    void newIdKeepsWhatAnotherTabHasSavedAndEndsTheOldOne() {
        StatorSession login = load(id);
        StatorSession tab = load(id);
        tab.setAttribute("cart", "tea");
        sessions.saveForRequest(tab);

        String newId = login.changeSessionId();
        login.removeAttribute("user");
        login.setAttribute("role", "admin");
        sessions.saveForRequest(login);

        assertThat(sessions.findById(id)).isNull();
        assertThat(load(newId).getAttributeNames()).containsOnly("cart", "role");
        assertThat(load(newId).getCreationTime()).isEqualTo(tab.getCreationTime());
    }

    @Test
    void newIdAfterALogoutMakesNoSession() {
        StatorSession slow = load(id);
        String newId = slow.changeSessionId();
        sessions.deleteById(id);

        sessions.saveForRequest(slow);
        sessions.saveForRequest(slow);

        assertThat(sessions.findById(newId)).isNull();
        assertThat(sessions.findById(id)).isNull();
        assertThat(slow.getId()).as("the ID for the cookie").isEqualTo(id);
    }

    @Test
    void logoutAfterAnUnsavedChangeOfTheIdEndsTheStoredSession() {
        StatorSession session = load(id);
        session.changeSessionId();

        sessions.deleteById(session.changeSessionId());

        assertThat(sessions.findById(id)).isNull();
    }

    @Test
    void failedChangeOfTheIdLeavesTheUserLoggedIn() {
        StatorSession session = load(id);
        session.changeSessionId();

        failToSave(session);

        assertThat(load(id).getAttributeNames()).containsOnly("user");
    }

    @Test
    void requestsThatChangeNothingWriteOnceInAThirtiethOfTheIdleTime() {
        store.patches.clear();

        for (int second = 0; second < 120; second++) {
            store.pass(Duration.ofSeconds(1));
            sessions.saveForRequest(load(id));
        }

        assertThat(store.patches)
                .extracting(MemoryObjects.Patch::names)
                .containsExactly(List.of("accessed"), List.of("accessed"));
    }

    @Test
    void sessionLastsItsIdleTimeAfterARequestThatWasNotRecorded() {
        store.pass(Duration.ofSeconds(59));
        sessions.saveForRequest(load(id));

        store.pass(IDLE);
        assertThat(load(id).getAttributeNames()).containsOnly("user");
        store.pass(Duration.ofSeconds(1));
        assertThat(sessions.findById(id)).isNull();
    }

    @Test
    void slowRequestDoesNotSetTheAccessBack() {
        StatorSession slow = load(id);
        store.pass(Duration.ofMinutes(20));
        sessions.saveForRequest(load(id));

        slow.setAttribute("cart", "tea");
        sessions.saveForRequest(slow);
        store.pass(IDLE);

        assertThat(load(id).getAttributeNames()).containsOnly("user", "cart");
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 86_400 * 400, Integer.MAX_VALUE})
    void longerIdleTimeRenewsAllAttributes(long seconds) {
        setIdleTime(Duration.ofSeconds(seconds));

        store.pass(Duration.ofDays(400));

        assertThat(load(id).getAttributeNames()).containsOnly("user");
        assertThat(load(id).getMaxInactiveInterval()).hasSeconds(seconds);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 60})
    void shorterIdleTimeEndsTheSessionAndNoLateSaveRevivesIt(long seconds) {
        setIdleTime(Duration.ofSeconds(-1));
        StatorSession slow = load(id);
        setIdleTime(Duration.ofSeconds(seconds));

        store.pass(Duration.ofSeconds(seconds).multipliedBy(31).dividedBy(30).plusMillis(1));
        assertThat(sessions.findById(id)).isNull();
        slow.setAttribute("cart", "tea");
        sessions.saveForRequest(slow);

        assertThat(sessions.findById(id)).isNull();
    }

    @Test
    void attributeNamedAsAFieldOfTheSessionMakesNoSession() {
        StatorSession slow = load(id);
        sessions.deleteById(id);

        List.of("created", "accessed", "maxIdle").forEach(name -> slow.setAttribute(name, 1L));
        sessions.saveForRequest(slow);

        assertThat(sessions.findById(id)).isNull();
    }

    @Test
    void nameThatFitsNoFieldIsRefusedAtOnce() {
        StatorSession session = load(id);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> session.setAttribute("n".repeat(503), 1))
                .withMessageContaining("502 bytes");
        assertThatIllegalArgumentException().isThrownBy(() -> session.setAttribute("\ud800", 1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"not base64", "bm8gb2JqZWN0"})
    void unreadableAttributeIsAbsentAndStaysForOtherInstances(String field) {
        store.patch(nameOf(id), JsonNodeFactory.instance.objectNode().put("attribute:cart", field), IDLE);
        StatorSession session = load(id);

        assertThat(session.getAttributeNames()).containsOnly("user");
        session.setAttribute("theme", new byte[] {7});
        sessions.saveForRequest(session);

        assertThat(store.read(nameOf(id)).path("attribute:cart").asText()).isEqualTo(field);
        assertThat(load(id).<byte[]>getAttribute("theme")).containsExactly(7);
    }

    @Test
    void attributeThatIsSetDuringASaveGoesIntoTheNextOne() {
        StatorSession session = load(id);
        session.setAttribute("cart", "tea");
        store.duringNextPatch = () -> {
            session.setAttribute("cart", "jam");
            session.setAttribute("theme", "dark");
        };

        sessions.saveForRequest(session);
        sessions.saveForRequest(session);

        assertThat(load(id).<String>getAttribute("cart")).isEqualTo("jam");
        assertThat(load(id).<String>getAttribute("theme")).isEqualTo("dark");
    }

    @Test
    void twoThreadsThatSaveANewSessionStoreOne() throws InterruptedException {
        sessions.deleteById(id);
        StatorSession session = sessions.createSession();
        Thread second = new Thread(() -> sessions.saveForRequest(session));
        store.duringNextPatch = () -> {
            second.start();
            Eventually.await("the second save")
                    .until(() -> second.getState() == Thread.State.WAITING || !second.isAlive());
        };

        sessions.saveForRequest(session);
        second.join();

        assertThat(store.all()).containsOnlyKeys(nameOf(session.getId()));
    }

    @Test
    void attributeThatIsChangedInPlaceIsSavedAndOneThatIsSetUnchangedIsNot() {
        change("cart", new ArrayList<>(List.of("tea")));
        StatorSession page = load(id);
        List<String> shown = page.getAttribute("cart");
        StatorSession tab = load(id);

        tab.<List<String>>getRequiredAttribute("cart").add("jam");
        sessions.saveForRequest(tab);
        page.setAttribute("cart", shown);
        sessions.saveForRequest(page);

        assertThat(load(id).<List<String>>getAttribute("cart")).containsExactly("tea", "jam");
    }

    @Test
    void valueThatEqualsTheLoadedOneReplacesThatOfAnotherTabOnce() {
        StatorSession slow = load(id);
        slow.getAttribute("user");
        change("user", "bob");
        store.patches.clear();

        slow.setAttribute("user", "ada");
        sessions.saveForRequest(slow);
        sessions.saveForRequest(slow);

        assertThat(load(id).<String>getAttribute("user")).isEqualTo("ada");
        assertThat(store.patches).hasSize(1);
    }

    @Test
    void attributeWithOtherBytesAfterARoundTripIsUnchanged() {
        Map<String, Object> cart = new HashMap<>(4_096);
        cart.put(
                "items",
                new HashSet<>(Stream.generate(StringBuilder::new).limit(20).toList()));
        change("cart", cart);
        store.patches.clear();
        StatorSession page = load(id);

        page.setAttribute("cart", page.getAttribute("cart"));
        sessions.saveForRequest(page);

        assertThat(store.patches).isEmpty();
    }

    @Test
    void attributeThatCannotBeSerializedFailsOnlyARequestThatSetsIt() {
        change("cart", new ArrayList<>());
        StatorSession session = load(id);
        List<Object> cart = session.getRequiredAttribute("cart");
        cart.add(new Object());

        session.setAttribute("theme", "dark");
        sessions.saveForRequest(session);
        session.setAttribute("cart", cart);

        assertThat(load(id).<String>getAttribute("theme")).isEqualTo("dark");
        assertThatThrownBy(() -> sessions.saveForRequest(session)).hasRootCauseMessage("java.lang.Object");
    }

    @Test
    void newIdDoesNotWriteBackWhatTheRequestHasOnlyRead() {
        StatorSession login = load(id);
        login.getAttribute("user");
        change("user", "bob");

        String newId = login.changeSessionId();
        sessions.saveForRequest(login);
        sessions.saveForRequest(login);

        assertThat(load(newId).<String>getAttribute("user")).isEqualTo("bob");
    }

    @Test
    void saveOfAJobIsNoAccess() {
        for (int minute = 1; minute <= 30; minute++) {
            store.pass(Duration.ofMinutes(1));
            StatorSession session = load(id);
            session.setAttribute("minute", minute);
            sessions.save(session);
        }

        store.pass(Duration.ofMinutes(1));

        assertThat(sessions.findById(id)).isNull();
    }

    @Test
    void jobWithAnOldCopyNeitherEndsTheSessionNorSetsItsAccessBack() {
        StatorSession copy = load(id);
        store.pass(Duration.ofMinutes(20));
        sessions.saveForRequest(load(id));
        store.pass(Duration.ofMinutes(20));

        copy.setAttribute("report", "ready");
        sessions.save(copy);

        assertThat(load(id).getAttributeNames()).containsOnly("user", "report");
    }

    @Test
    void timeOfAccessThatAJobSetsIsSaved() {
        StatorSession session = load(id);

        session.setLastAccessedTime(store.now.minusSeconds(1));
        sessions.save(session);
        assertThat(load(id).getLastAccessedTime()).isEqualTo(store.now.minusSeconds(1));
        session.setLastAccessedTime(store.now.minus(IDLE));
        sessions.save(session);

        assertThat(session.isExpired()).isTrue();
        assertThat(sessions.findById(id)).isNull();
        assertThat(store.events).last().isInstanceOf(SessionExpiredEvent.class);
    }

    @Test
    void creationAndDeletionAreAnnouncedOnceAndANewIdIsNot() {
        StatorSession session = load(id);
        String newId = session.changeSessionId();
        sessions.saveForRequest(session);

        sessions.deleteById(newId);
        sessions.deleteById(newId);

        assertThat(store.events).hasExactlyElementsOfTypes(SessionCreatedEvent.class, SessionDeletedEvent.class);
        StatorSession deleted = ((AbstractSessionEvent) store.events.get(1)).getSession();
        assertThat(deleted.getId()).isEqualTo(newId);
        assertThat(deleted.<String>getAttribute("user")).isEqualTo("ada");
    }

    private void change(String name, Object value) {
        StatorSession session = load(id);
        session.setAttribute(name, value);
        sessions.saveForRequest(session);
    }

    private String logIn() {
        StatorSession session = sessions.createSession();
        session.setAttribute("user", "ada");
        sessions.saveForRequest(session);
        return session.getId();
    }

    private StatorSession load(String sessionId) {
        return Objects.requireNonNull(sessions.findById(sessionId), "the session is gone");
    }

    private void setIdleTime(Duration time) {
        StatorSession session = load(id);
        session.setMaxInactiveInterval(time);
        sessions.saveForRequest(session);
    }

    private void failToSave(StatorSession session) {
        store.failsPatchOf = name -> true;
        assertThatThrownBy(() -> sessions.saveForRequest(session)).isInstanceOf(SessionStoreException.class);
        store.failsPatchOf = name -> false;
    }
}
