package dev.stator.e2e.model;

import java.util.ArrayList;
import java.util.List;

/** Sends writes in one batch, each followed by a get of its key. */
record Batch(List<Write> writes) implements Step {
    @Override
    public void run(Story story) {
        List<PlannedWrite> plans =
                writes.stream().map(write -> new PlannedWrite(write, story)).toList();
        List<Request> operations = new ArrayList<>();
        plans.forEach(plan -> operations.addAll(List.of(plan.request(), Request.of("get", plan.key()))));
        Answer answer = story.store.sendBatch(operations);
        story.note("a batch of " + plans.size() + " writes -> " + answer.summary());
        boolean repeatsAKey = plans.stream().map(PlannedWrite::key).distinct().count() < plans.size();
        if (repeatsAKey || plans.stream().anyMatch(PlannedWrite::isMalformed)) {
            story.expect("The status", answer.status(), 400);
            plans.forEach(plan -> Reads.compareKey(story, plan.key()));
            return;
        }
        story.expect("The status", answer.status(), 200);
        List<Answer> results = ModelStore.resultsOf(answer);
        for (int i = 0; i < plans.size(); i++) {
            plans.get(i).compare(results.get(2 * i));
            Reads.compareResult(story, plans.get(i).key(), results.get(2 * i + 1));
        }
    }
}
