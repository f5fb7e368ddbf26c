package dev.stator.cli.command.bulk;

import dev.stator.cli.backup.Backup;
import dev.stator.cli.backup.BackupNames;
import dev.stator.cli.backup.Catalog;
import dev.stator.cli.backup.Destination;
import dev.stator.cli.backup.Share;
import dev.stator.cli.backup.Source;
import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.UsageException;
import dev.stator.client.StatorClient;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stator backup}. */
@Command(
        name = "backup",
        description = "Backs up a running store to an S3 bucket or a directory, or lists its backups.",
        footer = {
            "",
            "A backup has every key that was acknowledged before it began. If it is",
            "interrupted, the same command continues it. 'stator restore' reads it.",
            "",
            "--keep spares a backup that has far more keys than the later ones, and warns.",
            "",
            "S3 takes the credentials of the AWS tools: AWS_ACCESS_KEY_ID and",
            "AWS_SECRET_ACCESS_KEY, AWS_PROFILE, or workload identity. AWS_ENDPOINT_URL names",
            "another server than Amazon's. docs/BACKUP.md has the details.",
            "",
            "Examples:",
            "  stator backup --to s3://backups/cart --keep 7",
            "  stator backup --to /mnt/backups --name before-upgrade",
            "  stator backup --to s3://backups/cart --list"
        })
public final class BackupCommand extends Subcommand {
    @Option(
            names = "--to",
            required = true,
            paramLabel = "PLACE",
            description = "s3://BUCKET/PATH or a directory. Each backup is a folder in it.")
    private String place = "";

    @Option(names = "--list", description = "List the backups at that location. It needs no store.")
    private boolean lists;

    @Option(names = "--json", description = "With --list, print JSON Lines.")
    private boolean json;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "The name of the backup (default: the store's name and the time).")
    private @Nullable String name;

    @Option(
            names = "--resume",
            description = "Continue the backup with that --name, even if it is older than 12 hours.")
    private boolean resumes;

    @Option(
            names = "--keep",
            paramLabel = "N",
            description =
                    "Afterwards, delete this store's backups except the newest N complete ones (default: delete none).")
    private @Nullable Integer keep;

    @Option(
            names = "--share",
            paramLabel = "I/N",
            description =
                    "Be one of N processes with the same --name; I counts from 0. The last one completes the backup.")
    private @Nullable String share;

    @Option(
            names = "--owner",
            paramLabel = "TEXT",
            description = "Continue and delete only backups with this owner. It distinguishes clones of a store.")
    private @Nullable String owner;

    @Mixin
    private EncryptionOption encryption = new EncryptionOption();

    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() throws Exception {
        Backup.Order order = order();
        JobMessages messages = new JobMessages(terminal());
        try (Destination destination = lists ? destination(place) : encryption.destinationToWrite(place)) {
            if (lists) {
                BackupList.print(new Catalog(destination, messages).all(), destination.shown(""), json, terminal());
                return 0;
            }
            try (StatorClient client = store.patientClient()) {
                new Backup(Source.of(client), destination, order, Backup.Limits.USUAL, messages).run();
            }
            messages.saveWarnings();
            return 0;
        } catch (IOException e) {
            throw messages.failure(e);
        }
    }

    private Backup.Order order() throws UsageException {
        if (lists && (name != null || keep != null || share != null || owner != null)) {
            throw new UsageException("--list writes no backup, so it takes no --name, --keep, --share or --owner");
        } else if (json && !lists) {
            throw new UsageException("--json needs --list");
        } else if (keep != null && keep < 1) {
            throw new UsageException("--keep must be at least 1, not " + keep);
        } else if (owner != null && owner.isBlank()) {
            throw new UsageException("--owner is empty");
        } else if (resumes && name == null) {
            throw new UsageException("--resume needs the --name of the backup");
        } else if (share != null && name == null) {
            throw new UsageException("--share needs --name, so that all processes write the same backup");
        }
        try {
            return new Backup.Order(
                    name(name),
                    Optional.ofNullable(owner),
                    keep == null ? OptionalInt.empty() : OptionalInt.of(keep),
                    Optional.ofNullable(share).map(Share::parse),
                    resumes);
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }

    /** A shell adds a slash when it completes the name of a folder. */
    static Optional<String> name(@Nullable String text) throws UsageException {
        try {
            return Optional.ofNullable(text)
                    .map(given -> BackupNames.requireValid(given.strip().replaceFirst("/+$", "")));
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }

    static Destination destination(String place) throws IOException, UsageException {
        try {
            return Destination.of(place);
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }
}
