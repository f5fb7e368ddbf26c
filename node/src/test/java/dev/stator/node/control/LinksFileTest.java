package dev.stator.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stator.node.tls.TestAuthority;
import dev.stator.node.view.LinkedStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinksFileTest {
    @TempDir
    private Path directory;

    private String entry() throws IOException {
        Path ca = new TestAuthority("us")
                .issue(directory, "stator://2/node/a")
                .authority()
                .orElseThrow();
        return "{'name':'us','clusterId':'2','address':'localhost:7001, [::1]:7002','ca':'"
                + Files.readString(ca).replace("\n", "\\n") + "','paused':true,'sweep':9,'restored':false}";
    }

    private static LinksFile parse(String entries, Charset charset) throws IOException {
        return LinksFile.parse(
                ("\ufeff{'stores':[" + entries + "]}\r\n").replace('\'', '"').getBytes(charset), "1", "localhost");
    }

    @Test
    void removingPausedResumesALink() throws IOException {
        LinksFile file = parse(entry().replace("'paused':true,", ""), StandardCharsets.UTF_8);

        assertThat(file.stores()).containsExactly(new LinkedStore("us", "2", false, 9, false));
    }

    @Test
    void unknownFieldsAreNoticedAndIgnored() throws IOException {
        LinksFile file = parse(entry().replace("}", ",'later':null}"), StandardCharsets.UTF_8);

        assertThat(file.unknownFields()).containsExactly("later");
        assertThat(file.stores()).containsExactly(new LinkedStore("us", "2", true, 9, false));
        assertThat(parseInTestShop("region", "eu").unknownFields()).containsExactly("region");
        assertThat(parseInTestShop("name", "eu").unknownFields()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{}", "{\"stores\":{}}", "{\"stores\":[null]}"})
    void fileWithoutAListOfStoresIsRefused(String file) {
        assertThatThrownBy(() -> LinksFile.parse(file.getBytes(StandardCharsets.UTF_8), "1", "localhost"))
                .isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @CsvSource({"namespace, shop, this store was copied from the namespace shop", "copy, it has moved, it has moved"})
    void copyPausesItsLinksAndKnowsNoAddress(String field, String value, String reason) throws IOException {
        LinksFile file = parseInTestShop(field, value);

        assertThat(file.stores()).containsExactly(new LinkedStore("us", "2", true, 9, false));
        assertThat(file.targets()).isEmpty();
        assertThat(file.copy()).isEqualTo(reason);
        assertThat(parseInTestShop("namespace", "test-shop").targets()).hasSize(1);
    }

    private LinksFile parseInTestShop(String field, String value) throws IOException {
        String file = "{'%s':'%s','stores':[%s]}".formatted(field, value, entry().replace(":true", ":false"));
        return LinksFile.parse(
                file.replace('\'', '"').getBytes(StandardCharsets.UTF_8), "1", "cart-std-0.cart-nodes.test-shop.svc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void fileIsReadAsEditorsSaveIt(Charset charset) throws IOException {
        LinksFile file = parse(entry(), charset);

        assertThat(file.stores()).containsExactly(new LinkedStore("us", "2", true, 9, false));
        assertThat(file.targets().get(0).addresses())
                .containsExactly(
                        InetSocketAddress.createUnresolved("localhost", 7001),
                        InetSocketAddress.createUnresolved("::1", 7002));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "'2', '1', cluster id of this store",
                ":7001, :x, not host:port",
                ":7001, :70001, not host:port",
                "'name', 'Name', 'name' is missing",
                "'sweep', 'sweeps', 'sweep' is missing",
                "'restored', 'restore', 'restored' is missing",
                "'sweep':9, 'sweep':'9', whole number",
                "BEGIN, END, no certificate",
                "true, 'yes', true or false"
            })
    void mistakeIsNamed(String right, String wrong, String reason) throws IOException {
        String entry = entry().replace(right, wrong);

        assertThatThrownBy(() -> parse(entry, StandardCharsets.UTF_8))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(reason);
    }
}
