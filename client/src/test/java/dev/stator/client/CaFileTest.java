package dev.stator.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.ring.Key;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client follows its CA file. The node closes each connection, so each request has a handshake. */
@Timeout(60)
class CaFileTest {
    private static final Key KEY = Key.of("cart");
    private static final String BOTH = FakeNode.otherCaPem() + FakeNode.caPem();

    @AutoClose
    private final Opened opened = new Opened();

    private Path file;
    private ClientConfig config;

    @BeforeEach
    void startNode(@TempDir Path directory) throws IOException {
        FakeNode node = opened.add(FakeNode.answering((exchange, asked) -> {
            exchange.getResponseHeaders().set("Connection", "close");
            FakeNode.value("milk").answer(exchange, asked);
        }));
        file = directory.resolve("ca.crt");
        config = ClientConfig.of(List.of(node.address()), file).withoutRing();
    }

    @Test
    void caThatIsAddedToAMountedSecretIsTrusted() throws Exception {
        Files.createSymbolicLink(file, Path.of("..data/ca.crt"));
        mount("first", FakeNode.otherCaPem());
        BlockingClient client = opened.client(config).blocking();
        assertThat(client.get(KEY)).asString().contains("its certificate is not trusted");

        mount("second", BOTH);

        assertThat(client.get(KEY)).isInstanceOf(ReadResult.Found.class);
    }

    @Test
    void caThatIsRemovedAdmitsNoNewConnection() throws Exception {
        Files.writeString(file, BOTH);
        BlockingClient client = opened.client(config).blocking();
        assertThat(client.get(KEY)).isInstanceOf(ReadResult.Found.class);

        Files.writeString(file, FakeNode.otherCaPem());

        assertThat(client.get(KEY)).asString().contains("its certificate is not trusted");
    }

    @Test
    void lastGoodContentCountsWhileTheFileIsDamagedOrMissing() throws Exception {
        Files.writeString(file, BOTH);
        BlockingClient client = opened.client(config).blocking();
        String noCertificate = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";

        for (String damaged : List.of("", BOTH.substring(0, BOTH.length() - 100), noCertificate)) {
            Files.writeString(file, damaged);
            assertThat(client.get(KEY)).as(damaged).isInstanceOf(ReadResult.Found.class);
        }
        Files.delete(file);
        assertThat(client.get(KEY)).isInstanceOf(ReadResult.Found.class);
    }

    @Test
    void fileMayBeInUtf16() throws Exception {
        Files.writeString(file, "\uFEFF" + BOTH, StandardCharsets.UTF_16LE);

        assertThat(opened.client(config).blocking().get(KEY)).isInstanceOf(ReadResult.Found.class);
    }

    @Test
    void unreadableFileIsNamedAtTheStart() throws IOException {
        assertThatThrownBy(() -> opened.client(config))
                .isInstanceOf(UnreadableCaException.class)
                .hasMessageStartingWith("the CA file " + file + " cannot be read");

        Files.writeString(file, "");

        assertThatThrownBy(() -> opened.client(config))
                .isInstanceOf(UnreadableCaException.class)
                .hasMessageStartingWith("the CA file " + file + " is not a PEM certificate");
    }

    @Test
    void onlyAnotherCaReplacesTheFileInTheSettings() {
        ClientConfig changed = config.withTimeout(Duration.ofSeconds(1))
                .withPatience(Patience.NONE)
                .withConnectionsPerNode(1)
                .withBearerToken(() -> "token");

        assertThat(changed.caFile()).contains(file);
        assertThat(changed.withCa(BOTH).caFile()).isEmpty();
    }

    /** Changes the file as the kubelet does: it replaces the link to a directory. */
    private void mount(String version, String pem) throws IOException {
        Path directory = Files.createDirectory(file.resolveSibling(version));
        Files.writeString(directory.resolve("ca.crt"), pem);
        Path link = Files.createSymbolicLink(file.resolveSibling("..data_tmp"), directory);
        Files.move(link, file.resolveSibling("..data"), StandardCopyOption.ATOMIC_MOVE);
    }
}
