package dev.stator.cli.command.key;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.local.Failure;
import dev.stator.cli.text.PrintableText;
import dev.stator.client.Context;
import dev.stator.client.ReadResult;
import dev.stator.client.Sibling;
import dev.stator.client.StatorClient;
import dev.stator.client.StoppedException;
import dev.stator.ring.Key;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stator get KEY...}. */
@Command(
        name = "get",
        description = {
            "Prints the value of a key, byte for byte.",
            "Of several keys, each on a line: the key, a tab and the value. A value with line breaks takes several "
                    + "lines: "
                    + "'stator export' writes each key on one."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:one version",
            "1:failed, with the reason on standard error",
            "2:wrong usage",
            "4:no value",
            "5:several versions, printed as JSON with their values in base64"
        },
        footer = {
            "",
            "Examples:",
            "  stator get cart",
            "  stator get cart basket",
            "  stator put cart 'milk, tea' --context \"$(stator get cart --context)\""
        })
public final class GetCommand extends Subcommand {
    public static final int NOT_FOUND = 4;
    public static final int SEVERAL = 5;

    private static final long HELD_BYTES_MAX = 64 << 20;

    @Parameters(arity = "1..*", paramLabel = "KEY", description = "The key, 1 to 1024 bytes.")
    private List<String> keys = List.of();

    @Option(
            names = "--context",
            description =
                    "Print the context instead of the value: a put with it replaces just the versions that were read.")
    private boolean showsContext;

    @Option(names = "--out", paramLabel = "FILE", description = "Write the value to this file, - for standard output.")
    private @Nullable Path out;

    @Mixin
    private StoreOption store = new StoreOption();

    /** Returns the highest of the keys' exit codes. */
    @Override
    public Integer call() throws Exception {
        if (Path.of("-").equals(out) && !showsContext) {
            out = null;
        }
        if (isOfSeveral() && (showsContext || out != null)) {
            throw new UsageException("--context and --out are for one KEY");
        }
        List<KeyArgument> wanted = KeyArgument.all(keys);
        try (StatorClient client = store.client()) {
            List<Key> resolved = new ArrayList<>();
            for (KeyArgument argument : wanted) {
                resolved.add(argument.resolve(client, terminal()));
            }
            Map<Key, ReadResult> batched = isOfSeveral() ? batched(client, resolved) : Map.of();
            int exit = 0;
            for (int i = 0; i < wanted.size(); i++) {
                ReadResult result = batched.get(resolved.get(i));
                exit = Math.max(
                        exit,
                        print(
                                wanted.get(i).word(),
                                result != null ? result : client.blocking().get(resolved.get(i))));
            }
            return exit;
        }
    }

    /** Gets keys in batches. Results come in any order, so those that do not fit into memory are left for later. */
    private static Map<Key, ReadResult> batched(StatorClient client, List<Key> keys) throws InterruptedException {
        Map<Key, ReadResult> results = new HashMap<>();
        AtomicLong bytes = new AtomicLong();
        Iterator<Key> wanted =
                keys.stream().takeWhile(key -> bytes.get() <= HELD_BYTES_MAX).iterator();
        try {
            client.blocking().getAll(wanted, (key, result) -> {
                if (bytes.addAndGet(bytesOf(result)) <= HELD_BYTES_MAX) {
                    results.put(key, result);
                }
            });
        } catch (StoppedException e) {
            return results; // among them are the failures, of which the first one ends the command
        }
        return results;
    }

    private static long bytesOf(ReadResult result) {
        if (result instanceof ReadResult.Siblings siblings) {
            return siblings.versions().stream()
                    .mapToLong(sibling -> sibling.value().length)
                    .sum();
        }
        return result instanceof ReadResult.Found found ? found.value().length : 0;
    }

    private boolean isOfSeveral() {
        return keys.size() > 1;
    }

    private int print(String key, ReadResult result) throws Failure {
        return switch (result) {
            case ReadResult.Found found -> {
                print(key, found.value(), found.context());
                yield 0;
            }
            case ReadResult.Siblings siblings -> {
                print(key, json(siblings), siblings.context());
                yield SEVERAL;
            }
            case ReadResult.NotFound missing -> {
                if (showsContext) {
                    terminal().out().println(missing.context());
                    terminal().out().requireWritten();
                }
                terminal()
                        .err()
                        .println("stator: " + PrintableText.quoted(key)
                                + (missing.deleted() ? " is expired or deleted" : " has no value"));
                yield NOT_FOUND;
            }
            case ReadResult.Failed failed ->
                throw new Failure((isOfSeveral() ? PrintableText.quoted(key) + ": " : "") + failed.reason());
        };
    }

    private void print(String key, byte[] value, Context context) throws Failure {
        try {
            if (out != null) {
                Files.write(out, value);
            }
        } catch (IOException e) {
            throw Failure.of("cannot write the value to " + out, e);
        }
        PrintStream stream = terminal().out();
        if (showsContext) {
            stream.println(context);
        } else if (out == null) {
            if (isOfSeveral()) {
                stream.print(key + "\t");
            }
            stream.write(value, 0, value.length);
            if (isOfSeveral() || terminal().isWatched() && value.length > 0 && value[value.length - 1] != '\n') {
                stream.println();
            }
        }
        stream.flush();
    }

    private byte[] json(ReadResult.Siblings siblings) {
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        ArrayNode list = all.putArray("siblings");
        for (Sibling sibling : siblings.versions()) {
            ObjectNode entry = list.addObject();
            entry.put("version", sibling.version());
            entry.put("contentType", sibling.contentType());
            entry.put(
                    "lastModified", sibling.lastModified().map(Object::toString).orElse(""));
            sibling.expires().ifPresent(moment -> entry.put("expires", moment.toString()));
            entry.put("size", sibling.value().length);
            entry.put("value", sibling.value()); // in base64
        }
        return (all + (isOfSeveral() ? "" : "\n")).getBytes(StandardCharsets.UTF_8);
    }
}
