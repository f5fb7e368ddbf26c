package dev.stator.cli.command.key;

import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.local.Failure;
import dev.stator.cli.text.PrintableText;
import dev.stator.client.BatchingClient;
import dev.stator.client.StatorClient;
import dev.stator.client.TouchResult;
import dev.stator.ring.Key;
import dev.stator.ring.text.CountText;
import dev.stator.ring.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stator touch KEY... (--ttl DURATION | --expires TIME)}. */
@Command(
        name = "touch",
        description = "Renews the TTL of keys without rewriting them. It undoes no concurrent write or delete.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all keys are renewed",
            "1:failed, with the reason on standard error; the command may be repeated",
            "2:wrong usage",
            "4:a key has no value; the others are renewed"
        },
        footer = {
            "",
            "A touch never shortens a TTL, and gives none to a value or field without one.",
            "",
            "Examples:",
            "  stator touch cart/ada --ttl 30d",
            "  stator touch cart/ada cart/bob --expires 2030-01-31T14:00:00Z"
        })
public final class TouchCommand extends Subcommand {
    @Parameters(arity = "1..*", paramLabel = "KEY", description = "The key, 1 to 1024 bytes.")
    private List<String> keys = List.of();

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            description = "Keep the keys at least this long from now, as 90s, 15m, 12h or 30d.")
    private @Nullable String ttl;

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            description = "Keep the keys at least until this time, as 2030-01-31T14:00:00Z.")
    private @Nullable String expires;

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        BiFunction<BatchingClient, Key, CompletableFuture<TouchResult>> touch = touch();
        List<KeyArgument> wanted = KeyArgument.all(keys);
        try (StatorClient client = store.client()) {
            Map<String, CompletableFuture<TouchResult>> results = new LinkedHashMap<>();
            for (KeyArgument argument : wanted) {
                results.put(argument.word(), touch.apply(client.batching(), argument.resolve(client, terminal())));
            }
            return report(results);
        }
    }

    private BiFunction<BatchingClient, Key, CompletableFuture<TouchResult>> touch() throws UsageException {
        if (ttl != null && expires == null) {
            Duration lifetime = WriteOption.lifetime(ttl);
            return (client, key) -> client.touch(key, lifetime);
        } else if (expires != null && ttl == null) {
            Instant end = end(expires);
            return (client, key) -> client.touch(key, end);
        }
        throw new UsageException("give one of --ttl DURATION and --expires TIME");
    }

    private static Instant end(String text) throws UsageException {
        return Times.parse(text)
                .orElseThrow(
                        () -> new UsageException("--expires must be like 2030-01-31T14:00:00Z, not '" + text + "'"));
    }

    /** Waits for all keys, so that one failure gives up no other touch. */
    private int report(Map<String, CompletableFuture<TouchResult>> results) throws Exception {
        int exit = 0;
        List<String> failures = new ArrayList<>();
        for (Map.Entry<String, CompletableFuture<TouchResult>> entry : results.entrySet()) {
            String key = PrintableText.quoted(entry.getKey());
            TouchResult result = entry.getValue().get();
            if (result instanceof TouchResult.Failed failed) {
                failures.add(key + ": " + failed.reason());
            } else if (result instanceof TouchResult.NotFound) {
                terminal().err().println("stator: " + key + " has no value");
                exit = GetCommand.NOT_FOUND;
            } else if (((TouchResult.Renewed) result).expires().isEmpty()) {
                terminal().warn(key + " does not expire: a touch gives no TTL to a value or field without one");
            }
        }
        if (failures.size() > 1) {
            throw new Failure(CountText.of(failures.size(), "key") + " failed, the first: " + failures.get(0));
        } else if (failures.size() == 1) {
            throw new Failure("cannot renew " + failures.get(0));
        }
        return exit;
    }
}
