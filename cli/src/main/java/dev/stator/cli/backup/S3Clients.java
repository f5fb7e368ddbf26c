package dev.stator.cli.backup;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Opens clients of the AWS SDK with the user's settings. It also replaces those defaults of the SDK that fail with
 * other servers than Amazon's, or that end a long job too easily.
 */
final class S3Clients {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(20);

    /** The timeout of a socket holds only for reads, so an upload to a server that has stopped would wait for ever. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(10);

    private S3Clients() {}

    /** @throws IllegalArgumentException if a setting is wrong */
    static S3Client open(AwsSettings settings, SdkHttpClient http) {
        Optional<URI> endpoint = settings.endpoint("s3");
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(http)
                .region(Region.of(settings.region()))
                .credentialsProvider(CredentialSource.of(settings))
                .forcePathStyle(settings.usesPathStyle())
                // Amazon's servers name the region of a bucket themselves.
                .crossRegionAccessEnabled(endpoint.isEmpty())
                // By default a checksum follows a body in chunks, which many servers refuse. Puts have a Content-MD5.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .overrideConfiguration(calls -> calls.defaultProfileFile(settings.profiles())
                        .defaultProfileName(settings.profileName())
                        .retryStrategy(retries(settings.attemptsMax()))
                        .apiCallAttemptTimeout(ATTEMPT_TIMEOUT));
        endpoint.ifPresent(builder::endpointOverride);
        return builder.build();
    }

    private static RetryStrategy retries(int attemptsMax) {
        return AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(attemptsMax)
                .backoffStrategy(BackoffStrategy.exponentialDelayHalfJitter(FIRST_PAUSE, PAUSE_MAX))
                .circuitBreakerEnabled(false)
                .build();
    }
}
