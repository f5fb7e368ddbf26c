package dev.stator.cli.command.key;

import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.data.BatchReport;
import dev.stator.cli.data.PrefixDelete;
import dev.stator.cli.local.Failure;
import dev.stator.cli.text.PrintableText;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteOptions;
import dev.stator.ring.Key;
import dev.stator.ring.text.CountText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stator delete KEY... | --prefix P}. */
@Command(
        name = "delete",
        description =
                "Deletes all versions of keys, or those that --context has seen. Exit 0 also where there is none.",
        footer = {
            "",
            "Examples:",
            "  stator delete cart basket",
            "  stator delete --prefix session/    (shows how many keys there are, and asks)"
        })
public final class DeleteCommand extends Subcommand {
    @Parameters(paramLabel = "KEY", description = "The key, 1 to 1024 bytes.")
    private List<String> keys = List.of();

    @Option(names = "--prefix", paramLabel = "P", description = "Delete all keys that begin with this.")
    private @Nullable String prefix;

    @Option(names = "--yes", description = "With --prefix: do not ask.")
    private boolean isConfirmed;

    @Mixin
    private WriteOption options = new WriteOption();

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        WriteOptions how = options.asked();
        if (prefix == null) {
            if (keys.isEmpty()) {
                throw new UsageException("give a KEY, or --prefix P");
            }
            return delete(how);
        }
        if (!keys.isEmpty() || how.context().isPresent()) {
            throw new UsageException("--prefix cannot be combined with KEY or --context");
        }
        if (prefix.isEmpty()) { // it mostly comes from an unset variable
            throw new UsageException("--prefix is empty and would delete all keys");
        }
        Keys.of(prefix); // as long as a key at most
        try (StatorClient client = store.patientClient()) {
            client.ringKnown().get();
            return delete(prefix, new PrefixDelete(client, prefix, terminal().progress()));
        }
    }

    private int delete(WriteOptions how) throws Exception {
        if (keys.size() > 1 && options.isOfOneKey()) {
            throw new UsageException("--context is for one KEY");
        }
        List<KeyArgument> wanted = KeyArgument.all(keys);
        try (StatorClient client = store.client()) {
            for (KeyArgument argument : wanted) {
                Key key = argument.resolve(client, terminal());
                options.report(
                        client.blocking().delete(key, how), keys.size() > 1 ? Optional.of(key) : Optional.empty());
            }
            return 0;
        }
    }

    private int delete(String wanted, PrefixDelete work) throws Exception {
        long count = work.count();
        terminal().endProgress();
        if (count > 0 && !isConfirmed) {
            confirm(CountText.of(count, "key") + " begin" + (count == 1 ? "s" : "") + " with "
                    + PrintableText.quoted(wanted));
        }
        BatchReport report = work.run(count);
        terminal().endProgress();
        terminal().out().println(CountText.of(report.deleted(), "key") + " deleted");
        if (report.stop().isPresent()) {
            throw new Failure("stopped at " + report.stop().get() + "; start the deletion again to continue");
        }
        if (report.failed() > 0) {
            throw new Failure(CountText.of(report.failed(), "key") + " failed, the first: "
                    + report.mistakes().get(0));
        }
        if (work.incomplete().isPresent()) {
            throw new Failure("the deletion may be incomplete, so run it again later: "
                    + work.incomplete().get());
        }
        return 0;
    }

    private void confirm(String what) throws Failure, IOException {
        if (!terminal().isWatched()) {
            throw new Failure(what + "; --yes deletes them without asking");
        }
        terminal().err().print(what + ". Delete? [y/N] ");
        terminal().err().flush();
        String answer = new BufferedReader(new InputStreamReader(terminal().in(), StandardCharsets.UTF_8)).readLine();
        if (answer == null || !answer.strip().toLowerCase(Locale.ROOT).matches("y|yes")) {
            throw new Failure("nothing is deleted");
        }
    }
}
