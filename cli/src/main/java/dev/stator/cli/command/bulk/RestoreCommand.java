package dev.stator.cli.command.bulk;

import dev.stator.cli.backup.Share;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.format.BackupNames;
import dev.stator.cli.backup.restore.BackupChoice;
import dev.stator.cli.backup.restore.Restore;
import dev.stator.cli.backup.store.LinkCheck;
import dev.stator.cli.backup.store.Target;
import dev.stator.cli.command.CurrentProcess;
import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.command.WarningOnSignal;
import dev.stator.cli.command.key.Keys;
import dev.stator.cli.data.BatchReport;
import dev.stator.cli.data.Clients;
import dev.stator.cli.data.Import;
import dev.stator.cli.data.StoreClock;
import dev.stator.cli.local.Failure;
import dev.stator.cli.text.PrintableText;
import dev.stator.cli.text.ShellWords;
import dev.stator.client.StatorClient;
import dev.stator.ring.text.CountText;
import dev.stator.ring.text.Times;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code stator restore}. */
@Command(
        name = "restore",
        description = "Writes the keys of a backup to a running store, or verifies the backup.",
        footer = {
            "",
            "The store may have any N, R, W and partitions. A restore deletes no key, and",
            "brings deleted keys back. A value in the store that is newer than the one in the",
            "backup stays. A restore prints the command that continues it after an",
            "interruption. It asks for --name if the newest backup lacks many keys of an",
            "earlier one. Linked stores get the restored keys too. See docs/operate/RESTORE.md.",
            "",
            "Examples:",
            "  stator restore --from s3://backups/cart",
            "  stator restore --from s3://backups/cart --prefix user/17/ --replace",
            "  stator restore --from /mnt/backups --name before-upgrade --verify"
        })
public final class RestoreCommand extends Subcommand {
    private static final String REPEATS = "this command repeats or continues the restore: ";

