package dev.stator.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.stator.cli.InProcessCommand;
import dev.stator.client.ListedKey;
import dev.stator.client.StatorClient;
import dev.stator.ring.Key;
import dev.stator.testkit.ManualPage;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the first commands of docs/operate/BACKUP.md with real stores, and compares what survives a backup. */
abstract class DirectoryBackupCases {
    private final Shell shell;
    private final Cluster cart;

    DirectoryBackupCases(Shell shell, Cluster cart) {
        this.shell = shell;
        this.cart = cart;
    }

    @Test
    void siblingsTypesAndExpirySurviveInAStoreOfAnotherShape() throws Exception {
        Map<String, String> before = Exported.keys(cart);
        String again = shell.directory().resolve("again").toString();

        try (Cluster small = BackupIT.newSmallStore(shell)) {
            shell.bash(
                            "set -e\n"
                                    + ManualPage.of("operate/BACKUP.md")
                                            .section("Back up with the command")
                                            .block("bash"),
                            180)
                    .orFail();

            assertThat(before)
                    .hasSize(BackupIT.KEYS)
                    .containsEntry("two", "application/octet-stream Yg==, text/a YQ==");
            assertThat(Exported.keys(small)).isEqualTo(before);
            assertThat(expiry(small)).isEqualTo(expiry(cart));
            assertThat(small.inProcess("backup", "--to", again).orFail().out()).contains("503 keys", "in 16 parts");

            small.inProcess("delete", "--prefix", "user/", "--yes").orFail();
            assertThat(small.inProcess("backup", "--to", again, "--keep", "1")
                            .orFail()
                            .err())
                    .contains("it has 503 keys");
            assertThat(small.inProcess("restore", "--from", again).err())
                    .contains("has 4 keys", "choose one with --name");
            assertThat(InProcessCommand.run("restore", "--from", again, "--verify")
                            .orFail()
                            .out())
                    .contains(", full", "4 keys read");
        }
    }

    @Test
    void patchedObjectTakesPatchesAfterAnExportAndAnImport() throws Exception {
        patch("fields/ada", "{'jam':1.50,'value':{'a':'\u00e9'}}");
        patch("fields/ada", "{'tea':2}", "--ttl", "1h");
        patch("fields/bob", "{'tea':2}", "--ttl", "1h");
        String export = run("export", "--prefix", "fields/");
        String file = file(export.replace("fields/", "fields/copy/"));

        assertThat(run("import", "--strict", file)).isEqualTo("2 keys written\n");
        assertThat(run("import", "--replace", file)).isEqualTo("0 keys written, 2 unchanged\n");
        patch("fields/copy/ada", "{'egg':6}");

        assertThat(run("get", "fields/copy/ada"))
                .isEqualTo(json("{'egg':6,'jam':1.50,'tea':2,'value':{'a':'\u00e9'}}"));
        assertThat(fieldExpires("fields/copy/ada")).isEqualTo(fieldExpires("fields/ada"));
        assertThat(fieldExpires("fields/copy/bob")).isEqualTo(fieldExpires("fields/bob"));
    }

    @Test
    void patchedObjectTakesPatchesAfterAnIncrementalBackupAndARestore() throws Exception {
        String place = shell.directory().resolve("fields").toString();
        patch("fields/eve", "{'jam':1,'egg':6}");
        run("backup", "--to", place);
        patch("fields/eve", "{'tea':2,'egg':null}", "--ttl", "1h");
        JsonNode expires = fieldExpires("fields/eve");
        assertThat(run("backup", "--to", place)).contains("incremental");
        InProcessCommand.run("restore", "--from", place, "--verify").orFail();
        run("delete", "fields/eve");

        assertThat(run("restore", "--from", place, "--prefix", "fields/")).contains("1 key written");
        patch("fields/eve", "{'nut':3}");

        assertThat(run("get", "fields/eve")).isEqualTo(json("{'jam':1,'nut':3,'tea':2}"));
        assertThat(fieldExpires("fields/eve")).isEqualTo(expires);
    }

    @Test
    void replacingRestoreUndoesTtlsOfFieldsAndPutsOfEqualJson() throws Exception {
        String place = shell.directory().resolve("mistakes").toString();
        List.of("got", "put", "deleted").forEach(key -> patch("fields/" + key, "{'jam':1,'tea':2}"));
        patch("fields/lost", "{'jam':1}");
        patch("fields/lost", "{'tea':2}", "--ttl", "1h");
        JsonNode expires = fieldExpires("fields/lost");
        run("backup", "--to", place);
        patch("fields/got", "{'tea':2}", "--ttl", "1h");
        patch("fields/lost", "{'tea':2}");
        run(
                "import",
                "--replace",
                file(json(
                        "{'key':'fields/put','contentType':'application/json','value':'{\\'jam\\':1,\\'tea\\':2}'}")));
        run("delete", "fields/deleted");
        patch("fields/deleted", "{'tea':null}");

        assertThat(cart.inProcess("restore", "--from", place, "--prefix", "fields/")
                        .orFail()
                        .err())
                .contains("missing in 1 kept object", "fields/deleted", "--replace");
        assertThat(run("restore", "--from", place, "--prefix", "fields/", "--replace"))
                .endsWith("4 keys written\n");

        assertThat(fieldExpires("fields/lost")).isEqualTo(expires);
        assertThat(run("export", "--prefix", "fields/got")).doesNotContain("fieldExpires");
        assertThat(run("export", "--prefix", "fields/put")).contains(json("'fields':true"));
    }

    /** The object is {"jam":1,"tea":2}, and the plain value is "a". */
    @Test
    void objectWithAnExpiredFieldIsImportedBesideAPlainSibling() throws Exception {
        String file = file(json("{'key':'fields/both','versions':[{'value':'YQ=='},{'value':'eyJqYW0iOjEsInRlYSI6Mn0=',"
                + "'fields':true,'fieldExpires':{'tea':'2020-01-01T00:00:00Z'}}]}"));

        assertThat(run("import", file)).isEqualTo("1 key written\n");
        assertThat(run("import", file)).isEqualTo("0 keys written, 1 unchanged\n");

        assertThat(Exported.keys(cart))
                .containsEntry("fields/both", "application/json eyJqYW0iOjF9, application/octet-stream YQ==");
        assertThat(run("export", "--prefix", "fields/both")).containsOnlyOnce(json("'fields':true"));
    }

    /** Other tests count the keys of the store. */
    @AfterEach
    void deleteObjects() {
        run("delete", "--prefix", "fields/", "--yes");
    }

    private void patch(String key, String object, String... options) {
        run(
                "patch",
                Stream.concat(Stream.of(key, json(object)), Stream.of(options)).toArray(String[]::new));
    }

    private String run(String command, String... words) {
        return cart.inProcess(command, words).orFail().out();
    }

    private String file(String lines) throws IOException {
        return Files.writeString(shell.directory().resolve("fields.jsonl"), lines)
                .toString();
    }

    private JsonNode fieldExpires(String key) throws IOException {
        return new ObjectMapper().readTree(run("export", "--prefix", key)).requiredAt("/versions/0/fieldExpires");
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    /** A list has the time in milliseconds, where a get has whole seconds. */
    private static Instant expiry(Cluster cluster) {
        try (StatorClient client = cluster.patientClient()) {
            ListedKey key =
                    client.blocking().keys(Optional.of(Key.of("session")), true).next();
            return key.versions().get(0).expires().orElseThrow();
        }
    }
}
