package dev.stator.cli.command.key;

import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.ring.Key;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stator patch KEY [JSON | -f FILE | -]}. */
@Command(
        name = "patch",
        description = "Sets and removes fields of a JSON object. Concurrent patches of different fields all stay.",
        footer = {
            "",
            "A patch creates the key if needed. A key with a value from a put refuses it.",
            "",
            "Examples:",
            "  stator patch cart/ada '{\"tea\":2,\"jam\":1}'",
            "  stator patch cart/ada '{\"tea\":null}'    (removes the field)",
            "  stator patch cart/ada '{\"coupon\":\"X7\"}' --ttl 1h",
            "  stator patch cart/ada '{\"rum\":1}' --ttl 30d --renew",
            "  stator patch settings -f changes.json"
        })
public final class PatchCommand extends Subcommand {
    /** Not a mixin, since a patch takes no context. */
    private final WriteOption write = new WriteOption();

    @Parameters(index = "0", paramLabel = "KEY", description = "The key, 1 to 1024 bytes.")
    private String key = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "JSON",
            description = "An object with the fields to change (RFC 7396); - reads standard input.")
    private @Nullable String json;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Take the object from this file, - for standard input.")
    private @Nullable Path file;

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            description = "Remove the fields that this patch sets after this time, as 90s, 15m, 12h or 30d.")
    private @Nullable String ttl;

    @Option(names = "--renew", description = "With --ttl: also renew the other fields, as 'stator touch' does.")
    private boolean renews;

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        WriteOptions how = how();
        Key wanted = KeyArgument.asTyped(key, terminal());
        byte[] bytes = new ValueArgument("JSON", json, file).bytes(terminal());
        try (StatorClient client = store.client()) {
            return write.report(client.blocking().patch(wanted, bytes, how));
        }
    }

    private WriteOptions how() throws UsageException {
        if (ttl != null) {
            Duration lifetime = WriteOption.lifetime(ttl);
            return renews
                    ? write.asked().withObjectTtl(lifetime)
                    : write.asked().withTtl(lifetime);
        }
        if (renews) {
            throw new UsageException("--renew needs --ttl");
        }
        return write.asked();
    }
}
