package dev.stator.cli.command.bulk;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.stator.cli.backup.Destinations;
import dev.stator.cli.backup.Share;
import dev.stator.cli.backup.catalog.Catalog;
import dev.stator.cli.backup.catalog.Deletion;
import dev.stator.cli.backup.catalog.Summary;
import dev.stator.cli.backup.copy.Backup;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.format.BackupNames;
import dev.stator.cli.backup.format.Header;
import dev.stator.cli.backup.s3.Encryption;
import dev.stator.cli.backup.store.Source;
import dev.stator.cli.command.StoreOption;
import dev.stator.cli.command.Subcommand;
import dev.stator.cli.command.Table;
import dev.stator.cli.command.Terminal;
import dev.stator.cli.command.UsageException;
import dev.stator.cli.text.PrintableText;
import dev.stator.client.StatorClient;
import dev.stator.ring.text.CountText;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stator backup}. */
@Command(
        name = "backup",
        description = "Backs up a running store to an S3 bucket or a directory, or lists or deletes backups.",
        footer = {
            "",
            "A backup has every key that was acknowledged before it began. If it is",
            "interrupted, the same command continues it. 'stator restore' reads it.",
            "",
            "A backup is incremental: it copies the keys that have changed since the last",
            "one, and needs the earlier ones back to a full one. --keep spares those. It also",
            "spares a backup if the later ones lack many of its keys, and warns.",
            "",
            "S3 takes the credentials of the AWS tools: AWS_ACCESS_KEY_ID and",
            "AWS_SECRET_ACCESS_KEY, AWS_PROFILE, or an IAM role. AWS_ENDPOINT_URL names",
            "another server than Amazon's. docs/operate/BACKUP.md has the details.",
            "",
            "Examples:",
            "  stator backup --to s3://backups/cart --keep 7",
            "  stator backup --to /mnt/backups --name before-upgrade",
            "  stator backup --to s3://backups/cart --list",
            "  stator backup --to /mnt/backups --delete before-upgrade"
        })
public final class BackupCommand extends Subcommand {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Option(
            names = "--to",
            required = true,
            paramLabel = "PLACE",
            description = "s3://BUCKET/PATH or a directory. Each backup is a folder in it.")
    private String place = "";

    @Option(names = "--list", description = "List the backups at that location. It needs no store.")
    private boolean lists;

    @Option(
            names = "--delete",
            paramLabel = "NAME",
            description = "Delete this backup, unless another one needs it. It needs no store, and may be repeated.")
    private List<String> deleted = new ArrayList<>();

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

    @Option(names = "--full", description = "Copy all keys, so that the backup needs no earlier one.")
    private boolean isFull;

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
        try (Destination destination =
                lists || !deleted.isEmpty() ? destination(place) : encryption.destinationToWrite(place)) {
            if (lists) {
                printList(backupsIn(destination, messages), destination.shown(""), json, terminal());
                return 0;
            } else if (!deleted.isEmpty()) {
                Set<String> names = new LinkedHashSet<>();
                for (String each : deleted) {
                    names.add(name(each).orElseThrow());
                }
                Deletion.run(destination, names, messages);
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
        if (!deleted.isEmpty() && (lists || isFull || name != null || keep != null || share != null || owner != null)) {
            throw new UsageException("--delete takes no --list, --name, --full, --keep, --share or --owner");
        } else if (lists && (name != null || keep != null || share != null || owner != null)) {
            throw new UsageException("--list writes no backup, so it takes no --name, --keep, --share or --owner");
        } else if (lists && isFull) {
            throw new UsageException("--list writes no backup, so it takes no --full");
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
                    resumes,
                    isFull);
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
            return Destinations.toRead(place);
        } catch (IllegalArgumentException e) {
            throw UsageException.because(e);
        }
    }

    private static List<Summary> backupsIn(Destination place, JobMessages messages) throws IOException {
        Catalog catalog = new Catalog(place, InstantSource.system(), messages);
        List<Summary> all = catalog.all();
        if (all.isEmpty() && catalog.top().isPresent()) {
            throw new IOException(
                    place.shown("") + " is the folder of one backup: give the place that holds it as --to");
        }
        return all;
    }

