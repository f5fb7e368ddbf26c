package dev.stator.cli.command.bulk;

import dev.stator.cli.backup.Destination;
import dev.stator.cli.backup.Destinations;
import dev.stator.cli.backup.Encryption;
import dev.stator.cli.command.UsageException;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for server-side encryption, with the names that the AWS command gives them. */
final class EncryptionOption {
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
