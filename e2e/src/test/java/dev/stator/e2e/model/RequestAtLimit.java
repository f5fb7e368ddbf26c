package dev.stator.e2e.model;

import java.util.Collections;

/** Sends a request that is just within a limit or just beyond it, and changes no key. */
record RequestAtLimit(Limit limit, boolean isBeyond) implements Step {
    enum Limit {
        KEY_BYTES(404, 414),
        BATCH_OPERATIONS(200, 413),
        SHORTEST_TTL(412, 400),
        LONGEST_TTL(412, 400);

        private final int statusWithin;
        private final int statusBeyond;

        Limit(int statusWithin, int statusBeyond) {
            this.statusWithin = statusWithin;
            this.statusBeyond = statusBeyond;
        }
    }

    @Override
    public void run(Story story) {
        int excess = isBeyond ? 1 : 0;
        String absent = story.key("ü");
        String padding = "x".repeat(Limits.KEY_BYTES + excess - Json.bytes(absent));
        Request put = Request.of("put", absent).withBody("text/plain", "milk").with("ifMatch", "*");
        Answer answer = switch (limit) {
            case KEY_BYTES -> story.store.send(Request.of("get", absent + padding));
            case BATCH_OPERATIONS ->
                story.store.sendBatch(Collections.nCopies(Limits.BATCH_OPERATIONS + excess, Request.of("get", absent)));
            case SHORTEST_TTL -> story.store.send(put.with("ttl", (1 - excess) + "s"));
            case LONGEST_TTL -> story.store.send(put.with("ttl", (Limits.TTL_DAYS + excess) + "d"));
        };
        story.note("a request " + (isBeyond ? "beyond" : "at") + " the limit " + limit + " -> " + answer.summary());
        story.expect("The status", answer.status(), isBeyond ? limit.statusBeyond : limit.statusWithin);
    }
}
