package dev.stator.node.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.node.message.ClientWrite;
import dev.stator.node.message.Condition;
import dev.stator.node.message.Fence;
import dev.stator.node.message.KeysOutcome;
import dev.stator.node.message.KeysQuery;
import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.Message;
import dev.stator.node.message.ReadOutcome;
import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.message.RequestId;
import dev.stator.node.message.WriteOutcome;
import dev.stator.node.version.Spelled;
import dev.stator.ring.Key;
import dev.stator.ring.Placement.Phase;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Users list keys while owners differ, fail and change. */
class ListingStoriesTest {
    private static final KeysQuery ALL = new KeysQuery(Optional.empty(), KeysQuery.Place.FIRST, 1_000, false);

    private static final KeysQuery FROM_ALL_OWNERS =
            new KeysQuery(Optional.empty(), KeysQuery.Place.FIRST, 1_000, true, KeysQuery.Segment.WHOLE, true);

    private final Story story = Story.of(3, 2, 2, "1", "2", "3", "4");

    private static ClientWrite put(String key, String value) {
        return Spelled.write(
                Key.of(key),
                "text/plain",
                value.getBytes(StandardCharsets.UTF_8),
                key + value,
                Optional.empty(),
                Condition.NONE);
    }

    private static ClientWrite delete(String key) {
        return ClientWrite.delete(Key.of(key), "delete " + key, Optional.empty(), Condition.NONE);
    }

    private static KeysQuery with(String prefix) {
        return new KeysQuery(Optional.of(Key.of(prefix)), KeysQuery.Place.FIRST, 1_000, false);
    }

    private static List<String> keys(KeysOutcome outcome) {
        return ((KeysOutcome.Page) outcome)
                .keys().stream().map(record -> record.key().toString()).toList();
    }

    @Test
    void everyNodeListsTheKeysThatHaveAValue() {
        story.node("1").written(put("milk", "1"));
        story.node("2").written(put("tea", "2"));
        story.node("3").written(put("bread", "3"));
        story.node("1").written(delete("tea"));

        for (String name : List.of("1", "2", "3", "4")) {
            assertThat(keys(story.node(name).list(ALL))).as(name).containsExactlyInAnyOrder("milk", "bread");
            assertThat(keys(story.node(name).list(with("mi")))).as(name).containsExactly("milk");
            assertThat(keys(story.node(name).list(with("tea")))).as(name).isEmpty();
        }
    }

    @Test
    void smallPagesPassManyTombstonesWithFewQuestions() {
        List<String> live = List.of("milk", "tea", "bread");
        live.forEach(key -> story.node("1").written(put(key, "v")));
        for (int i = 0; i < 500; i++) {
            story.node("1").written(put("gone" + i, "v"));
            story.node("1").written(delete("gone" + i));
        }
        List<Message> questions = new ArrayList<>();
        story.onTheWay(message -> {
            if (message instanceof KeysRequest) {
                questions.add(message);
            }
            return message;
        });

        List<String> listed = new ArrayList<>();
        Optional<KeysQuery.Place> place = Optional.of(KeysQuery.Place.FIRST);
        while (place.isPresent()) {
            KeysOutcome page = story.node("1").list(new KeysQuery(Optional.empty(), place.get(), 1, false));
            assertThat(keys(page)).hasSizeLessThanOrEqualTo(1);
            listed.addAll(keys(page));
            place = ((KeysOutcome.Page) page).next();
        }

        assertThat(listed).containsExactlyInAnyOrderElementsOf(live);
        assertThat(questions).hasSizeBetween(4, 50);
    }

    @Test
    void manyQuestionsBesideUsersAreAllAnsweredInTime() {
        story.node("1").written(put("large", "v".repeat(500_000)));
        List<Reply> replies = new ArrayList<>();

        for (int i = 0; i < 24; i++) {
            KeysRequest question = new KeysRequest(
                    new RequestId(i), new Fence(1, 1), 0, 1, Optional.empty(), Optional.empty(), 10, false);
            story.node("1").serve(question, replies);
        }
        for (int millis = 0; millis < KeysRequest.WAIT_MILLIS; millis += 100) {
            story.node("1").get();
            story.pass(100);
        }

        assertThat(replies).hasSize(24).allMatch(Reply.Keys.class::isInstance);
    }

    @Test
    void keyThatOneOwnerLacksIsListed() {
        story.hold("1", "3");
        story.node("1").written(put("milk", "1"));
        story.loseHeldAndRelease();
        assertThat(story.node("3")
                        .disk
                        .record(dev.stator.node.port.Table.RECORDS, Key.of("milk"))
                        .state()
                        .isAbsent())
                .isTrue();

        assertThat(keys(story.node("3").list(ALL))).containsExactly("milk");
    }

    @Test
    void keyThatOnlyOneOwnerHasIsListedWhenAllAreAsked() {
        Story loose = Story.of(3, 1, 1, "1", "2", "3");
        loose.hold("1", "2");
        loose.hold("1", "3");
        loose.node("1").written(put("milk", "1"));
        loose.loseHeldAndRelease();

        assertThat(keys(loose.node("3").list(ALL))).isEmpty();
        assertThat(((KeysOutcome.Page) loose.node("3").list(FROM_ALL_OWNERS)).keys())
                .singleElement()
                .satisfies(key -> assertThat(Story.valuesOf(key.state())).containsExactly("1"));
    }

