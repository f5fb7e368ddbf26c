package dev.stator.cli.command.bulk;

import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.command.key.Keys;
import dev.stator.cli.command.key.KeysCommand;
import dev.stator.cli.data.KeyPages;
import dev.stator.cli.data.ListingFailed;
import dev.stator.cli.files.DraftFile;
import dev.stator.cli.files.LocalPaths;
import dev.stator.cli.local.Failure;
import dev.stator.client.StatorClient;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stator export}. */
@Command(
        name = "export",
        description = "Writes all keys with all their versions as JSON Lines, which 'stator import' reads.",
        footer = {
            "",
            "The store serves meanwhile. A key that changes during the export is in the file",
            "as it was before or after.",
            "",
            "Examples:",
            "  stator export -f cart.jsonl.zst",
            "  stator export --prefix user/ | jq -r .key"
        })
public final class ExportCommand extends Subcommand {
    private static final Pattern OTHER_FORMAT =
            Pattern.compile("(?i)\\.(csv|tsv|xlsx?|ya?ml|tar|tgz|zip|gzip|zstd|xz|bz2|lz4|7z)(\\.gz|\\.zst)?$");

    @Option(names = "--prefix", paramLabel = "P", description = "Only keys that begin with this.")
    private String prefix = "";

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Write to this file; .gz and .zst are compressed. It appears when it is"
                    + " complete (default: standard output).")
    private @Nullable String file;

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        Keys.requireReadable("--prefix", prefix);
        Optional<Path> target = target();
        try (StatorClient client = StoreOption.open(store.patient(store.config().withoutRing()))) {
            KeyPages pages = new KeyPages(client, prefix, true);
            if (target.isEmpty()) {
                KeysCommand.print(pages, KeyPages.Format.EXPORT, terminal());
                if (pages.incomplete().isPresent()) {
                    throw new Failure(
                            "the export is incomplete: " + pages.incomplete().get());
                }
            } else {
                pages.requireComplete(); // the file must not replace a whole export
                long count = write(pages, target.get());
                terminal().endProgress();
                terminal().out().println(CountText.of(count, "key") + " in " + target.get());
            }
            pages.unfinishedImport().ifPresent(terminal()::warn);
            return 0;
        }
    }

    /** Returns the file to write; empty for standard output. */
    private Optional<Path> target() throws UsageException {
        try {
            return Optional.ofNullable(file)
                    .filter(text -> !text.strip().matches("-|/dev/stdout"))
                    .map(text -> LocalPaths.parse(
                            text, "file", "An export goes to a local file, or to standard output for a pipe."));
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }

    private long write(KeyPages pages, Path name) throws Failure, ListingFailed, InterruptedException {
        if (OTHER_FORMAT.matcher(name.toString()).find()) {
            terminal().warn("the name " + name + " is of another format: an export is JSON Lines, plain, .gz or .zst");
        }
        try (DraftFile draft = new DraftFile(name)) {
            long count =
                    pages.copy(KeyPages.Format.EXPORT, draft.out(), terminal().progress());
            draft.publish();
            return count;
        } catch (IOException e) {
            throw Failure.of("cannot write " + name, e);
        }
    }
}
