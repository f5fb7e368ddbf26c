package dev.stator.client;

import dev.stator.ring.Key;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One read, merge and write of a key. The put carries the context of the read, so it replaces exactly the versions that
 * were merged, and a concurrent write stays as a sibling.
 */
record Update(
        Key key,
        Function<List<byte[]>, byte[]> merge,
        Function<Optional<byte[]>, byte[]> change,
        WriteOptions options) {

    /** How often an update reads, where concurrent writers fill the key with versions between its read and its put. */
    private static final int ROUNDS_MAX = 8;

    Update {
        if (options.context().isPresent()) {
            throw new IllegalArgumentException("an update takes no context: it uses that of its read");
        }
    }

    /** Returns the result of an update whose read has failed. */
    private static WriteResult unread(ReadResult.Failed failed) {
        boolean isFinal = failed.status() >= 400 && failed.status() < 500 && failed.status() != 429;
        return isFinal
                ? new WriteResult.Refused(failed.status(), failed.reason())
                : new WriteResult.NotApplied(failed.status(), failed.reason());
    }

    /** Returns whether to begin again: the key has too many versions, and the put was not applied. */
    private static boolean isRepeated(WriteResult result, int round) {
        return result instanceof WriteResult.Refused refused && refused.status() == 428 && round < ROUNDS_MAX;
    }

    /** Returns the put that follows a read that has not failed. Runs the caller's functions. */
    private Put after(ReadResult read) {
        return switch (read) {
            case ReadResult.Found found -> put(Optional.of(found.value()), found.contentType(), found.context());
            case ReadResult.Siblings siblings -> {
                List<byte[]> values =
                        siblings.versions().stream().map(Sibling::value).toList();
                byte[] merged = Objects.requireNonNull(merge.apply(values), "merge has returned null");
                yield put(Optional.of(merged), siblings.versions().get(0).contentType(), siblings.context());
            }
            case ReadResult.NotFound missing -> put(Optional.empty(), "", missing.context());
            case ReadResult.Failed _ -> throw new IllegalStateException("no put follows " + read);
        };
    }

    private Put put(Optional<byte[]> value, String contentType, Context context) {
        WriteOptions typed = options.contentType().isEmpty() ? options.withContentType(contentType) : options;
        byte[] changed = Objects.requireNonNull(change.apply(value), "change has returned null");
        return new Put(key, changed, typed.withContext(context));
    }

    /** Runs the update without blocking. To complete {@code result} from outside gives it up. */
    void run(StatorClient client, CompletableFuture<WriteResult> result, int round) {
        step(client.get(key), result, read -> {
            if (read instanceof ReadResult.Failed failed) {
                result.complete(unread(failed));
                return;
            }
            Put put = after(read);
            if (!result.isDone()) {
                step(client.put(key, put.value(), put.options()), result, written -> {
                    if (isRepeated(written, round)) {
                        run(client, result, round + 1);
                    } else {
                        result.complete(written);
                    }
                });
            }
        });
    }

    /** Runs the update, and the caller's functions, in the calling thread. */
    WriteResult await(BlockingClient client) throws InterruptedException {
        for (int round = 1; ; round++) {
            ReadResult read = client.get(key);
            if (read instanceof ReadResult.Failed failed) {
                return unread(failed);
            }
            Put put = after(read);
            WriteResult written = client.put(key, put.value(), put.options());
            if (!isRepeated(written, round)) {
                return written;
            }
        }
    }

    private static <R> void step(
            CompletableFuture<R> request, CompletableFuture<WriteResult> result, Consumer<R> next) {
        result.whenComplete((value, failure) -> request.cancel(false));
        request.thenAccept(next).whenComplete((value, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
            }
        });
    }
}