    @Test
    void listOfAllOwnersNeedsOnlyAQuorum() {
        story.node("1").written(put("milk", "1"));
        story.hold("1", "2");
        assertThat(keys(story.node("1").list(FROM_ALL_OWNERS))).containsExactly("milk");

        story.hold("1", "3");
        assertThat(story.node("1").list(FROM_ALL_OWNERS)).isEqualTo(new ReadOutcome.QuorumNotMet(1, 2));
    }

    @Test
    void keyIsNotListedIfOnlyOneOwnerMissedItsDelete() {
        story.node("1").written(put("milk", "1"));
        story.hold("1", "3");
        story.node("1").written(delete("milk"));
        story.loseHeldAndRelease();
        assertThat(story.node("3")
                        .disk
                        .record(dev.stator.node.port.Table.RECORDS, Key.of("milk"))
                        .state()
                        .values())
                .hasSize(1);

        assertThat(keys(story.node("3").list(ALL))).isEmpty();
    }

    @Test
    void otherOwnersAnswerForOneThatIsDown() {
        story.node("1").written(put("milk", "1"));
        story.node("1").cannotReach("2");
        story.hold("1", "2");

        assertThat(keys(story.node("1").list(ALL))).containsExactly("milk");
    }

    @Test
    void otherOwnersAnswerForOneThatCannotReadItsRecord() {
        story.node("1").written(put("milk", "1"));
        story.node("1").unreadable.add(Key.of("milk"));

        assertThat(keys(story.node("1").list(ALL))).containsExactly("milk");
    }

    @Test
    void pageFailsWithoutAQuorum() {
        story.hold("1", "2");
        story.hold("1", "3");

        assertThat(story.node("1").list(ALL)).isEqualTo(new ReadOutcome.QuorumNotMet(1, 2));
    }

    @Test
    void pageFailsWhereTooManyOwnersRunAnOlderRelease() {
        story.onTheWay(message -> message instanceof Reply.Keys keys
                ? new Reply.Refused(keys.id(), Reply.Reason.UNKNOWN_REQUEST, 0)
                : message);

        assertThat(story.node("1").list(ALL)).isEqualTo(new ReadOutcome.Unavailable(WriteOutcome.Why.OLDER_RELEASE));
    }

    @Test
    void valuesComeFromOneOwnerAndWhatItLacksFromTheOthers() {
        story.node("1").written(put("milk", "old"));
        story.hold("1", "3");
        story.node("1").written(put("milk", "new"));
        story.loseHeldAndRelease();
        List<Boolean> asked = new ArrayList<>();
        story.onTheWay(message -> {
            if (message instanceof KeysRequest request) {
                asked.add(request.withValues());
            }
            return message;
        });
        KeysQuery values = new KeysQuery(Optional.empty(), KeysQuery.Place.FIRST, 1_000, true);

        KeysOutcome upToDate = story.node("1").list(values);
        assertThat(asked).containsExactly(false);
        KeysOutcome behind = story.node("3").list(values);

        assertThat(asked).containsExactly(false, false, true);
        for (KeysOutcome outcome : List.of(upToDate, behind)) {
            assertThat(((KeysOutcome.Page) outcome).keys())
                    .singleElement()
                    .satisfies(key -> assertThat(Story.valuesOf(key.state())).containsExactly("new"));
        }
    }

    @Test
    void pagesHaveEachKeyOnce() {
        List<String> written = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            written.add("key" + i);
            story.node("1").written(put("key" + i, "x"));
        }

        List<String> listed = new ArrayList<>();
        Optional<KeysQuery.Place> next = Optional.of(KeysQuery.Place.FIRST);
        while (next.isPresent()) {
            KeysOutcome.Page page =
                    (KeysOutcome.Page) story.node("2").list(new KeysQuery(Optional.empty(), next.get(), 7, false));
            assertThat(page.keys()).hasSizeLessThanOrEqualTo(7);
            listed.addAll(keys(page));
            next = page.next();
        }

        assertThat(listed).containsExactlyInAnyOrderElementsOf(written);
    }

    /** Reads ask the joining owner in place of the leaving one, once it has all data (PROTOCOL §3). */
    @Test
    void ownersThatReadsAskAnswerDuringAMove() {
        List<String> owners = List.of("1", "2", "3");
        story.node("1").written(put("milk", "1"));
        for (Phase phase : List.of(Phase.JOINT, Phase.READ_NEW)) {
            int epoch = phase == Phase.JOINT ? 2 : 3;
            for (String name : List.of("1", "2", "3", "4")) {
                story.node(name).see(story.moving(epoch, epoch, phase, owners, "3", "4"));
            }
            story.pass(2_000);
            List<String> asked = new ArrayList<>();
            story.onTheWay(message -> {
                if (message instanceof KeysRequest) {
                    asked.add("asked");
                }
                return message;
            });

            story.hold(Request.Write.class);
            assertThat(keys(story.node("4").list(ALL))).containsExactly("milk");
            assertThat(asked).as("other owners asked in %s", phase).hasSize(phase == Phase.JOINT ? 2 : 1);
        }
    }

    @Test
    void listingWaitsForARingThatOwnersAreAheadWith() {
        story.node("1").written(put("milk", "1"));
        List.of("2", "3").forEach(name -> story.node(name).see(story.ring(2, 2, List.of("1", "2", "3"))));

        List<KeysOutcome> outcomes = story.node("1").startListing(ALL);
        assertThat(outcomes).isEmpty();
        story.node("1").see(story.ring(2, 2, List.of("1", "2", "3")));
        story.pass(1_000);

        assertThat(outcomes)
                .singleElement()
                .satisfies(page -> assertThat(keys(page)).containsExactly("milk"));
    }
}
