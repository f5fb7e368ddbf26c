package dev.stator.cli.command.key;

import dev.stator.cli.command.Terminal;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.local.Failure;
import dev.stator.cli.text.KeyNames;
import dev.stator.cli.text.PrintableText;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The KEY of a get, touch or delete. It may be a name that {@code stator keys} has printed, but any such name is also a
 * key of its own. The key as it is typed goes first.
 *
 * @param decoded the other key that has this name
 */
record KeyArgument(String word, Key typed, Optional<Key> decoded) {
    static List<KeyArgument> all(List<String> words) throws UsageException {
        List<KeyArgument> all = new ArrayList<>();
        for (String word : words) {
            Optional<Key> decoded = KeyNames.decoded(word);
            boolean isOnlyAName = decoded.isPresent() && word.getBytes(StandardCharsets.UTF_8).length > Key.MAX_BYTES;
            all.add(
                    isOnlyAName
                            ? new KeyArgument(word, decoded.get(), Optional.empty())
                            : new KeyArgument(word, Keys.of(word), decoded));
        }
        return all;
    }

    /** Returns the key of a command that also takes keys without a value, and so cannot tell which one is meant. */
    static Key asTyped(String word, Terminal terminal) throws UsageException {
        Key key = Keys.of(word);
        if (KeyNames.decoded(word).isPresent()) {
            terminal.warn("the key " + PrintableText.quoted(word)
                    + " is taken as it is typed; only get, touch and delete decode the names that"
                    + " 'stator keys' prints");
        }
        return key;
    }

    /** Returns the key that is meant. Asks the store only if the word has two meanings. */
    Key resolve(StatorClient client, Terminal terminal) throws Failure, InterruptedException {
        if (decoded.isEmpty() || !hasValue(client, decoded.get())) {
            return typed;
        }
        if (!hasValue(client, typed)) {
            return decoded.get();
        }
        terminal.warn("two keys have the name " + PrintableText.quoted(word)
                + "; this is the one with these very characters");
        return typed;
    }

    private boolean hasValue(StatorClient client, Key key) throws Failure, InterruptedException {
        ReadResult read = client.blocking().get(key);
        if (read instanceof ReadResult.Failed failed) {
            throw new Failure("cannot tell which key " + PrintableText.quoted(word) + " names: " + failed.reason());
        }
        return !(read instanceof ReadResult.NotFound);
    }
}
