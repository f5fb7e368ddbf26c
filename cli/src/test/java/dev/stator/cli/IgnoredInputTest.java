package dev.stator.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stator.operator.api.Manifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that commands name the options, columns and manifest fields that have no effect. */
class IgnoredInputTest {
    @TempDir
    private Path directory;

    private final MemoryKeys keys = new MemoryKeys();

    @AutoClose
    private FakeStore store;

    @BeforeEach
    void open() throws Exception {
        store = new FakeStore(directory).servedBy(keys);
    }

    @Test
    void optionsThatDoNotSelectTheStoreAreNamed() throws IOException {
        String data =
                store.asCluster(directory.resolve("cart"), Optional.of(1L)).toString();
        String ca = store.ca().toString();

        Called.with("keys", "--data", data, "--ca", ca).warns("--ca is ignored without --endpoint");
        Called.with(store.called("keys", "--data", data)).warns("--data is ignored with --endpoint");
        Called.with("keys", "--endpoint", store.url() + "/?eu", "--ca", ca).warns("all of --endpoint but 127.0.0.1:");
        Called.with("keys", "--endpoint", store.url() + "/", "--ca", ca).prints("");
    }

    @Test
    void whatAnImportPassesOverIsNamed() {
        Called.withInput("{\"key\":\"a\",\"value\":\"\"}", store.called("import", "-", "--escapes"))
                .warns("--escapes is ignored in JSON");
        Called.withInput("\ufeff\u00e4\t1", store.called("import", "-", "--encoding", "windows-1252"))
                .warns("--encoding is ignored: the file has the byte-order mark of UTF-8");
        Called.withInput(",key,value\neu,b,1\nus,c,2\n", store.called("import", "-"))
                .warns("column 1 has no name");
        Called.withInput("key,value\n", store.called("import", "-")).warns("the file is empty");

        assertThat(keys.values()).containsOnlyKeys("a", "\u00e4", "b", "c");
    }

    @Test
    void secondHeaderOfAnotherShapeIsNamed() {
        Called.withInput("key,value\na,1\nValue,Key\n2,b\n", store.called("import", "-"))
                .warns("a second header has the columns in the other order");
        assertThat(Called.withInput("key,value\na,1\nkey;value\n", store.called("import", "-"))
                        .err())
                .contains("line 3: it is a second header, with another separator");
    }

    @Test
    void secondHeaderOfJoinedTablesIsNamed() {
        for (String header : List.of(
                "key,value", "Key,VALUE", "key\u00a0,value\u202f", "\ufeffkey,value", "\ufeff\"key\",\"value\"")) {
            Called.withInput("key,value\na,1\n" + header + "\nb,2\n", store.called("import", "-"))
                    .warns("a row repeats the header");
        }

        assertThat(Called.withInput("key,value\nkey,1\n", store.called("import", "-"))
                        .err())
                .doesNotContain("warning");
    }

    @Test
    void anExportSaysThatItIsNotWhatItsNamePromises() {
        Called.with(store.called("export", "-f", directory + "/all.csv")).warns("an export is JSON Lines");
    }

    @Test
    void overloadNamesTheOptionsOfOtherBenchmarks() {
        Called.with("bench", "--overload", "2", "--workload", "C", "--data", directory.toString())
                .says("--workload is ignored with --overload");
    }

    @Test
    void manifestFieldsForKubernetesAreNamed() {
        String[] apply = {"apply", "-f", "-", "--data", directory.toString()};

        Called.withInput(Manifest.exampleYaml() + "    storage: {size: 77Gi}\n  paused: true\n", apply)
                .says("a local cluster ignores spec.paused, spec.nodePools[0].storage\n");
        assertThat(Called.withInput(Manifest.exampleYaml(), apply).err()).doesNotContain("warning");
    }
}
