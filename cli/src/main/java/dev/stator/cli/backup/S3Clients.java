package dev.stator.cli.backup;

import dev.stator.cli.local.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/**
 * Opens clients of the AWS SDK. Credentials and the endpoint come from where the SDK looks for them. The settings here
 * replace those of its defaults that fail with other servers than Amazon's, or that end a long job too easily.
 */
final class S3Clients {
    private static final int ATTEMPTS_MAX = 8;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(20);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** The timeout of a socket holds only for reads, so an upload to a server that has stopped would wait for ever. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(10);

    private S3Clients() {}

    /** Returns the server that is set in place of Amazon's, by AWS_ENDPOINT_URL or a profile. */
    static Optional<URI> endpoint(S3Client client) {
        return client.serviceClientConfiguration().endpointOverride();
    }

    /** @throws IOException if AWS_CA_BUNDLE cannot be read */
    static S3Client open() throws IOException {
        Apache5HttpClient.Builder http = Apache5HttpClient.builder().connectionTimeout(CONNECT_TIMEOUT);
        Optional<String> bundle = variable("AWS_CA_BUNDLE");
        if (bundle.isPresent()) {
            TrustManager[] trusted = trusting(Path.of(bundle.get()));
            http.tlsTrustManagersProvider(() -> trusted);
        }
        boolean isAmazon;
        try (S3Client plain = builder(http).build()) {
            isAmazon = endpoint(plain).isEmpty();
        }
        // Other servers seldom have a host name for each bucket. Amazon's names the region of a bucket itself.
        return builder(http)
                .forcePathStyle(!isAmazon)
                .crossRegionAccessEnabled(isAmazon)
                .build();
    }

    private static S3ClientBuilder builder(Apache5HttpClient.Builder http) {
        return S3Client.builder()
                .httpClientBuilder(http)
                .region(region())
                // By default a checksum follows a body in chunks, which many servers refuse. Puts have a Content-MD5.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
                .overrideConfiguration(calls -> calls.retryStrategy(retries()).apiCallAttemptTimeout(ATTEMPT_TIMEOUT));
    }

    /** The SDK's own search ignores AWS_DEFAULT_REGION, and fails outside EC2 where no region is set. */
    private static Region region() {
        try {
            return new AwsRegionProviderChain(
                            new SystemSettingsRegionProvider(),
                            () -> variable("AWS_DEFAULT_REGION").map(Region::of).orElse(null),
                            new AwsProfileRegionProvider())
                    .getRegion();
        } catch (SdkClientException e) {
            return Region.US_EAST_1;
        }
    }

    private static RetryStrategy retries() {
        return AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(SdkSystemSetting.AWS_MAX_ATTEMPTS.getIntegerValue().orElse(ATTEMPTS_MAX))
                .backoffStrategy(BackoffStrategy.exponentialDelayHalfJitter(FIRST_PAUSE, PAUSE_MAX))
                .circuitBreakerEnabled(false)
                .build();
    }

    /** The SDK for Java does not read AWS_CA_BUNDLE, as the other tools of AWS do. */
    private static TrustManager[] trusting(Path bundle) throws IOException {
        try (InputStream pem = Files.newInputStream(bundle)) {
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                authorities.setCertificateEntry("ca-" + authorities.size(), each);
            }
            if (authorities.size() == 0) {
                throw new CertificateException("it is empty");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(authorities);
            return trust.getTrustManagers();
        } catch (GeneralSecurityException e) {
            throw new IOException("AWS_CA_BUNDLE " + bundle + " has no certificate in PEM: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException(
                    Failure.of("cannot read AWS_CA_BUNDLE " + bundle, e).getMessage(), e);
        }
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).map(String::strip).filter(value -> !value.isEmpty());
    }
}