    /** Prints the backups of a place, as a table or as JSON Lines. */
    private static void printList(List<Summary> backups, String place, boolean asJson, Terminal terminal) {
        if (backups.isEmpty()) {
            terminal.warn("there is no backup in " + place);
        } else if (asJson) {
            backups.forEach(backup ->
                    terminal.out().println(PrintableText.json(json(backup).toString())));
        } else {
            Table table = new Table("NAME", "STORE", "CLUSTER-ID", "BEGAN", "KEYS", "SIZE", "KIND", "STATE");
            for (Summary backup : backups) {
                table.row(
                        PrintableText.all(backup.name()),
                        PrintableText.all(backup.header().map(Header::store).orElse("-")),
                        PrintableText.all(backup.header()
                                .map(header -> header.clusterId().split("-", 2)[0])
                                .orElse("-")),
                        backup.header()
                                .map(header -> CountText.time(backup.began()))
                                .orElse("-"),
                        backup.contents()
                                .map(all -> String.format(Locale.ROOT, "%,d", all.keys()))
                                .orElse("-"),
                        backup.contents()
                                .map(all -> CountText.bytesWithDecimal(all.bytes()))
                                .orElse("-"),
                        backup.header().map(Header::kind).orElse("-"),
                        state(backup) + remark(backup));
            }
            table.print(terminal.out());
        }
    }

    private static ObjectNode json(Summary backup) {
        ObjectNode line = JSON.createObjectNode().put("name", backup.name()).put("state", state(backup));
        backup.header()
                .ifPresent(header -> line.put("store", header.store())
                        .put("clusterId", header.clusterId())
                        .put("owner", header.owner())
                        .put("began", backup.began().toString())
                        .put("kind", header.kind()));
        backup.header().flatMap(Header::base).ifPresent(base -> line.put("base", base.name()));
        backup.contents()
                .ifPresent(all -> line.put("ended", backup.ended().toString())
                        .put("keys", all.keys())
                        .put("bytes", all.bytes())
                        .put("parts", all.parts())
                        .put("copiedKeys", all.copiedKeys()));
        backup.problem().or(backup::flaw).ifPresent(fault -> line.put("damage", fault));
        backup.warnings().forEach(reason -> line.withArray("warnings").add(reason));
        return line;
    }

    private static String remark(Summary backup) {
        return backup.problem()
                .map(fault -> ": " + PrintableText.all(fault))
                .or(() -> backup.flaw().map(fault -> ", but " + PrintableText.all(fault)))
                .or(() -> backup.warnings().stream().findFirst().map(reason -> ", but may lack writes: " + reason))
                .orElse("");
    }

    private static String state(Summary backup) {
        return backup.state().name().toLowerCase(Locale.ROOT);
    }

    /** The options for server-side encryption, with the names that the AWS command gives them. */
    static final class EncryptionOption {
        @Option(
                names = "--sse",
                arity = "0..1",
                fallbackValue = "AES256",
                paramLabel = "KIND",
                description = "Let S3 encrypt the backup, with AES256 or aws:kms (default: AWS_S3_SSE, or as the bucket"
                        + " does).")
        private @Nullable String algorithm;

        @Option(
                names = "--sse-kms-key-id",
                paramLabel = "KEY",
                description = "The ID, ARN or alias of the key for aws:kms (default: AWS_S3_SSE_KMS_KEY_ID).")
        private @Nullable String keyId;

        Destination destinationToWrite(String place) throws IOException, UsageException {
            if (algorithm != null && algorithm.isBlank()) {
                throw new UsageException("--sse is empty");
            } else if (keyId != null && keyId.isBlank()) {
                throw new UsageException("--sse-kms-key-id is empty");
            }
            try {
                return Destinations.toWrite(
                        place, new Encryption(Optional.ofNullable(algorithm), Optional.ofNullable(keyId)));
            } catch (IllegalArgumentException e) {
                throw UsageException.because(e);
            }
        }
    }
}
