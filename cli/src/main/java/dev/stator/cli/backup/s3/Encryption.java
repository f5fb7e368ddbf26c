package dev.stator.cli.backup.s3;

import dev.stator.cli.backup.s3.AwsSettings.Setting;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/**
 * The server-side encryption that a user asks for, with the values of the AWS command's {@code --sse} and
 * {@code --sse-kms-key-id}.
 */
public record Encryption(Optional<String> algorithm, Optional<String> keyId) {
    /** Leaves the choice to the variables, and then to the bucket. */
    public static final Encryption UNSET = new Encryption(Optional.empty(), Optional.empty());

    private static final String S3_KEYS = "AES256";
    private static final String KMS = "aws:kms";

    /**
     * Completes the options with the variables.
     *
     * @throws IllegalArgumentException if a value is wrong
     */
    public Encryption resolve(AwsSettings settings) {
        Optional<Setting> option = AwsSettings.setting("--sse", algorithm);
        Optional<Setting> keyOption = AwsSettings.setting("--sse-kms-key-id", keyId);
        Optional<Setting> asked = option.or(() -> settings.variable("AWS_S3_SSE"));
        Optional<String> name = asked.map(Encryption::spelled);
        Optional<Setting> key = keyOption.or(() -> settings.variable("AWS_S3_SSE_KMS_KEY_ID"));
        if (key.isEmpty() || name.filter(S3_KEYS::equals).isEmpty()) {
            return new Encryption(name.or(() -> key.map(_ -> KMS)), key.map(Setting::value));
        } else if (option.isPresent() && keyOption.isEmpty()) {
            return new Encryption(name, Optional.empty());
        }
        throw asked.orElseThrow().mustBe(KMS + " with " + key.get().name());
    }

    void addTo(PutObjectRequest.Builder put) {
        algorithm.ifPresent(put::serverSideEncryption);
        keyId.ifPresent(put::ssekmsKeyId);
    }

    private static String spelled(Setting asked) {
        return Stream.of(S3_KEYS, KMS, "aws:kms:dsse")
                .filter(asked.value()::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> asked.mustBe("AES256, aws:kms or aws:kms:dsse"));
    }
}
