package dev.stator.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.session.FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexedStatorSessionRepositoryTest {
    private static final Duration IDLE = Duration.ofMinutes(30);

    private final MemoryObjects store = new MemoryObjects();
    private final IndexedStatorSessionRepository sessions = withSecret("the secret of the test");
    private final StatorSessionRepository withoutIndex = new StatorSessionRepository(store, store.settings(IDLE));

    @Test
    void lookupFindsTheLiveSessionsOfItsUserOnly() {
        String laptop = logIn(sessions, "ada");
        String phone = logIn(sessions, "ada");
        String handedOver = logIn(sessions, "ada");
        sessions.deleteById(logIn(sessions, "ada"));

        StatorSession session = load(handedOver);
        session.setAttribute(PRINCIPAL_NAME_INDEX_NAME, "bob");
        sessions.saveForRequest(session);

        assertThat(sessions.findByPrincipalName("ada")).containsOnlyKeys(laptop, phone);
        assertThat(sessions.findByPrincipalName("bob")).containsOnlyKeys(handedOver);
        assertThat(sessions.findByIndexNameAndIndexValue("another index", "ada"))
                .isEmpty();
    }

    @Test
    void lookupFindsASessionWhoseUserIsUnreadableButNotOneWhoseUserIsRemoved() {
        String unreadable = logIn(sessions, "ada");
        ObjectNode fields = JsonNodeFactory.instance.objectNode().put("attribute:" + PRINCIPAL_NAME_INDEX_NAME, "AAAA");
        store.patch(SessionKeys.nameOf(unreadable), fields, IDLE);
        StatorSession anonymous = load(logIn(sessions, "ada"));
        anonymous.removeAttribute(PRINCIPAL_NAME_INDEX_NAME);
        sessions.saveForRequest(anonymous);

        assertThat(sessions.findByPrincipalName("ada")).containsOnlyKeys(unreadable);
    }

    @Test
    void storeShowsNeitherIdsNorUsersAndNothingInItIsAnId() {
        String id = logIn(sessions, "ada lovelace");

        String content = store.all().toString();

        assertThat(content).contains("user:").doesNotContain(id, "lovelace");
        store.all().keySet().forEach(name -> assertThat(sessions.findById(name)).isNull());
    }

    @Test
    void loginFailsIfTheIndexCannotBeWritten() {
        store.failsPatchOf = name -> name.startsWith("user:");

        assertThatThrownBy(() -> logIn(sessions, "ada")).isInstanceOf(SessionStoreException.class);

        assertThat(store.all()).isEmpty();
    }

    @Test
    void logoutSucceedsIfTheIndexCannotBeWritten() {
        String id = logIn(sessions, "ada");
        store.failsPatchOf = name -> name.startsWith("user:");

        sessions.deleteById(id);

        assertThat(sessions.findByPrincipalName("ada")).isEmpty();
    }

    @Test
    void lookupDuringALoginDoesNotHideItsSession() {
        store.duringNextPatch = () -> store.duringNextPatch =
                () -> assertThat(sessions.findByPrincipalName("ada")).isEmpty();

        String id = logIn(sessions, "ada");

        assertThat(sessions.findByPrincipalName("ada")).containsOnlyKeys(id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestFromBeforeTheLoginRenewsTheIndexOfTheUser(boolean raisesIdleTime) {
        StatorSession login = sessions.createSession();
        sessions.saveForRequest(login);
        StatorSession slow = load(login.getId());
        login.setAttribute(PRINCIPAL_NAME_INDEX_NAME, "ada");
        sessions.saveForRequest(login);

        if (raisesIdleTime) {
            slow.setMaxInactiveInterval(Duration.ofDays(1));
        }
        for (int round = 0; round < 9; round++) {
            if (round == 0 || !raisesIdleTime) {
                sessions.saveForRequest(slow);
            }
            store.pass(Duration.ofMinutes(20));
        }

        assertThat(sessions.findByPrincipalName("ada")).containsOnlyKeys(login.getId());
    }

    @Test
    void logoutsAndNewIdsLeaveNoEntries() {
        StatorSession session = load(logIn(sessions, "ada"));
        String newId = session.changeSessionId();
        sessions.saveForRequest(session);

        sessions.deleteById(newId);

        assertThat(store.all()).isEmpty();
    }

    @Test
    void busySessionWritesTheIndexOnceInItsIdleTime() {
        String id = logIn(sessions, "ada");
        store.patches.clear();

        for (int minute = 0; minute < 100; minute++) {
            store.pass(Duration.ofMinutes(1));
            sessions.saveForRequest(load(id));
        }

        assertThat(store.patches)
                .filteredOn(patch -> patch.name().startsWith("user:"))
                .hasSize(3);
    }

    @Test
    void accessOfAUserIsRecordedToTheSecond() {
        String id = logIn(sessions, "ada");
        store.pass(Duration.ofSeconds(1));

        sessions.saveForRequest(load(id));

        assertThat(load(id).getLastAccessedTime()).isEqualTo(store.now);
    }

    @Test
    void userBeyondTheLimitOfFieldsLogsInAndIsFoundAlsoAfterTheFirstPageHasExpired() {
        store.pageFieldsMax = 40;
        List<String> first =
                Stream.generate(() -> logIn(sessions, "ada")).limit(40).toList();
        store.pass(Duration.ofMinutes(60));
        List<String> later =
                Stream.generate(() -> logIn(sessions, "ada")).limit(1_000).toList();

        store.pass(Duration.ofMinutes(20));

        assertThat(sessions.findByPrincipalName("ada").keySet())
                .containsExactlyInAnyOrderElementsOf(later)
                .doesNotContainAnyElementsOf(first);
    }

    @Test
    void sessionOfAnInstanceWithoutTheIndexOrWithAnotherSecretIsIndexedByItsNextRequest() {
        String plain = logIn(withoutIndex, "ada");
        String other = logIn(withSecret("the former secret"), "ada");
        StatorSession moved = Objects.requireNonNull(withoutIndex.findById(logIn(sessions, "ada")));
        moved.changeSessionId();
        withoutIndex.saveForRequest(moved);
        assertThat(sessions.findByPrincipalName("ada")).isEmpty();

        Stream.of(plain, other, moved.getId()).forEach(id -> sessions.saveForRequest(load(id)));

        assertThat(sessions.findByPrincipalName("ada")).containsOnlyKeys(plain, other, moved.getId());
    }

    /** Requests overlap, change IDs and idle times, and log out, while time passes and pages overflow. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void indexNamesEveryLiveSession(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        store.pageFieldsMax = 16;
        List<Duration> idleTimes = List.of(Duration.ofMinutes(10), IDLE, Duration.ofHours(9), Duration.ofSeconds(-1));
        List<String> ids = new ArrayList<>(List.of(logIn(sessions, "ada")));
        List<StatorSession> requests = new ArrayList<>();

        for (int step = 0; step < 300; step++) {
            String id = ids.get(Math.max(0, ids.size() - 1 - random.nextInt(8)));
            StatorSession request = requests.isEmpty() ? null : requests.get(random.nextInt(requests.size()));
            switch (random.nextInt(request == null ? 4 : 7)) {
                case 0 -> ids.add(logIn(sessions, "ada"));
                case 1 -> store.pass(Duration.ofMinutes(random.nextInt(20)));
                case 2, 3 -> Stream.ofNullable(sessions.findById(id)).forEach(requests::add);
                case 4 -> require(request).setMaxInactiveInterval(idleTimes.get(random.nextInt(idleTimes.size())));
                default -> {
                    if (random.nextInt(4) == 0) {
                        ids.add(require(request).changeSessionId());
                    }
                    sessions.saveForRequest(require(request));
                    requests.remove(request);
                }
            }

            Set<String> live = new HashSet<>(ids);
            live.removeIf(each -> sessions.findById(each) == null);
            assertThat(sessions.findByPrincipalName("ada").keySet())
                    .as("step " + step)
                    .isEqualTo(live);
        }
    }

    private IndexedStatorSessionRepository withSecret(String secret) {
        return new IndexedStatorSessionRepository(store, store.settings(IDLE), new IndexSecret(secret));
    }

    private static String logIn(StatorSessionRepository instance, String user) {
        StatorSession session = instance.createSession();
        session.setAttribute(PRINCIPAL_NAME_INDEX_NAME, user);
        instance.saveForRequest(session);
        return session.getId();
    }

    private StatorSession load(String id) {
        return require(sessions.findById(id));
    }

    private static StatorSession require(@Nullable StatorSession session) {
        return Objects.requireNonNull(session, "the session is gone");
    }
}
