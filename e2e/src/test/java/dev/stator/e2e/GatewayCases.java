package dev.stator.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.stator.cli.InProcessCommand;
import dev.stator.client.Address;
import dev.stator.client.ClientConfig;
import dev.stator.client.Patience;
import dev.stator.client.ReadResult;
import dev.stator.client.StatorClient;
import dev.stator.client.TouchResult;
import dev.stator.client.WriteOptions;
import dev.stator.client.WriteResult;
import dev.stator.e2e.large.Proc;
import dev.stator.ring.Key;
import dev.stator.testkit.Eventually;
import dev.stator.testkit.ManualPage;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Runs docs/examples/nginx.conf in front of a cluster, with the Java client and the command. Each test has an nginx of
 * its own, and ends with a search for the tokens in all logs and all output.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class GatewayCases {
    private static final String NEW_TOKEN = "5eb1c0de".repeat(8);
    private static final String TRUST = " --ca gateway/gateway.crt ";
    private static final String AS_WRITER = TRUST + "--token-file gateway/write.token ";
    private static final String AS_READER = TRUST + "--token-file gateway/read.token ";
    private static final String NODES = "(server 127\\S+; )+";
    private static final Pattern WORD = Pattern.compile("'.*?'|\\S+");
    private static final byte[] MILK = "milk".getBytes(UTF_8);
    private static final int KEYS_OF_A_PART = 3_000;

    private final StringBuilder output = new StringBuilder();
    private final Shell shell;
    private final Cluster cluster;
    private final StatorClient direct;
    private Nginx nginx;
    private String writeToken = "";
    private String readToken = "";

    GatewayCases(Shell shell, Cluster cluster) {
        this.shell = shell;
        this.cluster = cluster;
        direct = cluster.patientClient();
    }

    @BeforeAll
    void makeTheFilesOfTheGateway() throws IOException {
        assumeThat(Nginx.PROGRAM).as("nginx is installed").isExecutable();
        assumeThat(shell.bash("type openssl curl", 60).exit())
                .as("OpenSSL and curl are installed")
                .isZero();
        nginx = new Nginx(shell);
    }

    @BeforeEach
    void startTheGateway() throws IOException {
        nginx.start();
        writeToken = nginx.read("write.token");
        readToken = nginx.read("read.token");
    }

    @AfterEach
    void stopTheGatewayAndSearchForTokens() throws IOException {
        nginx.stop();
        for (Cluster.Node node : cluster.nodes()) {
            output.append(cluster.logOf(node));
        }
        String all = output + nginx.logs();
        output.setLength(0);
        assertThat(all).doesNotContain(writeToken, readToken, NEW_TOKEN);
    }

    @AfterAll
    void closeTheClient() {
        direct.close();
    }

    @Test
    void commandsAndProgramOfThePageWork() throws IOException {
        ManualPage page = ManualPage.of("operate/GATEWAY.md");
        Files.writeString(shell.directory().resolve("Lunch.java"), """
                import static java.nio.charset.StandardCharsets.UTF_8;

                import dev.stator.client.*;
                import dev.stator.ring.Key;
                import java.nio.file.*;
                import java.util.concurrent.atomic.AtomicReference;

                class Lunch {
                    public static void main(String[] arguments) throws Exception {
                %s
                    }
                }
                """.formatted(nginx.withPort(page.block("java"))));

        Shell.Result commands = bash(nginx.withPort(page.consoleCommands()));
        Shell.Result program = bash("java -XX:TieredStopAtLevel=1 -cp 'cli/target/lib/*' Lunch.java");

        assertThat(commands.orFail().out()).isEqualToIgnoringNewLines(page.consoleOutput());
        assertThat(program.orFail().out()).startsWith("Written");
    }

    @Test
    void clientReportsAnUnknownTokenAndUsesTheNextOne() throws IOException {
        Key key = Key.of("rotation");
        AtomicReference<String> token = new AtomicReference<>(writeToken);
        try (StatorClient client = StatorClient.open(anonymous().withBearerToken(token::get))) {
            assertThat(client.put(key, MILK).join()).isInstanceOf(WriteResult.Written.class);

            nginx.change("tokens.conf", writeToken, NEW_TOKEN);

            assertRefused(client.put(key, MILK).join(), 401, "401 Unauthorized");
            assertUnauthorized(client.get(key).join());

            token.set(NEW_TOKEN);

            assertThat(client.put(key, MILK).join()).isInstanceOf(WriteResult.Written.class);
        }
    }

    @Test
    void writeTokenRenewsKeysSinglyAndInBatches() throws IOException {
        Key key = Key.of("renewed");
        Instant end = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(1));
        direct.put(key, MILK, WriteOptions.PLAIN.withTtl(Duration.ofHours(1))).join();

        Shell.Result command = stator("touch", AS_WRITER + "renewed never-written --expires " + end);

        assertThat(command.exit()).as(command.err()).isEqualTo(4);
        assertThat(command.errWithoutRetries()).containsExactly("stator: 'never-written' has no value");
        try (StatorClient client = open(writeToken)) {
            assertThat(client.touch(key, Duration.ofHours(2)).join())
                    .isInstanceOfSatisfying(
                            TouchResult.Renewed.class,
                            renewed -> assertThat(renewed.expires()).contains(end));
            assertThat(client.touch(Key.of("never-written"), end).join()).isEqualTo(new TouchResult.NotFound());
        }
    }

    @Test
    void readTokenGetsManyKeysAndWritesNone() throws IOException {
        Key a = Key.of("read-a");
        Key b = Key.of("read-b");
        direct.putAll(Map.of(a, MILK, b, MILK)).join();

        try (StatorClient client = open(readToken)) {
            assertRefused(client.put(a, new byte[1]).join(), 403, "403 Forbidden");
            assertRefused(client.delete(a, WriteOptions.PLAIN).join(), 403, "403 Forbidden");
            assertThat(client.deleteAll(List.of(a, b)).join().values())
                    .hasSize(2)
                    .allSatisfy(result -> assertRefused(result, 403, "403 Forbidden"));
            assertThat(client.touchAll(List.of(a, b), Duration.ofHours(1))
                            .join()
                            .values())
                    .hasSize(2)
                    .allMatch(result -> result instanceof TouchResult.Failed failed && failed.status() == 403);
            assertThat(client.getAll(List.of(a, b)).join().values())
                    .hasSize(2)
                    .allSatisfy(result -> assertFound(result, MILK));
        }
        assertThat(stator("get", AS_READER + "read-a read-b").orFail().out()).contains("read-a", "read-b", "milk");
        assertFails(stator("put", AS_READER + "read-a tea"), "403 Forbidden");
    }

    @Test
    void commandTakesItsTokenFromAVariableOrAHeaderFileButNotFromItsCommandLine() throws IOException {
        Files.writeString(shell.directory().resolve("gateway/headers"), "Authorization: Bearer " + readToken + "\n");

        assertFails(bash(command("put", TRUST + "variable tea")), "401 Unauthorized");
        assertFails(bash(command("get", TRUST + "variable")), "401 Unauthorized");
        bash("STATOR_TOKEN=$(cat gateway/write.token) " + command("put", TRUST + "variable milk"))
                .orFail();
        Shell.Result byFile = stator("get", TRUST + "--header-file gateway/headers --header 'X-Team: shop' variable");
        Shell.Result byOption =
                bash(command("get", TRUST + "--header 'Authorization: Bearer " + NEW_TOKEN + "' variable"));

        assertThat(byFile.orFail().out()).isEqualTo("milk");
        assertThat(byOption.exit()).isNotZero();
        assertThat(byOption.err()).contains("--header-file");
    }

    @Test
    void certificateStandsForATokenUnlessAnotherAuthorityHasSignedIt() throws IOException {
        Key key = Key.of("certificate");

        try (StatorClient shop = StatorClient.open(withCertificate(anonymous(), "shop"));
                StatorClient nobody = StatorClient.open(anonymous())) {
            assertThat(shop.put(key, MILK).join()).isInstanceOf(WriteResult.Written.class);
            assertUnauthorized(nobody.get(key).join());
        }
        bash("cd gateway && openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -keyout other.key -out other.crt")
                .orFail();
        assertFails(
                stator("get", TRUST + "--cert gateway/other.crt --key gateway/other.key certificate"),
                "401 Unauthorized");
    }

    @Test
    void tokenIsNotEnoughWhereCertificatesAreRequired() throws IOException {
        Key key = Key.of("required");
        nginx.change("nginx.conf", "ssl_verify_client optional", "ssl_verify_client on");

        try (StatorClient without = open(writeToken);
                StatorClient with = StatorClient.open(withCertificate(config(writeToken), "shop"))) {
            assertRefused(without.put(key, MILK).join(), 401, "401 Unauthorized");
            assertThat(with.put(key, MILK).join()).isInstanceOf(WriteResult.Written.class);
        }
        assertFails(stator("get", AS_WRITER + "required"), "401 Unauthorized");
    }

    @Test
    void commandTrustsTheAuthoritiesOfTheSystem() {
        String put = command("put", " --token-file gateway/write.token system milk");

        Shell.Result untrusted = bash(put);
        Shell.Result trusted = bash("SSL_CERT_FILE=$PWD/gateway/gateway.crt " + put);

        assertFails(untrusted, "certificate");
        trusted.orFail();
        assertFound(direct.get(Key.of("system")).join(), MILK);
    }

    @Test
    void awkwardKeysArriveUnchanged() throws IOException {
        List<Key> keys = new ArrayList<>(
                Stream.of("a/b", "a//b", "a/../b", "../../../b", "/", ".", "a/", "a b+c", "%2F", "?#&=;", "\\", "\0\n")
                        .map(Key::of)
                        .toList());
        keys.add(Key.of("ü".repeat(512)));

        try (StatorClient client = open(writeToken)) {
            keys.forEach(key -> client.put(key, key.bytes()).join());

            keys.forEach(key -> assertFound(client.get(key).join(), key.bytes()));
        }
        keys.forEach(key -> assertFound(direct.get(key).join(), key.bytes()));
        assertThat(curl("/v1/keys/a//b", "")).isEqualTo("a//b 200");
        assertThat(curl("/v1/keys/a/../b", "")).isEqualTo("a/../b 200");
        assertThat(curl("/v1/keys/a/b", "-H 'X-Long: " + "x".repeat(24_000) + "'"))
                .isEqualTo("a/b 200");
        assertThat(curl("/v1/keys/a/b", "-X PUT -d tea -H 'If_None_Match: *'")).endsWith(" 400");
    }

    @Test
    @Tag("alone") // an attempt has five seconds for 16 MiB, which needs processors to spare
    void largestValueAndLargeBatchesPass() throws IOException {
        byte[] largest = new byte[16 << 20];
        new Random(1).nextBytes(largest);
        Map<Key, byte[]> values = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            values.put(Key.of("batch-" + i), new byte[56 << 10]);
        }

        try (StatorClient client = open(writeToken)) {
            assertThat(client.put(Key.of("largest"), largest).join()).isInstanceOf(WriteResult.Written.class);
            assertFound(client.get(Key.of("largest")).join(), largest);
            assertThat(client.putAll(values).join().values())
                    .hasSize(100)
                    .hasOnlyElementsOfType(WriteResult.Written.class);
            assertThat(client.getAll(values.keySet()).join().values())
                    .hasSize(100)
                    .hasOnlyElementsOfType(ReadResult.Found.class);
        }
        assertThat(nginx.read("access.log")).contains("POST 200").doesNotContain(" 413 ");
    }

    @Test
    void importFollowsItsTokenFileAndShowsNoTokenInItsCommandLine() throws IOException, InterruptedException {
        // Every role that begins with the word "write" may write. The access log shows the whole role.
        nginx.change("tokens.conf", readToken + "\" read", NEW_TOKEN + "\" \"write renewed\"");
        Path printed = shell.directory().resolve("import.out");
        Process command = new ProcessBuilder("bash", "-c", command("import", AS_WRITER + "-"))
                .directory(shell.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(printed.toFile())
                .start();
        try {
            try (Writer input = command.outputWriter(UTF_8)) {
                importPart(input, "first");
                assertThat(commandLines(command))
                        .contains("dev.stator.cli.Main")
                        .doesNotContain(writeToken);

                Files.writeString(shell.directory().resolve("gateway/write.token"), NEW_TOKEN + "\n");
                for (int part = 0; !nginx.read("access.log").contains("role=write renewed"); part++) {
                    assertThat(part)
                            .as("parts that were sent with the old token")
                            .isLessThan(50);
                    importPart(input, "second" + part);
                }
                nginx.change("tokens.conf", ".*" + writeToken + ".*", "");
                importPart(input, "third");
            }
            assertThat(command.waitFor(Eventually.GUARD_SECONDS, TimeUnit.SECONDS))
                    .isTrue();
        } finally {
            command.descendants().forEach(ProcessHandle::destroyForcibly);
            command.destroyForcibly();
            output.append(Files.readString(printed));
        }

        assertThat(command.exitValue()).as(Files.readString(printed)).isZero();
        assertFound(direct.get(Key.of("third-" + (KEYS_OF_A_PART - 1))).join(), MILK);
        assertThat(nginx.read("access.log")).contains("POST 200");
    }

    @Test
    void gatewayKeepsItsConnectionsAndNeitherRepeatsAWriteNorPassesTheTokenOn()
            throws IOException, GeneralSecurityException {
        try (LossyProxy node = new LossyProxy(cluster, shell.directory())) {
            nginx.change("nginx.conf", NODES, serverLine(node).repeat(2));

            String answer = curl("/v1/keys/once", "-X PUT -d milk");
            curl("/v1/keys/once", (nginx.url() + "/v1/keys/once ").repeat(4));

            assertThat(answer).endsWith(" 502");
            assertThat(node.requests())
                    .extracting(LossyProxy.Request::method)
                    .containsExactly("PUT", "GET", "GET", "GET", "GET", "GET");
            assertThat(node.requests())
                    .extracting(LossyProxy.Request::authorization)
                    .containsOnly("");
            assertThat(node.connections()).isEqualTo(2);
        }
    }

    @Test
    void clientRepeatsAWriteUnderItsIdWhenTheGatewayGetsNoAnswer() throws IOException, GeneralSecurityException {
        try (LossyProxy node = new LossyProxy(cluster, shell.directory());
                StatorClient client = StatorClient.open(withoutPatience().withBearerToken(() -> writeToken))) {
            nginx.change("nginx.conf", NODES, serverLine(node));

            WriteResult result = client.put(Key.of("repeated"), MILK).join();

            assertThat(result).isInstanceOf(WriteResult.Written.class);
            List<LossyProxy.Request> puts = node.timelyWrites();
            assertThat(puts).hasSizeGreaterThan(1).containsOnly(puts.get(0));
            assertThat(node.requests())
                    .extracting(LossyProxy.Request::writeId)
                    .containsOnly(puts.get(0).writeId());
        }
    }

    @Test
    void gatewayRefusesANodeOfAnotherAuthority() throws IOException {
        nginx.change("store-ca.crt", "(?s).+", Matcher.quoteReplacement(nginx.read("shop.crt")));

        assertThat(curl("/v1/store", "")).endsWith(" 502");
        assertThat(nginx.read("error.log")).contains("upstream SSL certificate verify error");
    }

    private ClientConfig withoutPatience() throws IOException {
        return ClientConfig.ofGateway(Address.parse(nginx.url()))
                .withCa(nginx.read("gateway.crt"))
                .withTimeout(ClientConfig.TIMEOUT_MAX);
    }

    private ClientConfig anonymous() throws IOException {
        return withoutPatience()
                .withPatience(new Patience(Duration.ofSeconds(Eventually.GUARD_SECONDS), System.out::println));
    }

    private ClientConfig config(String token) throws IOException {
        return anonymous().withBearerToken(() -> token);
    }

    private ClientConfig withCertificate(ClientConfig config, String name) throws IOException {
        return config.withClientCertificate(nginx.read(name + ".crt"), nginx.read(name + ".key"));
    }

    private StatorClient open(String token) throws IOException {
        return StatorClient.open(config(token));
    }

    private String command(String verb, String arguments) {
        return "./stator " + verb + " --endpoint " + nginx.url() + arguments;
    }

    /** Runs the command in this JVM. Single quotes enclose an argument with blanks. */
    private Shell.Result stator(String verb, String arguments) {
        Shell.Result result =
                InProcessCommand.run(WORD.matcher(verb + " --timeout 10s --endpoint " + nginx.url() + arguments)
                        .results()
                        .map(word -> word.group().replace("'", "").replace("gateway/", shell.directory() + "/gateway/"))
                        .toArray(String[]::new));
        output.append(result);
        return result;
    }

    /** Returns the body of the answer to a writer, and its status. */
    private String curl(String target, String options) {
        return bash("echo \"Authorization: Bearer $(cat gateway/write.token)\" | curl -sS -H @- --path-as-is"
                        + " --noproxy '*' --cacert gateway/gateway.crt -w ' %{http_code}' " + options + " '"
                        + nginx.url() + target + "'")
                .orFail()
                .out();
    }

    private Shell.Result bash(String script) {
        Shell.Result result = shell.bash(script, 60);
        output.append(result);
        return result;
    }

    /** Gives an import more keys than it collects for one batch, and waits until the store has the first of them. */
    private void importPart(Writer input, String name) throws IOException {
        for (int i = 0; i < KEYS_OF_A_PART; i++) {
            input.write("{\"key\":\"" + name + "-" + i + "\",\"value\":\"milk\"}\n");
        }
        input.flush();
        Eventually.await("the import of the part " + name)
                .until(() -> direct.get(Key.of(name + "-0")).join() instanceof ReadResult.Found);
    }

    private static String commandLines(Process process) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (ProcessHandle one : Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList()) {
            lines.append(Proc.command(one.pid()));
        }
        return lines.toString();
    }

    private static String serverLine(LossyProxy node) {
        return node.url().replace("https://", "server ") + "; ";
    }

    private void assertRefused(WriteResult result, int status, String reason) {
        output.append(result);
        assertThat(result).isInstanceOfSatisfying(WriteResult.Refused.class, refused -> {
            assertThat(refused.status()).isEqualTo(status);
            assertThat(refused.reason()).startsWith(reason);
        });
    }

    private void assertUnauthorized(ReadResult result) {
        output.append(result);
        assertThat(result).isInstanceOfSatisfying(ReadResult.Failed.class, failed -> {
            assertThat(failed.status()).isEqualTo(401);
            assertThat(failed.reason()).startsWith("401 Unauthorized");
        });
    }

    private static void assertFound(ReadResult result, byte[] value) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        ReadResult.Found.class,
                        found -> assertThat(found.value()).isEqualTo(value));
    }

    private static void assertFails(Shell.Result result, String message) {
        assertThat(result.exit()).as(result.toString()).isEqualTo(1);
        assertThat(result.err()).contains(message);
    }
}
