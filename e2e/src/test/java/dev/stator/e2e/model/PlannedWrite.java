package dev.stator.e2e.model;

import dev.stator.e2e.model.Calendar.Lifetime;
import dev.stator.e2e.model.Story.Kept;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** The request of a {@link Write} at one point of a story, and what the model expects of it. */
final class PlannedWrite {
    private final Story story;
    private final String key;
    private final Key before;
    private final Key after;
    private final Instant reportedExpiry;
    private final Change change;
    private final Set<Integer> refusals = new TreeSet<>();
    private final StringBuilder text = new StringBuilder();
    private Request request;

    PlannedWrite(Write write, Story story) {
        this.story = story;
        key = story.key(write.suffix());
        before = story.model(key);
        change = write.change().of(before, story.calendar);
        request = change.request(key);
        text.append(kind() + " " + key
                + request.body().map(body -> " '" + body + "'").orElse(""));
        if (request.options().containsKey("ttlScope")) {
            text.append(", with Stator-Ttl-Scope: object");
        }

        Set<Key.Version> covered = addContext(change.takesContext() ? write.context() : Write.Context.NONE);
        Instant expires = addExpiry(change.lifetimeFor(write.lifetime()));
        if (!addCondition(write.condition())) {
            refusals.add(412);
        }
        if (write.isRetried()) {
            request = request.with("writeId", UUID.randomUUID().toString());
        }
        if (story.store.conflicts == ModelStore.Conflicts.LAST_WRITE_WINS) {
            covered = before.everything();
            if (request.op().equals("patch")) {
                refusals.add(409);
            }
        }
        refusals.addAll(change.refusals(before, covered));
        after = change.applyTo(before, covered, expires);
        reportedExpiry = expires.equals(Value.NEVER) ? Value.NEVER : change.reportedExpiry(after);
    }

    String key() {
        return key;
    }

    Request request() {
        return request;
    }

    boolean isMalformed() {
        return refusals.contains(400);
    }

    /** Compares the answer with the model, and tells the model of a write that the store has taken. */
    void compare(Answer answer) {
        story.note(text + " -> " + answer.summary());
        if (!refusals.isEmpty()) {
            story.expectAnyOf("The status", answer.status(), refusals);
            story.expect("The outcome", answer.json().path("outcome").asText(), "not-applied");
            return;
        }
        story.expect("The status", answer.status(), 204);
        story.update(key, after);
        boolean isEtagOfKey = !(change instanceof Change.WholeObject && after.hasFieldsOfEarlierWrites());
        story.keep(
                key,
                new Kept(kind() + " " + story.steps(), false, answer, change.acknowledged(after), after, isEtagOfKey));
        story.expect(
                "Stator-Siblings",
                answer.siblings(),
                Integer.toString(after.values().size()));
        compareExpiry(answer);
        boolean hasBoth = request.options().keySet().containsAll(Set.of("ttl", "expires"));
        story.expect("Whether the expiry is named as ignored", answer.ignored().matches("(?i).*expires.*"), hasBoth);
    }

    /** No answer reports an expiry that the data does not get. The get after each write shows what the data has got. */
    void compareExpiry(Answer answer) {
        Instant reported = answer.expires().isEmpty()
                ? Value.NEVER
                : story.calendar.recogniseRounded(Instant.parse(answer.expires()));
        story.expect("Stator-Expires", reported, reportedExpiry);
    }

    private String kind() {
        return change.getClass().getSimpleName();
    }

    /** Returns the versions that the write replaces. */
    private Set<Key.Version> addContext(Write.Context context) {
        Optional<Kept> source = switch (context) {
            case NONE -> Optional.empty();
            case FRESH -> Optional.of(Reads.compareKey(story, key));
            case OF_LAST_WRITE -> Story.pick(writes(), 0);
            case OF_EARLIER_WRITE -> Story.pick(writes(), 1);
            case OF_EARLIER_GET -> Story.pick(gets(), 1);
            case OF_FIRST_GET -> Story.pick(gets(), Integer.MAX_VALUE);
        };
        source.ifPresent(kept -> add("context", kept.answer().context(), "the context of " + kept.source()));
        return source.map(Kept::covered).orElseGet(before::everything);
    }

    private Instant addExpiry(Lifetime lifetime) {
        Instant end = story.calendar.endOf(lifetime);
        if (lifetime == Lifetime.HOUR) {
            add("ttl", Duration.between(Instant.now(), end).toMillis() + "ms", "a TTL of an hour");
            if (story.steps() % 4 == 0) {
                add("expires", story.calendar.endOf(Lifetime.DAY).toString(), "an expiry that has no effect");
            }
        } else if (lifetime != Lifetime.FOREVER) {
            add("expires", end.toString(), "Stator-Expires: " + end);
        }
        return end;
    }

    /** Returns whether the condition holds. */
    private boolean addCondition(Write.Condition condition) {
        return switch (condition) {
            case NONE -> true;
            case ABSENT -> {
                add("ifNoneMatch", "*", "If-None-Match: *");
                yield !before.exists();
            }
            case PRESENT -> {
                add("ifMatch", "*", "If-Match: *");
                yield before.exists();
            }
            case ETAG_OF_GET -> addEtag(Story.pick(gets(), 0));
            case ETAG_OF_WRITE -> addEtag(Story.pick(writes(), 0));
            case EARLIER_ETAG -> addEtag(Story.pick(gets(), 1));
        };
    }

    /**
     * An ETag matches while nothing has changed, and not once a reader sees other values. The docs leave open
     * whether it matches after a write of equal values, and what it means among siblings.
     */
    private boolean addEtag(Optional<Kept> source) {
        Optional<Kept> usable = source.filter(kept -> !kept.answer().etag().isEmpty())
                .filter(kept ->
                        kept.key().values().size() == 1 && before.values().size() <= 1)
                .filter(kept -> isUnchangedSince(kept) || !textsOf(kept.key()).equals(textsOf(before)));
        usable.ifPresent(kept -> add("ifMatch", kept.answer().etag(), "the ETag of " + kept.source()));
        return usable.map(kept -> kept.isEtagOfKey() && isUnchangedSince(kept)).orElse(true);
    }

    private boolean isUnchangedSince(Kept kept) {
        return kept.key().everything().equals(before.everything());
    }

    private static List<String> textsOf(Key key) {
        return key.values().stream().map(Value::text).toList();
    }

    private List<Kept> gets() {
        if (story.kept(key).stream().noneMatch(Kept::isOfGet)) {
            Reads.compareKey(story, key);
        }
        return story.kept(key).stream().filter(Kept::isOfGet).toList();
    }

    private List<Kept> writes() {
        return story.kept(key).stream().filter(kept -> !kept.isOfGet()).toList();
    }

    private void add(String option, String value, String description) {
        request = request.with(option, value);
        text.append(", with ").append(description);
    }
}
