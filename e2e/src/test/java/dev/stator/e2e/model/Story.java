package dev.stator.e2e.model;

import dev.stator.e2e.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** One run of steps, which begins with an empty store. It holds the model, and what the user has kept of answers. */
final class Story {
    /** The store and the model disagree. The message has the steps that led there. */
    static final class Difference extends AssertionError {
        Difference(String message) {
            super(message);
        }
    }

    /** The machine is so busy that the model cannot know the right answer. */
    static final class TooSlow extends RuntimeException {
        TooSlow(String reason) {
            super(reason);
        }
    }

    /**
     * An answer that the user has kept.
     *
     * @param source the request that it answers, for the transcript
     * @param covered what the model says that its context covers
     * @param key the model at that time
     * @param isEtagOfKey false if the ETag matches nothing, since the user has not seen all of the key
     */
    record Kept(
            String source, boolean isOfGet, Answer answer, Set<Key.Version> covered, Key key, boolean isEtagOfKey) {}

    record Export(Path file, Snapshot snapshot) {}

    final ModelStore store;
    final Calendar calendar;
    final Backups backups = new Backups();
    final List<Export> exports = new ArrayList<>();

    /** What a key had when a list first showed it with a sum, by the key and that sum. */
    final Map<String, List<Value>> valuesBySum = new HashMap<>();

    private final String name;
    private final Transcript transcript;
    private final Map<String, Key> keys = new TreeMap<>();
    private final Map<String, List<Kept>> answers = new HashMap<>();
    private Optional<String> reasonToAbandon = Optional.empty();

    Story(ModelStore store, Calendar.Pace pace) {
        this.store = store;
        this.name = store.clear();
        this.calendar = new Calendar(pace);
        this.transcript = new Transcript(List.of(file("").toString() + "/", name + "/"));
    }

    void take(Step step) {
        if (reasonToAbandon.isPresent()) {
            return;
        }
        if (calendar.beginStep(step.awaitsExpiry())) {
            note("wait until the values that expire soon have expired");
        }
        try {
            step.run(this);
            requireInTime();
        } catch (TooSlow e) {
            reasonToAbandon = Optional.ofNullable(e.getMessage());
        }
    }

    /** Returns why the story takes no more steps, if the machine was too slow for one. */
    Optional<String> reasonToAbandon() {
        return reasonToAbandon;
    }

    /** Returns a key that only this story has, so that no tombstone of another story has a part in it. */
    String key(String suffix) {
        return name + "/" + suffix;
    }

    Path file(String file) {
        return store.file(name).resolve(file);
    }

    Key model(String key) {
        return keys.getOrDefault(key, Key.ABSENT).at(calendar.now());
    }

    void update(String key, Key model) {
        keys.put(key, model);
    }

    SortedSet<String> existingKeys(String prefix) {
        SortedSet<String> existing = new TreeSet<>(keys.keySet());
        existing.removeIf(key -> !key.startsWith(prefix) || !model(key).exists());
        return existing;
    }

    void keep(String key, Kept answer) {
        answers.computeIfAbsent(key, _ -> new ArrayList<>()).add(0, answer);
    }

    /** Returns the kept answers for a key, the newest first. */
    List<Kept> kept(String key) {
        return answers.getOrDefault(key, List.of());
    }

    /** Returns the element at this index, or the last one if the list is shorter. */
    static <T> Optional<T> pick(List<T> list, int index) {
        return list.stream().limit(index + 1L).reduce((first, second) -> second);
    }

    /** Runs a command as a step of the transcript. */
    Shell.Result stator(List<String> words) {
        Shell.Result result = store.stator(words);
        note("stator " + String.join(" ", words) + " -> exit " + result.exit() + ": "
                + (result.exit() == 0 ? result.out() : result.err()).lines().reduce("", (first, second) -> second));
        return result;
    }

    /** Adds a step to the transcript. */
    void note(String step) {
        transcript.add(step);
    }

    /** Returns the number of the transcript's last step. */
    int steps() {
        return transcript.size();
    }

    void expect(String what, Object actual, Object expected) {
        expectAnyOf(what, actual, Set.of(expected));
    }

    void expectAnyOf(String what, Object actual, Set<?> expected) {
        if (!expected.contains(actual)) {
            requireInTime();
            throw new Difference(transcript.endingWith(what, actual, expected));
        }
    }

    private void requireInTime() {
        if (!calendar.isStepInTime()) {
            throw new TooSlow("a step took too long");
        }
    }
}
