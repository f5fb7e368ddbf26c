package dev.stator.cli.command.key;

import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UnknownWord;
import dev.stator.cli.command.UsageException;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stator put KEY [VALUE | -f FILE | -]}, or {@code stator put --pairs KEY=VALUE...}. */
@Command(
        name = "put",
        description = "Writes a value. It replaces all versions of the key, or those that --context has seen.",
        footer = {
            "",
            "Examples:",
            "  stator put cart milk",
            "  stator put photo -f cat.jpg --content-type image/jpeg",
            "  date | stator put now -",
            "  stator put session x7f --ttl 1h",
            "  stator put --pairs cart=milk basket=tea",
            "  stator put -- balance -5c    (a value that begins with - comes after --)"
        })
public final class PutCommand extends Subcommand {
    @Parameters(index = "0", paramLabel = "KEY", description = "The key, 1 to 1024 bytes.")
    private String key = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VALUE", description = "The value; - reads standard input.")
    private @Nullable String value;

    @Parameters(index = "2..*", hidden = true)
    private List<String> more = List.of();

    @Option(
            names = "--pairs",
            description = "The arguments are any number of KEY=VALUE, where the first = ends the key."
                    + " They are written in turn, until one fails.")
    private boolean isPairs;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Take the value from this file, - for standard input.")
    private @Nullable Path file;

    @Option(names = "--content-type", paramLabel = "TYPE", description = "Media type that is kept with the value.")
    private String contentType = "";

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            description = "Delete the value after this time, as 90s, 15m, 12h or 30d.")
    private @Nullable String ttl;

    @Mixin
    private WriteOption options = new WriteOption();

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        WriteOptions how = how();
        if (isPairs) {
            return put(pairs(), how);
        }
        Key wanted = KeyArgument.asTyped(key, terminal());
        if (!more.isEmpty()) {
            throw new UsageException(UnknownWord.unexpected(more.get(0)));
        }
        byte[] bytes = new ValueArgument("VALUE", value, file).bytes(terminal());
        try (StatorClient client = store.client()) {
            return options.report(client.blocking().put(wanted, bytes, how));
        }
    }

    private int put(Map<Key, String> pairs, WriteOptions how) throws Exception {
        try (StatorClient client = store.client()) {
            for (Map.Entry<Key, String> pair : pairs.entrySet()) {
                byte[] bytes = pair.getValue().getBytes(StandardCharsets.UTF_8);
                options.report(client.blocking().put(pair.getKey(), bytes, how), Optional.of(pair.getKey()));
            }
            return 0;
        }
    }

    private Map<Key, String> pairs() throws UsageException {
        if (file != null || options.isOfOneKey()) {
            throw new UsageException("-f and --context are for one KEY, not for --pairs");
        }
        List<String> words = new ArrayList<>(List.of(key));
        Stream.ofNullable(value).forEach(words::add);
        words.addAll(more);
        Map<Key, String> pairs = new LinkedHashMap<>();
        for (String word : words) {
            int end = word.indexOf('=');
            if (end < 0) {
                throw new UsageException("--pairs takes KEY=VALUE, not '" + word + "'");
            }
            Keys.requireReadable("VALUE", word);
            pairs.put(KeyArgument.asTyped(word.substring(0, end), terminal()), word.substring(end + 1));
        }
        return pairs;
    }

    private WriteOptions how() throws UsageException {
        try {
            WriteOptions how = options.asked().withContentType(contentType);
            return ttl == null ? how : how.withTtl(WriteOption.lifetime(ttl));
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }
}
