package dev.stator.cli.backup.s3;

import dev.stator.cli.backup.destination.ChannelInput;
import dev.stator.cli.backup.destination.Destination;
import dev.stator.cli.local.Failure;
import dev.stator.cli.text.PrintableText;
import io.netty.handler.codec.DateFormatter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectStorageClass;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Keeps backups in a bucket. Each file passes through a temporary one, so the SDK can repeat a transfer, and no
 * connection waits for the store. Files are far below the 5 GB of a single put: there are no multipart uploads, which
 * an interruption would leave in the bucket.
 */
public final class S3Destination implements Destination {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int PRECONDITION_FAILED = 412;
    private static final Set<ObjectStorageClass> ARCHIVES =
            Collections.unmodifiableSet(EnumSet.of(ObjectStorageClass.GLACIER, ObjectStorageClass.DEEP_ARCHIVE));
    private static final Duration RETRY_PAUSE_MIN = Duration.ofMillis(200);
    private static final Duration RETRY_PAUSE_MAX = Duration.ofSeconds(20);

    /** The timeout of a socket holds only for reads, so an upload to a server that has stopped would wait for ever. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(10);

    private final S3Address address;
    private final Encryption encryption;
    private final S3Failures failures;
    private final AwsHttpClient http;
    private final S3Client client;

    /** Whether the bucket accepts only puts that cannot replace an object. */
    private volatile boolean demandsCondition;

    /** How far the server's clock was ahead at the last list. */
    private volatile Duration clockAhead = Duration.ZERO;

    /** @throws IllegalArgumentException if a setting is wrong */
    public S3Destination(S3Address address, AwsSettings settings, Encryption encryption) {
        this.address = address;
        this.encryption = encryption;
        this.failures = new S3Failures(address.bucket(), settings);
        this.http = new AwsHttpClient(settings, CaBundle.alone(settings));
        this.client = client(settings, http);
    }

    @Override
    public List<String> folders() throws IOException {
        return call(
                "list",
                "",
                () -> pages(address.prefix())
                        .flatMap(page -> page.commonPrefixes().stream())
                        .map(CommonPrefix::prefix)
                        .map(key -> key.substring(address.prefix().length(), key.length() - 1))
                        .filter(name -> !name.isEmpty())
                        .toList());
    }

    @Override
    public Map<String, FileInfo> files(String folder) throws IOException {
        String prefix = address.prefix() + (folder.isEmpty() ? "" : folder + "/");
        return call("list", folder, () -> {
            Map<String, FileInfo> files = new HashMap<>();
            pages(prefix)
                    .flatMap(page -> page.contents().stream())
                    .forEach(object -> files.put(
                            object.key().substring(prefix.length()),
                            new FileInfo(
                                    object.size(), object.lastModified(), ARCHIVES.contains(object.storageClass()))));
            return files;
        });
    }

    /** An answer has at most 1,000 objects. The SDK asks for the next page while it is iterated. */
    private Stream<ListObjectsV2Response> pages(String prefix) {
        return client
                .listObjectsV2Paginator(
                        list -> list.bucket(address.bucket()).prefix(prefix).delimiter("/"))
                .stream()
                .map(this::requireList);
    }

    /** The SDK reads any other document, such as the page of a web server, as an empty list. */
    private ListObjectsV2Response requireList(ListObjectsV2Response page) {
        boolean isList = page.name() != null
                || page.isTruncated() != null
                || page.keyCount() != null
                || page.hasContents()
                || page.hasCommonPrefixes();
        if (!isList) {
            throw S3Failures.explained(failures.noS3Answer(), null);
        }
        page.sdkHttpResponse()
                .firstMatchingHeader("Date")
                .map(DateFormatter::parseHttpDate)
                .ifPresent(date -> clockAhead = Duration.between(Instant.now(), date.toInstant()));
        return page;
    }

    @Override
    public Instant now() {
        return Instant.now().plus(clockAhead);
    }

    /** A list shows the same storage class while a copy is readable, and some servers always hand archives out. */
    @Override
    public boolean isTemporaryCopy(String name) throws IOException {
        return call(
                "read",
                name,
                () -> client.getObject(
                        get -> get.bucket(address.bucket())
                                .key(address.prefix() + name)
                                .range("bytes=0-0"),
                        (answer, body) -> answer.restore() != null));
    }

    @Override
    public Optional<FileChannel> open(String name) throws IOException {
        FileChannel file = temporaryFile();
        boolean isFound = false;
        try {
            isFound = call("read", name, () -> download(name, file));
            return isFound ? Optional.of(file.position(0)) : Optional.empty();
        } finally {
            if (!isFound) {
                file.close();
            }
        }
    }

    private boolean download(String name, FileChannel file) {
        try {
            return client.getObject(
                    get -> get.bucket(address.bucket()).key(address.prefix() + name), (answer, body) -> {
                        copy(body, file.truncate(0));
                        return true;
                    });
        } catch (NoSuchKeyException e) {
            return false;
        }
    }

