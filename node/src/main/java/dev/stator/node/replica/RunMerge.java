package dev.stator.node.replica;

import dev.stator.node.message.Reply;
import dev.stator.node.message.Request;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Storage;
import dev.stator.node.record.Records;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Merges the states of a run (PROTOCOL §3). One scan reads the own records of its keys. Then each state is served as a
 * write of its own, under the fence and the deadline of the run. All of them are written in one turn of the loop, and
 * so in one group with one fsync. A key that has changed during the scan takes its turn alone.
 */
final class RunMerge {
    /** The arc may have further keys and larger values here. Keys behind the limit of the scan are read one by one. */
    private static final int SCANNED_PER_RECORD = 2;

    private static final int SCANNED_BYTES_MAX = 1 << 20;

    private final Request.WriteRun run;
    private final Clock clock;
    private final Clock.Ticks deadline;
    private final Consumer<Reply> answer;
    private int unanswered;
    private Reply outcome;

    RunMerge(Request.WriteRun run, Clock clock, Consumer<Reply> answer) {
        this.run = run;
        this.clock = clock;
        this.deadline = clock.monotonic().plusMillis(run.timeoutMillis());
        this.answer = answer;
        this.unanswered = run.records().size();
        this.outcome = new Reply.Kept(run.id());
    }

    void start(Records records, BiConsumer<Request.Write, Consumer<Reply>> replica) {
        Storage.PageLimit limit = new Storage.PageLimit(SCANNED_PER_RECORD * unanswered, SCANNED_BYTES_MAX);
        records.takeRun(run.key(), run.lastKey(), limit, () -> {
            int timeoutMillis = (int) clock.monotonic().millisUntil(deadline);
            if (timeoutMillis <= 0) {
                answer.accept(new Reply.Refused(run.id(), Reply.Reason.LATE, 0));
                return;
            }
            Consumer<Reply> then = this::answered;
            for (Reply.KeyRecord record : run.records()) {
                replica.accept(
                        new Request.Write(run.id(), run.fence(), record.key(), timeoutMillis, record.state()), then);
            }
        });
    }

    private void answered(Reply reply) {
        if (outcome instanceof Reply.Kept) {
            outcome = reply;
        }
        if (--unanswered == 0) {
            answer.accept(outcome);
        }
    }
}
