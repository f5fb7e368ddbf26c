package dev.stator.cli.command.key;

import dev.stator.cli.command.UsageException;
import dev.stator.cli.local.Failure;
import dev.stator.cli.text.PrintableText;
import dev.stator.client.Context;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import dev.stator.ring.text.Durations;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that put, patch and delete share. */
final class WriteOption {
    private static final Duration TTL_MIN = Duration.ofSeconds(1);
    private static final Duration TTL_MAX = Duration.ofDays(3_650);

    /**
     * The id of this write, if the launcher has sent it and got no clear answer. A write with the same id takes effect
     * once.
     */
    private final Optional<String> sent = Optional.ofNullable(System.getProperty("stator.sent"));

    @Option(
            names = "--context",
            paramLabel = "TOKEN",
            description = "Replace just the versions that this context has seen. 'stator get --context' prints it.")
    private @Nullable String context;

    WriteOptions asked() throws UsageException {
        WriteOptions options = sent.map(WriteOptions.PLAIN::withWriteId).orElse(WriteOptions.PLAIN);
        try {
            return context == null ? options : options.withContext(new Context(context));
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }

    /** Reads the argument of {@code --ttl}. */
    static Duration lifetime(String text) throws UsageException {
        Duration lifetime = Durations.parse(text)
                .orElseThrow(() -> new UsageException("--ttl must be like 90s, 15m, 12h or 30d, not '" + text + "'"));
        if (lifetime.compareTo(TTL_MIN) < 0 || lifetime.compareTo(TTL_MAX) > 0) {
            throw new UsageException("--ttl must be from 1s to 3650d (ten years), not '" + text + "'");
        }
        return lifetime;
    }

    /** Returns whether there is a context: it is valid for its key only. */
    boolean isOfOneKey() {
        return context != null;
    }

    /**
     * Returns the exit code of a write, or fails with the reason why it was not done.
     *
     * @param key where the command writes several
     */
    int report(WriteResult result, Optional<Key> key) throws Failure {
        try {
            return report(result);
        } catch (Failure e) {
            throw key.isEmpty()
                    ? e
                    : new Failure(PrintableText.quoted(key.get().toString()) + ": " + e.getMessage(), e);
        }
    }

    /** Returns the exit code of a write, or fails with the reason why it was not done. */
    int report(WriteResult result) throws Failure {
        return switch (result) {
            case WriteResult.Written _ -> 0;
            case WriteResult.Unknown unknown ->
                throw new Failure("the write may have been done or not: " + unknown.reason());
            case WriteResult.NotApplied not -> throw notWritten(not.reason());
            case WriteResult.Refused refused -> throw notWritten(refused.reason());
            case WriteResult.ConditionFalse condition -> throw new Failure("not written: " + condition.reason());
        };
    }

    private Failure notWritten(String reason) {
        return new Failure((sent.isEmpty() ? "not written: " : "the write may have been done or not: ") + reason);
    }
}