    /** A broken connection is marked as a reason to ask again, which a full disk is not. */
    private static void copy(InputStream body, FileChannel file) {
        byte[] buffer = new byte[BUFFER_BYTES];
        while (true) {
            int count;
            try {
                count = body.readNBytes(buffer, 0, buffer.length);
                if (count == 0) {
                    return;
                }
            } catch (IOException e) {
                throw RetryableException.create(String.valueOf(e.getMessage()), e);
            }
            try {
                append(file, buffer, 0, count);
            } catch (IOException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        }
    }

    @Override
    public Draft create(String name) throws IOException {
        return new Upload(name, temporaryFile());
    }

    /** Objects are deleted singly: servers disagree about the checksum that a request for many must have. */
    @Override
    public void delete(String name) throws IOException {
        call("delete", name, () -> {
            try {
                client.deleteObject(delete -> delete.bucket(address.bucket()).key(address.prefix() + name));
                return true;
            } catch (NoSuchKeyException e) { // Google Cloud Storage refuses the delete of a missing object.
                return false;
            }
        });
    }

    @Override
    public String shown(String name) {
        return address.url(name);
    }

    @Override
    public void close() {
        client.close();
        http.close();
    }

    private <T> T call(String action, String name, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (SdkException | UncheckedIOException | IllegalArgumentException e) {
            String reason = failures.reason(action, e);
            throw new IOException("cannot " + action + " " + shown(name) + ": " + PrintableText.all(reason), e);
        }
    }

    /** The file loses its name at once, so that none is left when the process is killed. */
    private static FileChannel temporaryFile() throws IOException {
        try {
            return FileChannel.open(
                    Files.createTempFile("stator-", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw temporaryFailure(e);
        }
    }

    private static void append(FileChannel file, byte[] bytes, int offset, int length) throws IOException {
        try {
            Channels.newOutputStream(file).write(bytes, offset, length);
        } catch (IOException e) {
            throw temporaryFailure(e);
        }
    }

    private static IOException temporaryFailure(IOException cause) {
        String what = "cannot write a temporary file in " + System.getProperty("java.io.tmpdir");
        return new IOException(Failure.of(what, cause).getMessage(), cause);
    }

    private final class Upload implements Draft {
        private final String name;
        private final FileChannel file;
        private final MessageDigest md5 = DigestUtils.getMd5Digest();
        private long bytes;

        Upload(String name, FileChannel file) {
            this.name = name;
            this.file = file;
        }

        @Override
        public void write(byte[] more, int offset, int length) throws IOException {
            append(file, more, offset, length);
            md5.update(more, offset, length);
            bytes += length;
        }

        @Override
        public void publish() throws IOException {
            byte[] digest = md5.digest();
            call("write", name, () -> {
                store(digest);
                return true;
            });
        }

        /**
         * A bucket's policy may make it write-once by demanding {@code If-None-Match}. Some servers refuse that header,
         * so it is sent only after a put without it was denied.
         */
        private void store(byte[] digest) {
            boolean isConditional = demandsCondition;
            try {
                put(digest, isConditional);
            } catch (S3Exception denial) {
                if (isConditional || denial.statusCode() != HttpStatusCode.FORBIDDEN) {
                    throw denial;
                }
                try {
                    put(digest, true);
                    demandsCondition = true;
                } catch (S3Exception e) {
                    throw e.statusCode() == PRECONDITION_FAILED ? e : denial;
                }
            }
        }

        /**
         * The SDK repeats a put whose answer was lost, and a write-once bucket refuses that. So a refusal counts as
         * success if the object is there. A success without an ETag may be that of a gateway, and is checked too.
         */
        private void put(byte[] digest, boolean isConditional) {
            PutObjectRequest.Builder request = PutObjectRequest.builder()
                    .bucket(address.bucket())
                    .key(address.prefix() + name)
                    .contentMD5(Base64.getEncoder().encodeToString(digest))
                    .ifNoneMatch(isConditional ? "*" : null)
                    .applyMutation(encryption::addTo);
            RequestBody body =
                    RequestBody.fromContentProvider(() -> new ChannelInput(file), bytes, "application/octet-stream");
            try {
                if (client.putObject(request.build(), body).eTag() == null && !isStored(digest)) {
                    throw S3Failures.explained(failures.noS3Answer(), null);
                }
            } catch (S3Exception e) {
                if (e.statusCode() >= 500 || !isStored(digest)) {
                    throw e;
                }
            }
        }

        /** Reads the object, since its ETag is no checksum if a KMS key encrypts it. */
        private boolean isStored(byte[] digest) {
            try {
                return client.getObject(
                        get -> get.bucket(address.bucket()).key(address.prefix() + name),
                        (answer, body) -> Arrays.equals(DigestUtils.md5(body), digest));
            } catch (SdkException e) {
                return false;
            }
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /**
     * Opens a client with the user's settings, and without those defaults of the SDK that fail with other servers than
     * Amazon's, or that end a long job too easily.
     *
     * @throws IllegalArgumentException if a setting is wrong
     */
    private static S3Client client(AwsSettings settings, SdkHttpClient http) {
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
                .backoffStrategy(BackoffStrategy.exponentialDelayHalfJitter(RETRY_PAUSE_MIN, RETRY_PAUSE_MAX))
                .circuitBreakerEnabled(false)
                .build();
    }
}
