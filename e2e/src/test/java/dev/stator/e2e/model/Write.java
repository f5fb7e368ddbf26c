package dev.stator.e2e.model;

import dev.stator.e2e.model.Calendar.Lifetime;

/**
 * A write of one key with its headers, which a get then checks.
 *
 * @param isRetried whether the user sends it a second time with its write ID, which must change nothing
 */
record Write(String suffix, Choice change, Context context, Condition condition, Lifetime lifetime, boolean isRetried)
        implements Step {
    /** A change may depend on its key, as a patch that fills an object up to its limit does. */
    interface Choice {
        Change of(Key key, Calendar calendar);
    }

    enum Context {
        NONE,
        FRESH,
        OF_LAST_WRITE,
        OF_EARLIER_WRITE,
        OF_EARLIER_GET,
        OF_FIRST_GET
    }

    enum Condition {
        NONE,
        ABSENT,
        PRESENT,
        ETAG_OF_GET,
        ETAG_OF_WRITE,
        EARLIER_ETAG
    }

    @Override
    public void run(Story story) {
        PlannedWrite plan = new PlannedWrite(this, story);
        Answer answer = story.store.send(plan.request());
        plan.compare(answer);
        if (isRetried && answer.status() == 204) {
            Answer again = story.store.send(plan.request());
            story.note("the same request again -> " + again.summary());
            story.expect("The status", again.status(), 204);
            plan.compareExpiry(again);
        }
        Reads.compareKey(story, plan.key());
    }
}
