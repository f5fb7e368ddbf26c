package dev.stator.cli.command.key;

import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.Terminal;
import dev.stator.cli.data.KeyPages;
import dev.stator.cli.data.ListingFailed;
import dev.stator.cli.local.Failure;
import dev.stator.client.StatorClient;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stator keys}. */
@Command(
        name = "keys",
        description = "Lists the keys that have a value, one per line, in the order of the ring.",
        footer = {
            "",
            "Control characters in a key are shown as \\u000a, and a key that is not UTF-8 as",
            "base64:... 'stator get' and 'stator delete' take these names. Programs read",
            "--json, which has each key as it is.",
            "",
            "Examples:",
            "  stator keys --prefix user/",
            "  stator keys --json | jq .size"
        })
public final class KeysCommand extends Subcommand {
    @Option(names = "--prefix", paramLabel = "P", description = "Only keys that begin with this.")
    private String prefix = "";

    @Option(names = "--json", description = "Print JSON Lines with size, time and number of versions.")
    private boolean json;

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        Keys.requireReadable("--prefix", prefix);
        try (StatorClient client = StoreOption.open(store.patient(store.config().withoutRing()))) {
            KeyPages pages = new KeyPages(client, prefix, false);
            print(pages, json ? KeyPages.Format.JSON : KeyPages.Format.NAMES, terminal());
            pages.incomplete().ifPresent(terminal()::warn);
            return 0;
        }
    }

    public static void print(KeyPages pages, KeyPages.Format format, Terminal terminal)
            throws Failure, ListingFailed, InterruptedException {
        try {
            pages.copy(format, terminal.out().bytes(), line -> {});
        } catch (IOException e) {
            throw Failure.of("cannot write the output", e);
        }
    }
}