    @Option(
            names = "--from",
            required = true,
            paramLabel = "PLACE",
            description = "s3://BUCKET/PATH or a directory, as 'stator backup --to' had it.")
    private String place = "";

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of the backup (default: the newest complete one).")
    private @Nullable String name;

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description = "Take the newest backup that ended before this time, as 2026-01-31T14:00Z.")
    private @Nullable String before;

    @Option(names = "--prefix", paramLabel = "P", description = "Only keys that begin with this.")
    private String prefix = "";

    @Option(names = "--replace", description = "Replace newer values, too.")
    private boolean replaces;

    @Option(
            names = "--verify",
            description = "Check all parts, also those of ancestors, and write no key. It needs no store.")
    private boolean verifies;

    @Option(
            names = "--skip-damaged",
            description = "Restore the other parts of a damaged backup. The exit code is still 1.")
    private boolean skipsDamaged;

    @Option(
            names = "--share",
            paramLabel = "I/N",
            description = "Be one of N processes with the same --name or --before; I counts from 0.")
    private @Nullable String share;

    @Option(
            names = "--ignore-links",
            description = "Restore although a link is not InStep. Deletes that it brings later stay in effect.")
    private boolean ignoresLinks;

    @Spec
    private CommandSpec own = CommandSpec.create();

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        Optional<String> named = BackupCommand.name(name);
        Optional<Instant> limit = before();
        Restore.Order order = order();
        JobMessages messages = new JobMessages(terminal());
        try (Destination destination = BackupCommand.destination(place)) {
            if (verifies) {
                BackupChoice choice = new BackupChoice(named, limit, Optional.empty());
                verify(Restore.of(destination, choice, order, InstantSource.system(), messages), messages);
                return 0;
            }
            int count = Clients.countFor(Runtime.getRuntime().availableProcessors());
            try (Clients clients = store.patientClients(count)) {
                Target target = Target.of(clients.first());
                Restore restore = Restore.of(
                        destination,
                        new BackupChoice(named, limit, Optional.of(target)),
                        order,
                        StoreClock.of(clients.first()),
                        messages);
                String command = commandFor(restore, destination);
                messages.say("restoring " + restore.description());
                messages.say(REPEATS + command);
                try (WarningOnSignal signal = new WarningOnSignal(terminal())) {
                    signal.set(REPEATS + command);
                    write(restore, clients, target, messages);
                } catch (IOException | Failure e) {
                    terminal().endProgress();
                    throw new Failure(e.getMessage() + "; " + REPEATS + command, e);
                }
            }
            return 0;
        } catch (IOException e) {
            throw messages.failure(e);
        }
    }

    private Optional<Instant> before() throws UsageException {
        if (before == null) {
            return Optional.empty();
        } else if (name != null) {
            throw new UsageException("give --name or --before, not both");
        }
        String text = before;
        return Optional.of(Times.parse(text)
                .orElseThrow(
                        () -> new UsageException("--before must be a time with its zone, as 2026-01-31T14:00Z, not "
                                + PrintableText.quoted(text))));
    }

    private Restore.Order order() throws UsageException {
        if (verifies && replaces) {
            throw new UsageException("--verify writes nothing, so it takes no --replace");
        } else if (verifies && ignoresLinks) {
            throw new UsageException("--verify writes nothing, so it takes no --ignore-links");
        } else if (share != null && name == null && before == null) {
            throw new UsageException("--share needs --name or --before, so that all processes read the same backup");
        } else if (replaces
                && prefix.isEmpty()
                && own.commandLine().getParseResult().hasMatchedOption("--prefix")) {
            throw new UsageException(
                    "--prefix is empty, so --replace would overwrite all keys; leave it out if you mean that");
        } else if (!prefix.isEmpty()) {
            Keys.of(prefix);
        }
        try {
            return new Restore.Order(
                    prefix, share == null ? Share.ALL : Share.parse(share), skipsDamaged || verifies, skipsDamaged);
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }

    private void verify(Restore restore, JobMessages messages) throws IOException, InterruptedException {
        messages.say("verifying " + restore.description());
        restore.verify();
        restore.requireWhole();
        messages.say(CountText.of(restore.keysWanted(), "key") + (prefix.isEmpty() ? "" : " with that prefix")
                + " read; all checksums and counts are right");
    }

    /** Names the backup, since a newer one may exist by the time that the user repeats the restore. */
    private String commandFor(Restore restore, Destination destination) {
        String folder = restore.folderName();
        List<String> first = BackupNames.isValid(folder)
                ? List.of("--from", destination.shown(""), "--name", folder)
                : List.of("--from", destination.shown(folder));
        return repeated(own.commandLine().getParseResult(), first, Set.of("--from", "--name", "--before"));
    }

    private void write(Restore restore, Clients clients, Target target, JobMessages messages)
            throws IOException, InterruptedException, ExecutionException, Failure {
        if (ignoresLinks) {
            target.linksNotInStep().forEach(link -> messages.warn(link + ", so its deletes may undo the restore"));
        } else {
            LinkCheck.awaitInStep(target, () -> afterASecond(clients.first()), messages);
        }
        clients.awaitRing();
        Import work = new Import(clients, replaces, target::keepsSiblings, line -> {});
        BatchReport report;
        try {
            restore.writeTo(work, target);
        } finally {
            report = work.end();
            ImportSummary.print(report, terminal());
        }
        ImportSummary.requireRestored(report, terminal());
        restore.requireWhole();
        restore.end(target);
        if (restore.keysWanted() == 0 && !prefix.isEmpty() && share == null) {
            messages.warn("no key of the backup begins with " + PrintableText.quoted(prefix)
                    + "; if such keys were deleted before it, choose an earlier one with --before or --name");
        }
        if (!target.keepsSiblings() && restore.keysWithSiblings() > 0) {
            messages.warn("the store has LastWriteWins, so it keeps only the newest sibling of "
                    + CountText.of(restore.keysWithSiblings(), "key"));
        }
    }

    private static Target afterASecond(StatorClient client) throws IOException, InterruptedException {
        Thread.sleep(1_000);
        return Target.of(client);
    }

    /**
     * Writes the running command as a line that a user can paste into a shell.
     *
     * @param first the words that follow the name of the command
     * @param omitted the names of options that are left out
     */
    private static String repeated(ParseResult parsed, List<String> first, Set<String> omitted) {
        List<String> words = new ArrayList<>(
                List.of(CurrentProcess.command(), parsed.commandSpec().name()));
        words.addAll(first);
        for (OptionSpec option : new LinkedHashSet<>(parsed.matchedOptions())) {
            String name = option.longestName();
            if (omitted.contains(name)) {
                continue;
            } else if (option.arity().max() == 0) {
                words.add(Boolean.FALSE.equals(option.getValue()) ? name + "=false" : name);
                continue;
            }
            for (String value : option.originalStringValues()) {
                String shown = name.equals("--endpoint") ? value.replaceFirst("[^/]*@", "") : value; // no password
                words.addAll(shown.startsWith("-") ? List.of(name + "=" + shown) : List.of(name, shown));
            }
        }
        return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
    }
}
