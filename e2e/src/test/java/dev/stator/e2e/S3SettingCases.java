package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Backs a small store up to a real S3 server with right and wrong settings. */
abstract class S3SettingCases extends S3Commands {
    private static final String WEB_IDENTITY = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey><SessionToken></SessionToken>
            <Expiration>2099-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """.formatted(SeaweedFs.KEY_ID, SeaweedFs.SECRET);

    S3SettingCases(Shell shell, SeaweedFs s3) {
        super(shell, s3);
    }

    @Test
    void keepFindsOlderBackupsBehindTheFirstPageOfAList() {
        IntStream.range(0, 1_010).parallel().forEach(i -> put("many/a" + i + "/", ""));
        stator("backup --to s3://backups/many --name older").orFail();
        IntStream.range(0, 1_010).parallel().forEach(i -> put("many/older/a" + i, ""));

        assertThat(stator("backup --to s3://backups/many --name newer --keep 1 --full")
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
}
