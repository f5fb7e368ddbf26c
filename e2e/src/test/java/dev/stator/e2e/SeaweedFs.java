package dev.stator.e2e;

import dev.stator.testkit.Eventually;
import dev.stator.testkit.TestPorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** An S3 server on loopback with one bucket, without telemetry. It needs {@code weed} and openssl on the PATH. */
public final class SeaweedFs implements AutoCloseable {
    /** The condition for {@code @EnabledIf} on tests that need an S3 server. */
    public static final String IS_INSTALLED = "dev.stator.e2e.SeaweedFs#isInstalled";

    public static final String MISSING = "no weed or no openssl on the PATH: backups to S3 are not tested";

    static final String BUCKET = "backups";
    static final String KEY_ID = "tester";
    static final String SECRET = "tester-secret";

    private static final String IDENTITIES = """
            {"identities": [
              {"name": "tester", "credentials": [{"accessKey": "tester", "secretKey": "tester-secret"}],
               "actions": ["Admin", "Read", "List", "Write"]},
              {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "tester-secret"}],
               "actions": ["Read", "List"]}]}
            """;

    private static final List<String> PORTS = List.of(
            "master.port",
            "master.port.grpc",
            "volume.port",
            "volume.port.grpc",
            "filer.port",
            "filer.port.grpc",
            "s3.port",
            "s3.port.grpc",
            "s3.port.https");

    private final Path directory;
    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final Process process;
    private final S3Client client;

    SeaweedFs(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        Files.writeString(directory.resolve("identities.json"), IDENTITIES);
        new Shell(directory)
                .bash(
                        "openssl req -x509 -newkey rsa:2048 -nodes -days 1 -keyout tls.key -out tls.crt -subj /CN=s3"
                                + " -addext subjectAltName=IP:127.0.0.1",
                        60)
                .orFail();
        Iterator<Integer> free = TestPorts.free(PORTS.size()).iterator();
        PORTS.forEach(name -> ports.put(name, free.next()));
        List<String> command = new ArrayList<>(List.of(("weed server -dir=. -ip=127.0.0.1 -master.telemetry=false -s3"
                        + " -s3.config=identities.json -s3.cert.file=tls.crt -s3.key.file=tls.key -s3.port.iceberg=0"
                        + " -master.volumeSizeLimitMB=512 -volume.max=32 -volume.minFreeSpace=0"
                        + " -filer.localSocket=filer.sock -s3.localSocket=s3.sock")
                .split(" ", -1)));
        ports.forEach((name, port) -> command.add("-" + name + "=" + port));
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output.log").toFile())
                .start();
        client = S3Client.builder()
                .endpointOverride(URI.create(url()))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY_ID, SECRET)))
                .build();
    }

    public static boolean isInstalled() {
        return onPath("weed").isPresent() && onPath("openssl").isPresent();
    }

    public static Path program() {
        return onPath("weed").orElseThrow(() -> new AssertionError(MISSING));
    }

    private static Optional<Path> onPath(String name) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    void awaitBucket() {
        Eventually.await("the start of SeaweedFS, which logs to " + directory)
                .ignoreExceptions()
                .until(() -> client.createBucket(bucket -> bucket.bucket(BUCKET)) != null);
    }

    /** Gives the commands of a shell this server and static credentials, and keeps them from all other sources. */
    void useIn(Shell shell) {
        shell.set("AWS_ENDPOINT_URL", url());
        shell.set("AWS_ACCESS_KEY_ID", KEY_ID);
        shell.set("AWS_SECRET_ACCESS_KEY", SECRET);
        shell.set("AWS_EC2_METADATA_DISABLED", "true");
        for (String proxy : List.of("http_proxy", "https_proxy", "all_proxy", "no_proxy")) {
            shell.set(proxy, "");
            shell.set(proxy.toUpperCase(Locale.ROOT), "");
        }
        shell.set("AWS_CA_BUNDLE", "");
        shell.set("AWS_CONFIG_FILE", directory.resolve("no-config").toString());
        shell.set(
                "AWS_SHARED_CREDENTIALS_FILE",
                directory.resolve("no-credentials").toString());
    }

    int port() {
        return Objects.requireNonNull(ports.get("s3.port"));
    }

    /** The host name shows whether a client puts the bucket into the path, which it does for an address anyway. */
    String url() {
        return "http://localhost:" + port();
    }

    int tlsPort() {
        return Objects.requireNonNull(ports.get("s3.port.https"));
    }

    String tlsUrl() {
        return "https://127.0.0.1:" + tlsPort();
    }

    Path certificate() {
        return directory.resolve("tls.crt");
    }

    S3Client client() {
        return client;
    }

    /** Returns the keys of the objects with this prefix. */
    List<String> objects(String prefix) {
        return client.listObjectsV2Paginator(list -> list.bucket(BUCKET).prefix(prefix)).contents().stream()
                .map(object -> object.key())
                .toList();
    }

    @Override
    public void close() {
        client.close();
        process.destroyForcibly().onExit().join();
    }
}
