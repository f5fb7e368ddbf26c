package dev.stator.node.listing;

import dev.stator.node.message.KeysRequest;
import dev.stator.node.message.Reply;
import dev.stator.node.port.BackgroundPace;
import dev.stator.node.port.Clock;
import dev.stator.node.port.Span;
import dev.stator.node.port.Storage;
import dev.stator.node.port.Table;
import dev.stator.node.view.ClusterView;
import dev.stator.ring.Key;
import dev.stator.ring.RingState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions for the keys of partitions from applied records:
 *
 * <ol>
 *   <li>Questions wait in line, and one short scan runs at a time. The background budget pays for each.
 *   <li>A question is answered after some scans or {@value #ANSWER_MILLIS_MAX} ms, even if few records matched: {@link
 *       KeysAnswer}.
 *   <li>This node must be an owner that reads ask, when the question arrives and when it is answered. Any node
 *       answers a question for hints.
 *   <li>A damaged record ends the answer, and is repaired (FAILURES 8).
 * </ol>
 */
final class KeyServer {
    private static final Storage.PageLimit SCAN = new Storage.PageLimit(512, 256 << 10);
    /** So many listed records cost the budget as much as one that is written. */
    private static final int RECORDS_PER_WRITE = 8;
    /** Waiting questions share this pause and the time for an answer, so that none waits until it is given up. */
    private static final long PAUSE_MILLIS_MAX = 400;

    private static final int WAITING_MAX = 1024;
    private static final long ANSWER_MILLIS_MAX = 200;

    private record Question(KeysRequest request, Clock.Ticks arrived, Consumer<Reply> answer) {}

    private final Storage storage;
    private final Clock clock;
    private final BackgroundPace pace;
    private final Consumer<Key> repair;
    private final Deque<Question> waiting = new ArrayDeque<>();
    private boolean isBusy;
    private int scannedRecords; // in the last scan, which the next one waits for
    private long scannedBytes;
    private @Nullable ClusterView view;

    KeyServer(Storage storage, Clock clock, BackgroundPace pace, Consumer<Key> repair) {
        this.storage = storage;
        this.clock = clock;
        this.pace = pace;
        this.repair = repair;
    }

    void viewChanged(ClusterView next) {
        view = next;
    }

    void serve(KeysRequest request, Consumer<Reply> answer) {
        Reply.Reason reason = waiting.size() < WAITING_MAX ? reasonAgainst(request) : Reply.Reason.BUSY;
        if (reason != null) {
            refuse(request, reason, answer);
            return;
        }
        waiting.add(new Question(request, clock.monotonic(), answer));
        if (!isBusy) {
            next();
        }
    }

    private Reply.@Nullable Reason reasonAgainst(KeysRequest request) {
        if (view == null) {
            return Reply.Reason.NOT_READY;
        }
        RingState ring = view.ring();
        if (request.count() > ring.partitions() - request.partition()) {
            return Reply.Reason.NOT_OWNER;
        }
        Reply.Reason reason = request.isForHints() ? view.reasonAgainst(request) : view.reasonAgainstReading(request);
        boolean isSameRing = request.fence().epoch() == ring.epoch().number();
        return reason != null || isSameRing || request.count() == 1 ? reason : Reply.Reason.STALE_EPOCH;
    }

    private void refuse(KeysRequest request, Reply.Reason reason, Consumer<Reply> answer) {
        long epoch = view == null ? 0 : view.ring().epoch().number();
        answer.accept(new Reply.Refused(request.id(), reason, epoch));
    }

    private void next() {
        Question next = waiting.poll();
        while (next != null && next.arrived().millisUntil(clock.monotonic()) > KeysRequest.WAIT_MILLIS) {
            next = waiting.poll(); // the asking node no longer waits
        }
        isBusy = next != null;
        if (next != null) {
            Question question = next;
            KeysAnswer answer = new KeysAnswer(question.request());
            Clock.Ticks end = clock.monotonic().plusMillis(ANSWER_MILLIS_MAX / (1 + waiting.size()));
            afterLastScan(() -> scan(question, answer, end));
        }
    }

    private void afterLastScan(Runnable step) {
        pace.next(scannedRecords / RECORDS_PER_WRITE, scannedBytes, PAUSE_MILLIS_MAX / (1 + waiting.size()), step);
        scannedRecords = 0;
        scannedBytes = 0;
    }

    private void scan(Question question, KeysAnswer answer, Clock.Ticks end) {
        KeysRequest request = question.request();
        if (view == null) {
            throw new IllegalStateException("a question is served without a ring");
        }
        int partitions = view.ring().partitions();
        Span span = new Span(
                Span.of(request.partition(), partitions).first(),
                Span.of(request.partition() + request.count() - 1, partitions).last());
        Consumer<Storage.Scan> scanned = scan -> {
            if (scan instanceof Storage.Scan.Page read) {
                scannedRecords = read.entries().size();
                scannedBytes = read.valueBytes();
                if (!request.isForHints()) {
                    read.entries().stream()
                            .filter(Storage.Entry::isDamaged)
                            .forEach(entry -> repair.accept(entry.key()));
                }
            }
            boolean isMore = scan instanceof Storage.Scan.Page page && !answer.isCompleteWith(page);
            if (isMore && !clock.monotonic().isAfter(end)) {
                afterLastScan(() -> scan(question, answer, end));
                return;
            }
            Reply.Reason changed = reasonAgainst(request);
            Reply.Reason reason = changed != null || answer.isAny() ? changed : Reply.Reason.READ_ERROR;
            if (reason == null) {
                question.answer().accept(answer.reply());
            } else {
                refuse(request, reason, question.answer());
            }
            next();
        };

        if (request.isForHints()) {
            storage.scan(Table.HINTS, span, answer.reached(), SCAN, scanned);
        } else {
            Storage.PageLimit limit = request.prefix().isPresent()
                    ? SCAN
                    : new Storage.PageLimit(Math.min(SCAN.entriesMax(), answer.recordsMissing()), SCAN.bytesMax());
            Storage.Wanted wanted = new Storage.Wanted(request.prefix(), request.withValues(), request.valuesSince());
            storage.scanRecords(span, wanted, answer.reached(), limit, scanned);
        }
    }
}
