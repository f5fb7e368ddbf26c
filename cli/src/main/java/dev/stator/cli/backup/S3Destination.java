package dev.stator.cli.backup;

import dev.stator.cli.data.Shown;
import dev.stator.cli.local.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.commons.codec.digest.DigestUtils;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.paginators.ListObjectsV2Iterable;

/**
 * Keeps backups in a bucket. Each file passes through a temporary one, so the SDK can repeat a transfer, and no
 * connection waits for the store. Files are far below the 5 GB of a single put: there are no multipart uploads, which
 * an interruption would leave in the bucket.
 */
final class S3Destination implements Destination {
    private static final int BUFFER_BYTES = 1 << 16;

    private final S3Address address;
    private final S3Client client;

    S3Destination(S3Address address) throws IOException {
        this.address = address;
        try {
            this.client = S3Clients.open();
        } catch (SdkException | IllegalArgumentException | IllegalStateException | NullPointerException e) {
            // The SDK's checks of settings throw all of these.
            throw new IOException(
                    "an AWS setting is wrong (AWS_ENDPOINT_URL is like https://host:9000, AWS_MAX_ATTEMPTS a number): "
                            + e.getMessage(),
                    e);
        }
    }

    @Override
    public List<String> folders() throws IOException {
        return call("list", "", () -> pages(address.prefix()).commonPrefixes().stream()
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
            for (S3Object object : pages(prefix).contents()) {
                files.put(object.key().substring(prefix.length()), new FileInfo(object.size(), object.lastModified()));
            }
            return files;
        });
    }

    /** An answer has at most 1,000 objects. The SDK asks for the next page while it is iterated. */
    private ListObjectsV2Iterable pages(String prefix) {
        return client.listObjectsV2Paginator(
                list -> list.bucket(address.bucket()).prefix(prefix).delimiter("/"));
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
        call(
                "delete",
                name,
                () -> client.deleteObject(
                        delete -> delete.bucket(address.bucket()).key(address.prefix() + name)));
    }

    @Override
    public String shown(String name) {
        return address.url(name);
    }

    @Override
    public void close() {
        client.close();
    }

    private <T> T call(String action, String name, Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (SdkException | UncheckedIOException | IllegalArgumentException e) {
            String reason = S3Failures.reason(e, address.bucket(), S3Clients.endpoint(client));
            throw new IOException("cannot " + action + " " + shown(name) + ": " + Shown.all(reason), e);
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
            String checksum = Base64.getEncoder().encodeToString(md5.digest());
            RequestBody body =
                    RequestBody.fromContentProvider(() -> new ChannelInput(file), bytes, "application/octet-stream");
            call(
                    "write",
                    name,
                    () -> client.putObject(
                            put -> put.bucket(address.bucket())
                                    .key(address.prefix() + name)
                                    .contentMD5(checksum),
                            body));
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
