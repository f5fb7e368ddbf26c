package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.stator.client.ClientConfig;
import dev.stator.client.StatorClient;
import dev.stator.client.WriteResult;
import dev.stator.ring.Key;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Backs a real store up to a real S3 server, and restores it, while nodes, commands and connections fail. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class S3BackupIT {
    private static final int KEYS = 2_000;
    private static final int VALUE_BYTES = 8_000;

    private static final String WEB_IDENTITY = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey><SessionToken></SessionToken>
            <Expiration>2099-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """.formatted(SeaweedFs.KEY_ID, SeaweedFs.SECRET);

    private Shell shell;
    private SeaweedFs s3;
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        shell = Shell.in(directory);
        s3 = new SeaweedFs(directory.resolve("s3"));
        s3.useIn(shell);
        Files.writeString(directory.resolve("small.yaml"), DirectoryBackupIT.SMALL);

        cluster = Cluster.in(shell, ".stator/cart");
        shell.stator("up", "--detach").orFail();
        Random random = new Random(1);
        Map<Key, byte[]> values = new HashMap<>();
        for (int i = 0; i < KEYS; i++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            values.put(Key.of("key/" + i), value);
        }
        s3.awaitBucket();
        try (StatorClient client = cluster.clientWithTimeout(ClientConfig.TIMEOUT_MAX)) {
            assertThat(client.blocking().putAll(values).values())
                    .filteredOn(result -> !(result instanceof WriteResult.Written))
                    .isEmpty();
        }
    }

    @AfterAll
    void stop() {
        s3.close();
        cluster.close();
    }

    @Test
    void backupUnderWritesSurvivesItsOwnDeathAndThatOfANode() throws Exception {
        Map<String, String> before = Exported.keys(shell, "");
        AtomicBoolean isWriting = new AtomicBoolean(true);
        try (StatorClient client = cluster.client()) {
            CompletableFuture<Void> writes = CompletableFuture.runAsync(() -> {
                for (int i = 0; isWriting.get(); i++) {
                    var unused = client.put(Key.of("meanwhile/" + i % 100), new byte[10])
                            .join();
                }
            });
            try {
                killNodeAndThenBackup();
                assertThat(stator("backup --to s3://backups/drill --list")
                                .orFail()
                                .out())
                        .contains("incomplete");
                assertThat(stator("backup --to s3://backups/drill").orFail().out())
                        .contains("continuing", "an earlier run has copied", "is complete");
            } finally {
                isWriting.set(false);
                writes.join();
                cluster.stator("start", cluster.node(1).name()).orFail();
            }
        }

        try (Cluster small = Cluster.in(shell, "small")) {
            small.stator("up", "--detach", "-f", "small.yaml").orFail();
            small.stator("restore", "--from", "s3://backups/drill").orFail();

            assertThat(before).hasSizeGreaterThanOrEqualTo(KEYS);
            assertThat(Exported.keys(shell, "--data small").entrySet().containsAll(before.entrySet()))
                    .as("all keys from before the backup are restored")
                    .isTrue();
        }
    }

    /** The backup copies a quarter of the keys, and a second one after a node has died. */
    private void killNodeAndThenBackup() throws IOException {
        try (BreakingRelay relay = new BreakingRelay(s3.port(), 0)) {
            relay.allow(KEYS * VALUE_BYTES / 4);
            run("AWS_ENDPOINT_URL=" + relay.url(), "backup --to s3://backups/drill > drill.log 2>&1 & echo $! > pid")
                    .orFail();
            try {
                Eventually.within(90, "the first quarter").until(relay::isHolding);
                cluster.stator("stop", cluster.node(1).name(), "--kill").orFail();
                relay.allow(KEYS * VALUE_BYTES / 4);
                Eventually.within(90, "the second quarter").until(relay::isHolding);
            } finally {
                shell.bash("kill -KILL $(cat pid)", 10);
            }
        }
    }

    @Test
    void brokenTransfersAreRepeatedAndAPartThatIsCutShortIsNamed() throws IOException {
        try (BreakingRelay up = new BreakingRelay(s3.port(), 4);
                BreakingRelay down = new BreakingRelay(s3.port(), 4)) {
            run("AWS_ENDPOINT_URL=" + up.url(), "backup --to s3://backups/broken")
                    .orFail();
            run("AWS_ENDPOINT_URL=" + down.url(), "restore --verify --from s3://backups/broken")
                    .orFail();

            assertThat(List.of(up.breaksLeft(), down.breaksLeft())).containsOnly(0);
        }
        String part = s3.objects("broken/").stream()
                .filter(key -> key.endsWith(".zst"))
                .findFirst()
                .orElseThrow();
        put(part, "short");

        assertFails(stator("restore --from s3://backups/broken"), part.replaceAll(".*/", "") + " is truncated");
    }

    @Test
    void keepFindsOlderBackupsBehindTheFirstPageOfAList() {
        IntStream.range(0, 1_010).parallel().forEach(i -> put("many/a" + i + "/", ""));
        stator("backup --to s3://backups/many --name older").orFail();
        IntStream.range(0, 1_010).parallel().forEach(i -> put("many/older/a" + i, ""));

        assertThat(stator("backup --to s3://backups/many --name newer --keep 1")
                        .orFail()
                        .out())
                .contains("deleted the older backup older");

        assertThat(s3.objects("many/older/")).hasSize(1_010).allMatch(key -> key.startsWith("many/older/a"));
    }

    @Test
    void eachWrongSettingIsNamed() {
        String backup = "backup --to s3://backups/wrong";

        assertFails(run("AWS_SECRET_ACCESS_KEY=wrong", backup), "refuses the credentials (SignatureDoesNotMatch");
        assertFails(run("AWS_ACCESS_KEY_ID=nobody", backup), "refuses the credentials (InvalidAccessKeyId");
        assertFails(run("AWS_ACCESS_KEY_ID=reader", backup), "cannot write", "denies access");
        assertFails(run("env -u AWS_ACCESS_KEY_ID", backup), "there are no credentials");
        assertFails(stator("backup --to s3://no-such-bucket/a"), "the bucket 'no-such-bucket' does not exist");
        assertFails(run("AWS_ENDPOINT_URL=127.0.0.1:" + s3.port(), backup), "AWS_ENDPOINT_URL is like");
        assertFails(run("AWS_MAX_ATTEMPTS=1 AWS_ENDPOINT_URL=" + s3.tlsUrl(), backup), "AWS_CA_BUNDLE names the CA");
        assertThat(s3.objects("wrong/")).isEmpty();
    }

    @Test
    void webIdentityAPrivateCaAndTheProxyOfEachSchemeAreUsed() throws IOException {
        List<String> asked = new CopyOnWriteArrayList<>();
        HttpServer tokens = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        tokens.createContext("/", exchange -> {
            asked.add(exchange.getRequestURI() + " "
                    + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(WEB_IDENTITY.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        tokens.start();
        Path token = Files.writeString(shell.directory().resolve("token"), "token-of-the-pod");
        String sts = "http://127.0.0.1:" + tokens.getAddress().getPort();
        try (TunnelProxy proxy = new TunnelProxy(s3.tlsPort())) {
            String variables = String.join(
                    " ",
                    "env -u AWS_ACCESS_KEY_ID -u AWS_SECRET_ACCESS_KEY AWS_REGION=us-east-1",
                    "AWS_ROLE_ARN=arn:aws:iam::123456789012:role/backup AWS_WEB_IDENTITY_TOKEN_FILE=" + token,
                    "AWS_ENDPOINT_URL_STS=$'" + sts + "\\n' HTTP_PROXY=" + sts,
                    "AWS_ENDPOINT_URL=$'" + s3.tlsUrl() + "\\n' HTTPS_PROXY=me:pw@" + proxy.address(),
                    "AWS_CA_BUNDLE=" + s3.certificate());

            assertThat(run(variables, "backup --to s3://backups/identity")
                            .orFail()
                            .out())
                    .contains("is complete");
            assertThat(proxy.tunnels()).isPositive();
            assertFails(
                    run(
                            "AWS_ENDPOINT_URL=" + s3.tlsUrl() + " https_proxy=" + proxy.address(),
                            "backup --list --to s3://backups/identity"),
                    "the proxy http://" + proxy.address() + " (https_proxy) answers 403 Forbidden");
        } finally {
            tokens.stop(0);
        }
        // Only a request to a proxy has the whole URL.
        assertThat(asked).singleElement().asString().startsWith(sts).contains("WebIdentityToken=token-of-the-pod");
    }

    @Test
    void sourceOfCredentialsThatFailsIsNamedWithItsCause() throws IOException {
        HttpServer agent = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        agent.createContext("/", exchange -> {
            exchange.sendResponseHeaders(400, 0);
            exchange.getResponseBody().write("{\"message\": \"no association\"}".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        agent.start();
        String url = "http://127.0.0.1:" + agent.getAddress().getPort();
        Files.writeString(
                shell.directory().resolve("profiles"),
                "[profile console]\nlogin_session = arn:aws:iam::123456789012:user/tester\n");
        String list = "backup --list --to s3://backups/wrong";
        try (TunnelProxy proxy = new TunnelProxy(s3.tlsPort())) {
            String variables = "AWS_ACCESS_KEY_ID= AWS_CONFIG_FILE=profiles AWS_LOGIN_CACHE_DIRECTORY=. http_proxy="
                    + proxy.address() + " AWS_CONTAINER_CREDENTIALS_FULL_URI=" + url;

            assertFails(run(variables, list), "EKS Pod Identity", "no association");
            assertFails(run(variables + " AWS_PROFILE=console", list), "oken", "aws login --profile console");
        } finally {
            agent.stop(0);
        }
    }

    @Test
    void bucketEncryptsWhatItIsAskedTo() {
        stator("backup --to s3://backups/encrypted --sse AES256").orFail();

        assertThat(s3.objects("encrypted/"))
                .isNotEmpty()
                .extracting(key -> s3.client()
                        .headObject(head -> head.bucket(SeaweedFs.BUCKET).key(key))
                        .serverSideEncryptionAsString())
                .containsOnly("AES256");
    }

    private void put(String key, String text) {
        s3.client().putObject(object -> object.bucket(SeaweedFs.BUCKET).key(key), RequestBody.fromString(text));
    }

    private Shell.Result stator(String words) {
        return run("", words);
    }

    private Shell.Result run(String variables, String words) {
        return shell.bash(variables + " ./stator " + words, 180);
    }

    private static void assertFails(Shell.Result result, String... causes) {
        assertThat(result.err().lines())
                .singleElement()
                .asString()
                .startsWith("stator: ")
                .contains(causes);
        assertThat(result.exit()).isEqualTo(1);
    }
}
