package dev.stator.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an import heeds or names each field, and notices a part of an export. JSON is written with ' for ". */
class JsonImportTest {
    @TempDir
    private Path directory;

    private final MemoryKeys keys = new MemoryKeys();

    @AutoClose
    private FakeStore store;

    @BeforeEach
    void open() throws Exception {
        store = new FakeStore(directory).servedBy(keys);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'header':{'revision':3},'kvs':[{'key':'cG9ydA==','create_revision':2,'mod_revision':2,'version':1,"
                        + "'value':'ODA4MA=='},{'key':'bm9uZQ==','mod_revision':3}],'count':2}",
                "{\r\n 'count': '2',\r\n 'kvs': [{'key':'cG9ydA==','value':'ODA4MA==','lease':'0'},\r\n"
                        + "{'key':'bm9uZQ=='}], 'more': false}",
                "{'key':'cG9ydA==','mod_revision':2,'value':'ODA4MA=='}\n{'key':'bm9uZQ==','mod_revision':3}",
                "[\n\t{'key':'port','flags':0,'value':'ODA4MA=='},\n\t{'key':'none','flags':0,'value':''}\n]",
                "[{'LockIndex':0,'Key':'port','Flags':0,'Value':'ODA4MA==','CreateIndex':5,'ModifyIndex':5},"
                        + "{'Key':'none','Flags':0,'Value':null,'Session':''}]",
                "[{'key':'port','value':'ODA4MA==','base64':true}]\n[{'key':'none','value':'','metadata':null}]",
                "{\n'key':'port','value':'8080','flags':0,'base64':false\n}\n{\n'key':'none','value':''\n}"
            })
    void filesOfOtherStoresAreReadAsTheyAre(String file) {
        imported(file).prints("2 keys written\n");

        assertThat(keys.values()).isEqualTo(Map.of("port", "8080", "none", ""));
    }

    @Test
    void objectIsWrittenByOnePatchInWhichNoFieldOutlivesIt() {
        List<String> patches = new CopyOnWriteArrayList<>();
        store.servedBy(exchange -> {
            if (exchange.getRequestMethod().equals("PATCH")) {
                patches.add(exchange.getRequestHeaders().getFirst("Content-Type") + " "
                        + new String(exchange.getRequestBody().readAllBytes(), UTF_8).replace('"', '\''));
                exchange.getResponseHeaders().set("Stator-Context", "1");
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            } else {
                keys.handle(exchange);
            }
        });
        Instant end = Instant.now().plusSeconds(9_900);

        imported("{'key':'a','value':'{\\'tea\\': 2.50,\\'jam\\':1}','fields':true,'expires':'" + end
                        + "','fieldExpires':{'tea':'2020-01-01T01:00:00+01:00'}}")
                .prints("1 key written\n");

        assertThat(patches)
                .containsExactly("application/vnd.stator.fields+json {'value':{'tea': 2.50,'jam':1},"
                        + "'fieldExpires':{'jam':'" + end + "','tea':'2020-01-01T00:00:00Z'}}");
    }

    @Test
    void storeWithLastWriteWinsGetsAnObjectAsAPlainValueWithoutItsExpiredFields() {
        keys.hasConflictResolution("LastWriteWins");
        String file = "{'key':'a','value':'{\\'tea\\':2,\\'jam\\':[1.10]}','fields':true,"
                + "'fieldExpires':{'tea':'2020-01-01T00:00:00Z'}}";

        imported(file).prints("1 key written\n");
        imported(file).prints("0 keys written, 1 unchanged\n");

        assertThat(keys.values()).isEqualTo(Map.of("a", "{\"jam\":[1.10]}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'value':'[]','fields':true | must be one JSON object",
                "'value':'','fields':true | must be one JSON object",
                "'value':'{\\'a\\':[1','fields':true | must be one JSON object",
                "'value':'{},\\'fieldExpires\\':{}','fields':true | must be one JSON object",
                "'value':'{} {}','fields':true | more follows it",
                "'value':'{}','fields':true,'contentType':'text/plain' | must be application/json",
                "'value':'{}','fields':true,'fieldExpires':5 | 'fieldExpires' must be an object",
                "'value':'{}','fields':true,'fieldExpires':{'a':'soon'} | 'fieldExpires.a' must be a time",
                "'value':'{}','fieldExpires':{'a':'2030-01-01T00:00:00Z'} | 'fieldExpires' needs",
                "'value':'{}','fields':true | upgrade the store"
            })
    void objectThatCannotBeWrittenIsNamedAndOtherKeysAreWritten(String fields, String reason) {
        Called called = imported("{'key':'a'," + fields + "}\n{'key':'b','value':'milk'}");

        assertThat(called.exit()).isEqualTo(Main.FAILED);
        called.says("line 1", reason);
        assertThat(keys.values()).isEqualTo(Map.of("b", "milk"));
    }

    @Test
    void eachFormOfALifetimeIsHeeded() {
        Instant end = Instant.now().plusSeconds(9_900);

        imported("""
                {'key':'a','value':'','expiration_ttl':9900}
                {'key':'b','value':'','expiration_ttl':'9900'}
                {'key':'c','value':'','expiration':%d}
                {'key':'d','expires':'%s','versions':[{'value':''}]}
                {'key':'e','value':'','expiration':1000}
                """.formatted(end.getEpochSecond(), end)).prints("4 keys written, 1 expired\n");

        assertThat(keys.values().values()).allMatch(ttl -> ttl.matches("9[0-9]{6}ms"));
    }

    @Test
    void endBeyondTheLongestLifetimeIsNamedAsTheFileHasIt() {
        String file = "{\"key\":\"a\",\"value\":\"\",\"expires\":\"9999-12-31T23:59:59Z\"}";

        Called.withInput(file, store.called("import", "-")).says("9999-12-31T23:59:59Z, in more than 3650 days");

        assertThat(keys.values()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [{'key':'a','value':'','ttl':5},{'key':'b','value':'','ttl':6}] | the field 'ttl' is ignored
            {'key':'a','value':'x','versions':[{'value':''}]}               | the field 'value' is ignored
            {'key':'a','versions':[{'value':'','type':'x'}]}                | the field 'versions[].type' is ignored
            {'key':'a','value':'','expiration':5,'expiration_ttl':60}       | the field 'expiration' is ignored
            {'key':'a','value':'','flags':42}                               | the field 'flags' is ignored
            {'key':'YQ==','value':'YQ==','mod_revision':2,'lease':7}        | the field 'lease' is ignored
            {'kvs':[{'key':'YQ==','value':'YQ=='}],'more':true}             | an etcd response is incomplete
            {'kvs':[{'key':'YQ=='}]}                                        | all values of etcd are empty
            {'header':{'revision':1}}                                       | the file is empty
            []                                                              | the file is empty
            ``                                                              | the file is empty
            """)
    void whatIsNotHeededIsNamedOnce(String file, String warning) {
        imported(file).warns(warning);
    }

    @Test
    void aMistakeInAnArrayIsNamedByItsPosition() {
        imported("[{'key':'a','value':'1'},null,{'key':'b','value':'2'}]")
                .isError(Main.FAILED)
                .says("entry 2: it is not a JSON object");
        imported("[{'key':'c','value':'3'},").isError(Main.FAILED).says("it is incomplete");
        imported("[\nNaN]").isError(Main.FAILED).says("line 2 is not JSON: Non-standard token 'NaN'\n");

        assertThat(keys.values()).containsOnlyKeys("a", "b", "c");
    }

    @Test
    void aVersionWithoutATimeIsAsOldAsItsFile() {
        keys.at(Instant.now());
        keys.with("port", "8080");

        imported("{'key':'port','versions':[{'value':'OTA5MA=='}]}").prints("1 key written\n");

        assertThat(keys.values()).containsEntry("port", "9090");
    }

    @Test
    void versionsThatDifferInTheirTypeOnlyAreBothWritten() {
        imported("{'key':'a','versions':[{'value':'eA=='},{'value':'eA==','contentType':'text/plain'}]}");

        assertThat(keys.values()).containsEntry("a", "x|x");
    }

    @ParameterizedTest
    @CsvSource({"0, its end is missing", "01, its end is missing", "12, 2 of its 3", "02, 2 of its 3"})
    void aPartOfAnExportIsNamed(String lines, String warning) {
        String part = exported(lines);

        imported(part).warns(warning);
        assertThat(Called.withInput(part, store.called("import", "--strict", "-"))
                        .exit())
                .isEqualTo(Main.FAILED);
    }

    @Test
    void wholeExportsMayBeSortedAndJoinedOrLackTheirMarks() {
        String three = exported("201");
        keys.with("d", "4");
        String both =
                three + Called.with(store.called("export", "--prefix", "d")).out();

        Called.withInput(both, store.called("import", "--strict", "-")).prints("0 keys written, 4 unchanged\n");
        imported(both.replaceAll(",\"export\\w+\":\\w+", "")).prints("0 keys written, 4 unchanged\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"all.jsonl", "all.jsonl.gz", "all.jsonl.zst"})
    void anExportThatEndsWithinALineFails(String name) throws IOException {
        Path file = directory.resolve(name);
        keys.with("a", "1").with("b", "2");
        Called.with(store.called("export", "-f", file.toString()));
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 20));

        Called cut = Called.with(store.called("import", file.toString()));

        assertThat(cut.exit()).isEqualTo(Main.FAILED);
        assertThat(cut.err()).contains("is incomplete").doesNotContain("jq");
    }

    /** Exports three keys, and returns the lines with these indexes. */
    private String exported(String indexes) {
        keys.with("a", "1").with("b", "2").with("c", "3");
        List<String> lines = Called.with(store.called("export")).out().lines().toList();
        return indexes.chars().mapToObj(digit -> lines.get(digit - '0') + "\n").collect(Collectors.joining());
    }

    private Called imported(String json) {
        return Called.withInput(json.replace('\'', '"'), store.called("import", "-"));
    }
}
