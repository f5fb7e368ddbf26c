package dev.stator.cli.backup;

import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.backup.destination.DirectoryDestination;
import dev.stator.cli.backup.s3.AwsSettings;
import dev.stator.cli.backup.s3.Encryption;
import dev.stator.cli.backup.s3.S3Address;
import dev.stator.cli.backup.s3.S3Destination;
import dev.stator.cli.files.LocalPaths;
import dev.stator.cli.text.PrintableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Opens the bucket or directory that a user has named. The methods throw an IllegalArgumentException if the text names
 * neither, and an IOException if a setting of AWS is wrong.
 */
public final class Destinations {
    private static final String ADVICE =
            "Backups are kept in a directory or in s3://BUCKET/PATH, whose server is AWS_ENDPOINT_URL.";

    private Destinations() {}

    public static Destination toWrite(String text, Encryption encryption) throws IOException {
        if (isUrl(text)) {
            return bucket(S3Address.parse(text.strip()), encryption);
        } else if (text.isBlank()) {
            throw new IllegalArgumentException("the name of the bucket or directory is empty");
        }
        Path directory = LocalPaths.parse(text, "directory", ADVICE);
        if (!encryption.equals(Encryption.UNSET)) {
            throw new IllegalArgumentException(
                    "--sse and --sse-kms-key-id need a bucket: a backup in a directory is not encrypted");
        }
        return new DirectoryDestination(directory);
    }

    /** A directory that exists is read whatever its name is, since released versions wrote backups to any name. */
    public static Destination toRead(String text) throws IOException {
        if (!text.isBlank() && !isUrl(text)) {
            for (String name : new String[] {text.strip(), text}) {
                if (Files.isDirectory(Path.of(name))) {
                    return new DirectoryDestination(Path.of(name));
                }
            }
        }
        return toWrite(text, Encryption.UNSET);
    }

    private static boolean isUrl(String text) {
        return text.strip().matches("(?is)s3a?:.*|[a-z][a-z0-9+.-]*://.*");
    }

    private static Destination bucket(S3Address address, Encryption encryption) throws IOException {
        try {
            AwsSettings settings = AwsSettings.ofProcess();
            settings.sdkProperties().forEach(System::setProperty);
            return new S3Destination(address, settings, encryption.resolve(settings));
        } catch (SdkException | IllegalArgumentException | IllegalStateException | NullPointerException e) {
            // The SDK's checks of settings throw all of these.
            throw new IOException("an AWS setting is wrong: " + PrintableText.all(String.valueOf(e.getMessage())), e);
        }
    }
}
