package dev.stator.cli.command.bulk;

import dev.stator.cli.backup.store.Target;
import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.data.BatchReport;
import dev.stator.cli.data.Import;
import dev.stator.cli.data.StoreClock;
import dev.stator.cli.formats.ImportFile;
import dev.stator.cli.local.Failure;
import dev.stator.cli.text.Warnings;
import dev.stator.client.StatorClient;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stator import FILE}. */
@Command(
        name = "import",
        description = "Writes the keys of a file to the store.",
        footer = {
            "",
            "FILE is one of these, also as .gz or .zst:",
            "  what 'stator export' writes",
            "  JSON Lines or a JSON array of {\"key\":\"a\",\"value\":\"text\"}",
            "  the JSON of etcd, Consul or Workers KV",
            "  a table with the header key,value (as CSV, with , ; or tab)",
            "  lines of key<TAB>value",
            "Text is kept in UTF-8. A key that cannot be read is reported, and the others",
            "are written. Ignored fields, an incomplete export and an empty file cause",
            "warnings. docs/operate/IMPORT.md has all fields, and a recipe for DynamoDB.",
            "",
            "A value in the store that is newer than the one in the file stays; a value",
            "without a time is as old as its file. A key that was deleted comes back. So an",
            "import that was interrupted is simply started again.",
            "",
            "Examples:",
            "  stator import cart.jsonl.zst",
            "  stator import prices.csv --replace"
        })
public final class ImportCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The file; - reads standard input.")
    private Path file = Path.of("-");

    @Option(names = "--replace", description = "Replace newer values, too.")
    private boolean replaces;

    @Option(names = "--strict", description = "Exit with 1 after a warning about the file. Its keys are still written.")
    private boolean isStrict;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The file's encoding, such as windows-1252 (default: UTF-8, or UTF-16 if the file says so).")
    private Charset encoding = StandardCharsets.UTF_8;

    @Option(
            names = "--escapes",
            negatable = true,
            description = "In lines with tabs, \\n is a line break and \\\\ a backslash, as jq @tsv, mysql -B and COPY"
                    + " write them; or, with 'no', they are text.")
    private @Nullable Boolean hasEscapes;

    @Mixin
    private StoreOption store = new StoreOption();

    private boolean isTargetAsked;
    private Optional<Target> target = Optional.empty();

    @Override
    public Integer call() throws Exception {
        Warnings warnings = new Warnings(terminal()::warn);
        try (StatorClient client = store.patientClient();
                ImportFile source = open(client, warnings)) {
            Import work = new Import(
                    client,
                    replaces,
                    () -> target(client).map(Target::keepsSiblings).orElse(true),
                    terminal().progress());
            try {
                work.run(source);
            } catch (IOException e) {
                BatchReport part = work.end();
                ImportSummary.print(part, terminal());
                part.mistakes().forEach(terminal().err()::println);
                throw unreadable(e);
            }
            BatchReport report = work.end();
            ImportSummary.print(report, terminal());
            ImportSummary.requireImported(report, terminal(), name());
            if (report.same() + report.kept() > 0) {
                target(client).stream()
                        .flatMap(known -> known.linksNotInStep().stream())
                        .forEach(link ->
                                terminal().warn(link + ", so its deletes may yet remove keys that were not written"));
            }
            if (isStrict && !warnings.isEmpty()) {
                throw new Failure(name() + " has caused warnings, and --strict is set");
            }
            return 0;
        }
    }

    /** Asks the store once, and only if it matters. A gateway may permit nothing but requests for keys. */
    private Optional<Target> target(StatorClient client) {
        if (!isTargetAsked) {
            isTargetAsked = true;
            try {
                target = Optional.of(Target.of(client));
            } catch (IOException e) {
                terminal().warn(e.getMessage() + "; it is taken to keep siblings, and to have no links");
            }
        }
        return target;
    }

    private ImportFile open(StatorClient client, Warnings warnings)
            throws Failure, InterruptedException, ExecutionException {
        try {
            if (isInput()) {
                return ImportFile.open(terminal().in(), format(Optional.empty(), client), 0, warnings);
            }
            BasicFileAttributes about = Files.readAttributes(file, BasicFileAttributes.class);
            if (about.isOther()) { // a pipe has no age, and the stream of Files would seek in it
                return ImportFile.open(
                        new FileInputStream(file.toFile()), format(Optional.empty(), client), 0, warnings);
            }
            ImportFile.Format format =
                    format(Optional.of(about.lastModifiedTime().toInstant()), client);
            return ImportFile.open(Files.newInputStream(file), format, about.size(), warnings);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** The answer with the ring tells the store's time. */
    private ImportFile.Format format(Optional<Instant> written, StatorClient client)
            throws InterruptedException, ExecutionException {
        client.ringKnown().get();
        return new ImportFile.Format(encoding, Optional.ofNullable(hasEscapes), written, StoreClock.of(client));
    }

    private boolean isInput() {
        return file.toString().equals("-");
    }

    private String name() {
        return isInput() ? "standard input" : file.toString();
    }

    private Failure unreadable(IOException reason) {
        return Failure.of("cannot read " + name(), reason);
    }
}
