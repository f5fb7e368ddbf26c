package dev.stator.e2e.model;

import dev.stator.e2e.model.Calendar.Lifetime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Puts many keys in one batch, since retention asks whether a backup lacks ten. */
record Fill(String prefix, int count, Lifetime lifetime) implements Step {
    @Override
    public void run(Story story) {
        Change put = new Change.Put("text/plain", "milk");
        Instant expires = story.calendar.endOf(lifetime);
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String key = story.key(prefix + i);
            Request request = put.request(key);
            requests.add(expires.equals(Value.NEVER) ? request : request.with("expires", expires.toString()));
            story.update(key, put.applyTo(story.model(key), story.model(key).everything(), expires));
        }
        Answer answer = story.store.sendBatch(requests);
        story.note("put " + count + " keys that begin with " + prefix + ", lifetime " + lifetime);
        List<Integer> statuses = ModelStore.resultsOf(answer).stream()
                .map(Answer::status)
                .distinct()
                .toList();
        story.expect("The statuses", statuses, List.of(204));
    }
}
