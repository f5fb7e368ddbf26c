package dev.stator.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.session.UuidSessionIdGenerator;

class StatorSessionRepositoryTest {
    private static final Duration IDLE = Duration.ofMinutes(30);

    private final MemoryObjects store = new MemoryObjects();
    private final StatorSessionRepository sessions = new StatorSessionRepository(
            store,
            IDLE,
            StatorSessionAutoConfiguration.javaSerialization(getClass().getClassLoader()),
            UuidSessionIdGenerator.getInstance(),
            () -> store.now);
    private final String id = logIn();

    @Test
    void saveAfterALogoutBringsNoSessionBack() {
        StatorSession slow = load(id);
        sessions.deleteById(id);

        slow.setAttribute("cart", "tea");
        slow.setMaxInactiveInterval(Duration.ofDays(1));
        sessions.save(slow);

        assertThat(sessions.findById(id)).isNull();
    }

    @Test
    void createdIsWrittenOnceAlsoByTheRequestThatMadeTheSession() {
        StatorSession session = sessions.createSession();
        sessions.save(session);
        sessions.deleteById(session.getId());

        session.setAttribute("cart", "tea");
        sessions.save(session);

        assertThat(sessions.findById(session.getId())).isNull();
    }

    @Test
    void failedFirstSaveIsRepeatedUnderAnotherId() {
        StatorSession session = sessions.createSession();
        session.setAttribute("cart", "tea");
        String first = session.getId();
        failToSave(session);

        sessions.save(session);

        assertThat(session.getId()).isNotEqualTo(first);
        assertThat(load(session.getId()).<String>getAttribute("cart")).isEqualTo("tea");
    }

    @Test
    void failedSaveKeepsItsChangesForTheNextOne() {
        StatorSession session = load(id);
        session.setAttribute("cart", "tea");
        failToSave(session);

        sessions.save(session);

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
        sessions.save(left);
        sessions.save(right);

        assertThat(load(id).getAttributeNames()).containsOnly("cart", "theme");
    }

    @Test
    void newIdKeepsWhatAnotherTabHasSavedAndEndsTheOldOne() {
        StatorSession login = load(id);
        StatorSession tab = load(id);
        tab.setAttribute("cart", "tea");
        sessions.save(tab);

        String newId = login.changeSessionId();
        login.removeAttribute("user");
        login.setAttribute("role", "admin");
        sessions.save(login);

        assertThat(sessions.findById(id)).isNull();
        assertThat(load(newId).getAttributeNames()).containsOnly("cart", "role");
        assertThat(load(newId).getCreationTime()).isEqualTo(tab.getCreationTime());
    }

    @Test
    void newIdAfterALogoutMakesNoSession() {
        StatorSession slow = load(id);
        String newId = slow.changeSessionId();
        sessions.deleteById(id);

        sessions.save(slow);
        sessions.save(slow);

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
            pass(Duration.ofSeconds(1));
            sessions.save(load(id));
        }

        assertThat(store.patches)
                .extracting(MemoryObjects.Patch::names)
                .containsExactly(List.of("accessed"), List.of("accessed"));
    }

    @Test
    void sessionLastsItsIdleTimeAfterARequestThatWasNotRecorded() {
        pass(Duration.ofSeconds(59));
        sessions.save(load(id));

        pass(IDLE);
        assertThat(load(id).getAttributeNames()).containsOnly("user");
        pass(Duration.ofSeconds(1));
        assertThat(sessions.findById(id)).isNull();
    }

    @Test
    void slowRequestDoesNotSetTheAccessBack() {
        StatorSession slow = load(id);
        pass(Duration.ofMinutes(20));
        sessions.save(load(id));

        slow.setAttribute("cart", "tea");
        sessions.save(slow);
        pass(IDLE);

        assertThat(load(id).getAttributeNames()).containsOnly("user", "cart");
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 86_400 * 400, Integer.MAX_VALUE})
    void longerIdleTimeRenewsAllAttributes(long seconds) {
        setIdleTime(Duration.ofSeconds(seconds));

        pass(Duration.ofDays(400));

        assertThat(load(id).getAttributeNames()).containsOnly("user");
        assertThat(load(id).getMaxInactiveInterval()).hasSeconds(seconds);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 60})
    void shorterIdleTimeEndsTheSessionAndNoLateSaveRevivesIt(long seconds) {
        setIdleTime(Duration.ofSeconds(-1));
        StatorSession slow = load(id);
        setIdleTime(Duration.ofSeconds(seconds));

        pass(Duration.ofSeconds(seconds).multipliedBy(31).dividedBy(30).plusMillis(1));
        assertThat(sessions.findById(id)).isNull();
        slow.setAttribute("cart", "tea");
        sessions.save(slow);

        assertThat(sessions.findById(id)).isNull();
    }

    @Test
    void attributeNamedAsAFieldOfTheSessionMakesNoSession() {
        StatorSession slow = load(id);
        sessions.deleteById(id);

        List.of("created", "accessed", "maxIdle").forEach(name -> slow.setAttribute(name, 1L));
        sessions.save(slow);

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
        store.patch(id, JsonNodeFactory.instance.objectNode().put("attribute:cart", field), IDLE);
        StatorSession session = load(id);

        assertThat(session.getAttributeNames()).containsOnly("user");
        session.setAttribute("theme", new byte[] {7});
        sessions.save(session);

        assertThat(store.read(id).path("attribute:cart").asText()).isEqualTo(field);
        assertThat(load(id).<byte[]>getAttribute("theme")).containsExactly(7);
    }

    private String logIn() {
        StatorSession session = sessions.createSession();
        session.setAttribute("user", "ada");
        sessions.save(session);
        return session.getId();
    }

    private StatorSession load(String sessionId) {
        return Objects.requireNonNull(sessions.findById(sessionId), "the session is gone");
    }

    private void setIdleTime(Duration time) {
        StatorSession session = load(id);
        session.setMaxInactiveInterval(time);
        sessions.save(session);
    }

    private void failToSave(StatorSession session) {
        store.refusesPatches = true;
        assertThatThrownBy(() -> sessions.save(session)).isInstanceOf(SessionStoreException.class);
        store.refusesPatches = false;
    }

    private void pass(Duration time) {
        store.now = store.now.plus(time);
    }
}
